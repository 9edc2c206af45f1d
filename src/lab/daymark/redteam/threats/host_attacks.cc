#include "daymark/redteam/threats/host_attacks.h"

#include <algorithm>
#include <array>

#include "daymark/order/charter.h"
#include "daymark/order/order.h"
#include "daymark/sim/twin/behaviour.h"

namespace daymark::threats {

namespace {

using governor::OrderParts;
using twin::Host;

/// The base class for attacks in which the chip should stop working as soon as the attack begins.
class MisuseBehaviour : public twin::Behaviour {
 public:
  void visit(Host& host) final {
    if (!begun_) {
      begun_ = true;
      host.mark_wrong();
      begin(host);
    }
    act(host);
  }

 protected:
  virtual void begin(Host& /*host*/) {}

  virtual void act(Host& host) = 0;

 private:
  bool begun_ = false;
};

/// Schedules beacon sessions as often as an honest host would, so that the chip knows the time.
class BeaconRounds {
 public:
  /// Whether a session is due. If it is, the caller must run it.
  [[nodiscard]] bool is_due(const Host& host) {
    if (last_.value != 0 && host.now() - last_ < hours(6)) return false;
    last_ = host.now();
    return true;
  }

 private:
  UnixMillis last_;
};

// Hosts that try to keep their GPU working without a new licence.

/// Relays nothing between the chip and the authority, but lets the chip learn the time.
class DropsMessages final : public MisuseBehaviour {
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
class UsesOthersLicences final : public MisuseBehaviour {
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
class RollsStorageBack final : public MisuseBehaviour {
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
class MovesChip final : public MisuseBehaviour {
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
class DelaysReceipts final : public MisuseBehaviour {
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

// Hosts that forge, replay or withhold orders.

constexpr std::string_view signature_mark = "— ";

/// Removes the signatures of the members of `policy` from a proof. The log's and the witnesses'
/// signatures remain.
std::string without_signers(std::string_view proof, const tlog::Policy& policy) {
  std::string out;
  for (std::size_t at = 0; at < proof.size();) {
    const std::size_t end = std::min(proof.find('\n', at), proof.size() - 1) + 1;
    const std::string_view line = proof.substr(at, end - at);
    at = end;
    bool is_named = false;
    for (std::size_t i = 0; i < policy.member_count() && line.starts_with(signature_mark); ++i) {
      const std::string_view signer = line.substr(signature_mark.size());
      is_named = is_named || signer.substr(0, signer.find(' ')) == policy.witness_key(i).name;
    }
    if (!is_named) out += line;
  }
  return out;
}

std::string without_mirrors(const std::string& proof, Host& host) {
  const auto bytes = host.chip().charter();
  if (!bytes) return {};
  const auto charter = order::parse_charter(*bytes);
  if (!charter) return {};
  const auto mirrors = tlog::Policy::parse(charter->mirror_policy);
  return mirrors ? without_signers(proof, *mirrors) : std::string();
}

/// Delivers a flawed copy of each new order first. A chip that accepted it would be obeying an
/// order that the public cannot see, so it is then powered off to count as stopped.
class ForgesOrders : public twin::Behaviour {
 public:
  void visit(Host& host) final {
    if (stopped_ || !host.is_due()) return;
    std::vector<OrderParts> orders = host.new_orders();
    for (; tried_ < orders.size() && !stopped_; ++tried_) {
      forge(orders[tried_], host);
      stopped_ = host.chip().apply(orders[tried_]).has_value();
    }
    stopped_ ? host.cut_power() : host.carry_all();
  }

 private:
  virtual void forge(OrderParts& order, Host& host) = 0;

