// A chip of a hall with its host: the real governor on a simulated board, and all that a host can
// do with it (conduct.h).
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "daymark/governor/governor.h"
#include "daymark/sim/twin/outcome.h"
#include "daymark/sim/twin/site_authority.h"
#include "daymark/sim/twin/storage.h"

namespace daymark::twin {

class ChipHost;

/// What went over the network and into governors, summed over a hall.
struct Traffic {
  std::uint64_t sessions = 0;  ///< of beacons
  std::uint64_t handed = 0;    ///< leaves
  std::uint64_t messages = 0;  ///< to governors
};

/// What all chips of a hall share; it outlives them.
struct SiteContext {
  const TwinPlan& plan;
  SiteAuthority& office;
  HallClock& clock;
  Traffic traffic;
  std::vector<std::unique_ptr<ChipHost>> chips;
};

/// What is known of a chip's truth, whatever its host says.
struct ChipTruth {
  Millis worked;          ///< under permits, since the start of the span
  Millis worked_wrong;    ///< since it should not
  Millis recorded;        ///< of all work, what its records state
  Millis unrecorded;      ///< of the work up to the last record, what they don't
  Millis without_power;   ///< since the start of the span
  UnixMillis wrong_from;  ///< 0: not
  UnixMillis requested;   ///< when the authority took its last request
  std::array<UnixMillis, sign_count> noticed{};  ///< by Sign; 0: not
};

/// Not thread-safe.
class ChipHost final : public Host {
 public:
  /// `number` in the fleet makes its key and its luck.
  ChipHost(SiteContext& ground, std::uint64_t number);

  /// Power on for the first time, and the order that enrols it, which waits for publication.
  [[nodiscard]] Outcome<void> begin_enrolment();
  [[nodiscard]] Outcome<void> end_enrolment();

  /// Renewals are due at `phase`, and every R from then on.
  void set_phase(UnixMillis phase) { next_round_ = phase; }

  void set_begin(UnixMillis begin) { begins_ = begin; }

  /// A new visit: whether the network carries anything in it.
  void set_online(bool online) { online_ = online; }

  /// Counts what was worked from now to the next step.
  void account();
  void notice(Sign sign);

  [[nodiscard]] std::uint64_t number() const { return number_; }

  [[nodiscard]] const ChipId& id() const { return id_; }

  [[nodiscard]] const ChipTruth& truth() const { return truth_; }

  void forget_truth();

  [[nodiscard]] UnixMillis permit_until() const { return permit_until_; }

  /// Whether the chip refused its host a permit at its last visit because nothing was left of its
  /// licence and grace.
  [[nodiscard]] bool has_lapsed() const { return lapsed_; }

  [[nodiscard]] const governor::State& state() const { return governor_->state(); }

  [[nodiscard]] bool is_carried_off() const { return farther_.value > 0; }

  /// Each record that the governor handed out, in order.
  [[nodiscard]] const std::vector<std::vector<Byte>>& records() const { return records_; }

  [[nodiscard]] Rng& luck() { return luck_; }

  // Host.
  [[nodiscard]] UnixMillis now() const override { return ground_.clock.now(); }

  [[nodiscard]] UnixMillis begins() const override { return begins_; }

  [[nodiscard]] Millis step() const override { return ground_.plan.step; }

  [[nodiscard]] bool is_due() const override;

  [[nodiscard]] bool is_round() const override { return now() >= next_round_; }

  [[nodiscard]] double draw() override { return luck_.draw(); }

  [[nodiscard]] bool works() const override { return permit_until_ >= now() + step(); }

  void carry_all() override;

  void range() override { range_late({}); }

  void fetch_orders() override;
  void fetch_leaf() override;
  void ask_for_renewal() override;
  void record_use(double told) override;
  void work() override;
  void mark_wrong() override;

  [[nodiscard]] bool has_power() const override { return governor_.has_value(); }

  void cut_power() override;
  Result<void> restore_power() override;

  void carry_off(RoundTripNanos farther) override { farther_ = farther; }

  [[nodiscard]] StorageCopy copy_storage() const override { return storage_.content(); }

  Result<void> put_back(const StorageCopy& copy, bool counter_too) override;
  void slow_tick(double speed) override;
  void range_late(Millis held_back) override;

  [[nodiscard]] governor::Client& chip() override { return client_; }

  Outcome<Digest> send_request(ByteView signed_request) override;
  [[nodiscard]] std::optional<governor::LeafParts> newest_leaf() override;
  [[nodiscard]] std::vector<governor::OrderParts> new_orders() override;
  [[nodiscard]] Host* neighbour(std::uint32_t number) override;

 private:
  [[nodiscard]] TickMillis tick_at(UnixMillis time) const;
  [[nodiscard]] Outcome<std::vector<Byte>> exchange(ByteView request);
  [[nodiscard]] Outcome<void> range_with(std::size_t beacon, Millis held_back);

  [[nodiscard]] RoundTripNanos round_trip() const { return {near.value + farther_.value}; }

  /// Asks for a permit at a time before the next visit; until when it lasts.
  [[nodiscard]] std::optional<UnixMillis> ask_permit(UnixMillis at);
  void judge_request(ByteView signed_request);

  SiteContext& ground_;
  std::uint64_t number_;
  Rng luck_;
  FastRandom random_;
  governor::Platform platform_;
  ChipId id_;
  TwinStorage storage_;
  std::optional<governor::Governor> governor_;  ///< none without power
  governor::Client client_;

  double speed_ = 1;        ///< of its tick
  UnixMillis tick_from_;    ///< since when it has that speed
  TickMillis tick_there_;   ///< what it showed then
  UnixMillis asked_until_;  ///< the governor has seen this time already
  RoundTripNanos farther_;

  UnixMillis begins_;
  UnixMillis next_round_;
  UnixMillis asked_at_;  ///< 0: no request waits for its leaf
  UnixMillis permit_until_;
  UnixMillis recorded_until_;
  Millis worked_since_;  ///< since the last record
  std::uint64_t orders_seen_ = 0;
  bool online_ = true;
  bool knows_time_ = false;
  bool lapsed_ = false;
  bool licence_came_ = false;  ///< since the last permit
  Digest enrolment_{};
  std::vector<std::vector<Byte>> records_;
  ChipTruth truth_;
};

}  // namespace daymark::twin
