// A simulated chip together with its host. It runs the real governor on simulated hardware and
// implements the Host interface of behaviour.h.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "daymark/governor/governor.h"
#include "daymark/sim/twin/outcome.h"
#include "daymark/sim/twin/site_authority.h"

namespace daymark::twin {

class ChipHost;

/// Message counts, summed over a site.
struct Traffic {
  std::uint64_t sessions = 0;  ///< beacon sessions
  std::uint64_t handed = 0;    ///< licence leaves that hosts fetched
  std::uint64_t messages = 0;  ///< messages to governors
};

/// The objects that all chips of a site share. They outlive the chips.
struct SiteContext {
  const TwinPlan& plan;
  SiteAuthority& office;  ///< the site's authority
  sim::SteppedClock& clock;
  Traffic traffic;
  std::vector<std::unique_ptr<ChipHost>> chips;
};

/// What really happened to a chip, regardless of what its host reports.
struct ChipTruth {
  Millis worked;          ///< time worked under permits since the start of the simulation
  Millis worked_wrong;    ///< time worked after the chip should have stopped
  Millis recorded;        ///< work time that its usage records report
  Millis unrecorded;      ///< work time before the last record that the records omit
  Millis without_power;   ///< since the start of the simulation
  UnixMillis wrong_from;  ///< when it should have stopped working; 0 if never
  UnixMillis requested;   ///< when the authority accepted its last request
  std::array<UnixMillis, sign_count> noticed{};  ///< when each Sign was first seen; 0 if never
};

/// Not thread-safe.
class ChipHost final : public Host {
 public:
  /// `number` is the chip's index in the fleet. It determines the chip's key and random stream.
  ChipHost(SiteContext& context, std::uint64_t number);

  /// Powers the chip on for the first time and submits its enrolment order. The order must be
  /// published before end_enrolment().
  [[nodiscard]] Outcome<void> begin_enrolment();
  [[nodiscard]] Outcome<void> end_enrolment();

  /// Renewals are due at `phase` and once per renewal interval after that.
  void set_phase(UnixMillis phase) { next_round_ = phase; }

  void set_begin(UnixMillis begin) { begins_ = begin; }

  /// Sets whether the network works during the current step.
  void set_online(bool online) { online_ = online; }

  /// Adds the work that the chip does between now and the next step to its totals.
  void account();
  void notice(Sign sign);

  [[nodiscard]] std::uint64_t number() const { return number_; }

  [[nodiscard]] const ChipId& id() const { return id_; }

  [[nodiscard]] const ChipTruth& truth() const { return truth_; }

  void forget_truth();

  [[nodiscard]] UnixMillis permit_until() const { return permit_until_; }

  /// Whether the chip refused the last permit request because its licence and grace period had both
  /// expired.
  [[nodiscard]] bool has_lapsed() const { return lapsed_; }

  [[nodiscard]] const governor::State& state() const { return governor_->state(); }

  [[nodiscard]] bool is_carried_off() const { return farther_.value > 0; }

  /// The usage records that the governor returned, in order.
  [[nodiscard]] const std::vector<std::vector<Byte>>& records() const { return records_; }

  [[nodiscard]] Rng& luck() { return rng_; }

  // The Host interface.
  [[nodiscard]] UnixMillis now() const override { return context_.clock.now(); }

  [[nodiscard]] UnixMillis begins() const override { return begins_; }

  [[nodiscard]] Millis step() const override { return context_.plan.step; }

  [[nodiscard]] bool is_due() const override;

  [[nodiscard]] bool is_round() const override { return now() >= next_round_; }

  [[nodiscard]] double draw() override { return rng_.draw(); }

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

  /// Requests a permit at a time before the next step, and returns when the permit expires.
  [[nodiscard]] std::optional<UnixMillis> ask_permit(UnixMillis at);
  void check_request(ByteView signed_request);

  SiteContext& context_;
  std::uint64_t number_;
  Rng rng_;
  FastRandom random_;
  governor::Platform platform_;
  ChipId id_;
  sim::MemorySlots storage_;
  std::optional<governor::Governor> governor_;  ///< empty while the power is off
  governor::Client client_;

  double speed_ = 1;        ///< speed of the tick counter relative to real time
  UnixMillis tick_from_;    ///< when the speed was last set
  TickMillis tick_there_;   ///< the tick count at that time
  UnixMillis asked_until_;  ///< the latest time that the governor has seen
  RoundTripNanos farther_;

  UnixMillis begins_;
  UnixMillis next_round_;
  UnixMillis asked_at_;  ///< when the pending renewal request was sent; 0 if there is none
  UnixMillis permit_until_;
  UnixMillis recorded_until_;
  Millis worked_since_;  ///< since the last usage record
  std::uint64_t orders_seen_ = 0;
  bool online_ = true;
  bool knows_time_ = false;
  bool lapsed_ = false;
  bool licence_came_ = false;  ///< whether a licence arrived since the last permit
  Digest enrolment_{};
  std::vector<std::vector<Byte>> records_;
  ChipTruth truth_;
};

// Names from version 0.2.
using TwinStorage = sim::MemorySlots;

}  // namespace daymark::twin
