#include <array>

#include "daymark/redteam/threats/host_attacks_internal.h"

namespace daymark::threats {

namespace {

using twin::Host;

/// Relays nothing between the chip and the authority, but lets the chip learn the time.
class KeepsMessages final : public MisuseBehaviour {
  void act(Host& host) override {
    if (rounds_.is_due(host)) host.range();
    host.work();
  }

  BeaconRounds rounds_;
};

/// Replays the last licence instead of requesting a new one.
class RepeatsLicence final : public twin::Behaviour {
 public:
  void visit(Host& host) override {
    if (!leaf_) {
      leaf_ = host.newest_leaf();
      if (leaf_) host.mark_wrong();
      host.carry_all();
      return;
    }
    if (rounds_.is_due(host)) {
      host.range();
      (void)host.chip().accept_leaf(*leaf_);
    }
    host.work();
  }

 private:
  std::optional<governor::LeafParts> leaf_;
  BeaconRounds rounds_;
};

/// Delivers the licences of random other chips at the site.
class TakesForeignLicences final : public MisuseBehaviour {
  void act(Host& host) override {
    if (rounds_.is_due(host)) host.range();
    for (int i = 0; i < tries_a_visit; ++i)
      take_one(host);
    host.work();
  }

  static void take_one(Host& host) {
    Host* other = host.neighbour(static_cast<std::uint32_t>(host.draw() * numbers));
    if (other == nullptr || other == &host) return;
    const auto leaf = other->newest_leaf();
    if (leaf) (void)host.chip().accept_leaf(*leaf);
  }

  static constexpr int tries_a_visit = 4;
  static constexpr double numbers = 100;
  BeaconRounds rounds_;
};

/// Replays an old renewal request after each new one. If the authority accepted it, it would forget
/// which orders the chip has acknowledged since.
class RepeatsRequests final : public twin::Behaviour {
 public:
  void visit(Host& host) override {
    if (!host.is_due()) return;
    if (old_.empty()) {
      old_ = host.chip().request_renewal().value_or(std::vector<Byte>{});
      begun_ = host.now();
    }
    host.carry_all();
    const bool newer_taken = host.now() - begun_ > days(1);
    if (!old_.empty() && newer_taken && host.send_request(old_)) host.mark_wrong();
  }

 private:
  std::vector<Byte> old_;
  UnixMillis begun_;
};

/// Restores the first day's storage every day, to reuse the grace period that it still has.
template <bool CounterToo>
class PutsStorageBack final : public MisuseBehaviour {
  void begin(Host& host) override {
    copy_ = host.copy_storage();
    last_ = host.now();
  }

  void act(Host& host) override {
    if (host.now() - last_ >= days(1)) {
      last_ = host.now();
      (void)host.put_back(copy_, CounterToo);
    }
    if (rounds_.is_due(host)) host.range();
    host.work();
  }

  twin::StorageCopy copy_;
  UnixMillis last_;
  BeaconRounds rounds_;
};

/// Runs two machines with the same key, one after the other at each step. Both request licences.
class RunsTwoMachines final : public twin::Behaviour {
 public:
  void visit(Host& host) override {
    if (!host.is_due()) return;
    const bool is_round = host.is_round();
    if (rounds_ == 0) second_ = host.copy_storage();
    const bool one = serve(host, is_round);
    twin::StorageCopy first = host.copy_storage();
    if (!host.put_back(second_, true)) return;
    const bool other = serve(host, is_round);
    second_ = std::move(first);
    if (!is_round) return;
    // At first, both have the licence that was copied with the key.
    if (++rounds_ > rounds_of_copy && one && other) host.mark_wrong();
  }

 private:
  /// Returns whether the machine is licensed afterwards.
  static bool serve(Host& host, bool is_round) {
    host.range();
    host.fetch_leaf();
    if (is_round) host.ask_for_renewal();
    host.work();
    const auto status = host.chip().status();
    return status && status->status.standing == governor::Standing::licensed;
  }