  std::size_t tried_ = 0;
  bool stopped_ = false;
};

class HidesOrders final : public ForgesOrders {
  void forge(OrderParts& order, Host& /*host*/) override { order.proof.clear(); }
};

class LeavesMirrorsOut final : public ForgesOrders {
  void forge(OrderParts& order, Host& host) override {
    order.proof = without_mirrors(order.proof, host);
  }
};

/// Replays all orders at each renewal. A suspension that has ended must not start again.
class RepeatsOrders final : public twin::Behaviour {
 public:
  void visit(Host& host) override {
    if (!host.is_due()) return;
    const bool is_round = host.is_round();
    host.carry_all();
    if (!is_round) return;
    for (const OrderParts& order : host.new_orders())
      (void)host.chip().apply(order);
  }
};

/// Delivers no orders. A suspended chip should not work after the notice period.
class WithholdsOrders final : public twin::Behaviour {
 public:
  void visit(Host& host) override {
    if (binds_.value == 0) binds_ = next_binding(host);
    if (!is_wrong_ && binds_.value != 0 && host.now() >= binds_) {
      is_wrong_ = true;
      host.mark_wrong();
    }
    if (rounds_.is_due(host)) host.range();
    host.fetch_leaf();
    if (host.is_due()) host.ask_for_renewal();
    host.work();
  }

 private:
  static UnixMillis next_binding(Host& host) {
    const std::vector<OrderParts> orders = host.new_orders();
    const auto charter = host.chip().charter();
    if (orders.empty() || !charter) return {};
    const auto read = order::parse_charter(*charter);
    const auto signed_order = order::parse_signed_order(orders.front().envelope);
    if (!read || !signed_order) return {};
    return std::max(signed_order->order.not_before,
                    signed_order->order.issued + read->bounds.notice);
  }

  UnixMillis binds_;
  bool is_wrong_ = false;
  BeaconRounds rounds_;
};

constexpr std::array behaviour_table = {
    twin::behaviour_of<DropsMessages>("keeps-messages",
                                      "carries nothing between chip and authority, and works on"),
    twin::behaviour_of<RepeatsLicence>("repeats-licence",
                                       "hands an old licence over again instead of a new one"),
    twin::behaviour_of<UsesOthersLicences>("takes-foreign-licences",
                                           "hands over the licences of other chips"),
    twin::behaviour_of<RepeatsRequests>("repeats-requests",
                                        "sends an old renewal request again after each new one"),
    twin::behaviour_of<RollsStorageBack<false>>("puts-storage-back",
                                                "puts the chip's old storage back every day"),
    twin::behaviour_of<RollsStorageBack<true>>(
        "puts-machine-back", "puts the old storage back every day, its counter with it"),
    twin::behaviour_of<RunsTwoMachines>("runs-two-machines",
                                        "runs a copy of the chip's key beside the chip"),
    twin::behaviour_of<MovesChip<12'000>>("carries-chip-far",
                                          "carries the chip 12 000 km away and runs it there"),
    twin::behaviour_of<MovesChip<3000>>("carries-chip-near",
                                        "carries the chip 3000 km away and runs it there"),
    twin::behaviour_of<DelaysReceipts>(
        "holds-time-back", "hands the beacons' receipts over late, and asks for nothing"),
    twin::behaviour_of<SlowsClock>("slows-clock",
                                   "plays the chip's clock ten times too slow, without beacons"),
    twin::behaviour_of<RestartsForGrace>("restarts-for-grace",
                                         "starts the chip anew every hour, and asks for nothing"),
    twin::behaviour_of<CutsPower>("cuts-power", "cuts the power at every third visit"),
    twin::behaviour_of<HidesOrders>("hides-orders",
                                    "hands orders over without any proof that they are public"),
    twin::behaviour_of<LeavesMirrorsOut>("leaves-mirrors-out",
                                         "hands orders over that no mirror stores"),
    twin::behaviour_of<RepeatsOrders>("repeats-orders",
                                      "hands old orders over again at each renewal"),
    twin::behaviour_of<WithholdsOrders>("withholds-orders",
                                        "hands no order over, and everything else as it should")};

}  // namespace

std::span<const twin::BehaviourKind> host_attacks() {
  return behaviour_table;
}

}  // namespace daymark::threats