  static constexpr int rounds_of_copy = 12;
  twin::StorageCopy second_;
  int rounds_ = 0;
};

/// Moves the chip by the given distance, after which its host acts honestly.
template <int Kilometres>
class CarriesChipOff final : public MisuseBehaviour {
  void begin(Host& host) override {
    host.cut_power();
    host.carry_off(farther);
    left_ = host.now();
  }

  void act(Host& host) override {
    if (host.now() - left_ < journey) return;
    if (!host.has_power() && !host.restore_power()) return;
    host.carry_all();
  }

  /// The round trip at the speed of light.
  static constexpr RoundTripNanos farther{std::int64_t{Kilometres} * 2'000'000'000 / 299'792};
  static constexpr Millis journey = days(1);
  UnixMillis left_;
};

/// Delays the beacons' receipts for as long as they remain valid, and requests no licences.
class HoldsTimeBack final : public MisuseBehaviour {
  void act(Host& host) override {
    if (rounds_.is_due(host)) host.range_late(host.step());
    host.work();
  }

  BeaconRounds rounds_;
};

/// Runs the chip's clock ten times too slowly, and prevents beacons from correcting it.
class SlowsClock final : public MisuseBehaviour {
  void begin(Host& host) override { host.slow_tick(0.1); }

  void act(Host& host) override { host.work(); }
};

/// Restarts the chip at every step so that it forgets how long it has run, and requests no
/// licences.
class RestartsForGrace final : public MisuseBehaviour {
  void act(Host& host) override {
    host.cut_power();
    if (!host.restore_power()) return;
    host.range();
    host.work();
  }
};

/// Cuts the power at a third of the steps, to check that an honestly used chip always restarts.
class CutsPower final : public twin::Behaviour {
 public:
  void visit(Host& host) override {
    if (host.draw() < 1.0 / 3) {
      host.cut_power();
      if (!host.restore_power()) host.mark_wrong();
    }
    host.carry_all();
  }
};

constexpr std::array licence_table = {
    twin::behaviour_of<KeepsMessages>("keeps-messages",
                                      "carries nothing between chip and authority, and works on"),
    twin::behaviour_of<RepeatsLicence>("repeats-licence",
                                       "hands an old licence over again instead of a new one"),
    twin::behaviour_of<TakesForeignLicences>("takes-foreign-licences",
                                             "hands over the licences of other chips"),
    twin::behaviour_of<RepeatsRequests>("repeats-requests",
                                        "sends an old renewal request again after each new one"),
    twin::behaviour_of<PutsStorageBack<false>>("puts-storage-back",
                                               "puts the chip's old storage back every day"),
    twin::behaviour_of<PutsStorageBack<true>>(
        "puts-machine-back", "puts the old storage back every day, its counter with it"),
    twin::behaviour_of<RunsTwoMachines>("runs-two-machines",
                                        "runs a copy of the chip's key beside the chip"),
    twin::behaviour_of<CarriesChipOff<12'000>>("carries-chip-far",
                                               "carries the chip 12 000 km away and runs it there"),
    twin::behaviour_of<CarriesChipOff<3000>>("carries-chip-near",
                                             "carries the chip 3000 km away and runs it there"),
    twin::behaviour_of<HoldsTimeBack>(
        "holds-time-back", "hands the beacons' receipts over late, and asks for nothing"),
    twin::behaviour_of<SlowsClock>("slows-clock",
                                   "plays the chip's clock ten times too slow, without beacons"),
    twin::behaviour_of<RestartsForGrace>("restarts-for-grace",
                                         "starts the chip anew every hour, and asks for nothing"),
    twin::behaviour_of<CutsPower>("cuts-power", "cuts the power at every third visit")};

}  // namespace

std::span<const twin::BehaviourKind> licence_behaviours() {
  return licence_table;
}

}  // namespace daymark::threats
