// The authority of one site of the fleet twin: a simulated fleet (sim/fleet) that is configured
// from the plan, stores everything in memory and is subject to the plan's outages.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/authority/licences/batch_desk.h"
#include "daymark/authority/licences/renewal_desk.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/order/charter/charter_spec.h"
#include "daymark/sim/fleet/stepped_clock.h"
#include "daymark/sim/twin/memory_batches.h"
#include "daymark/sim/twin/timeline.h"

namespace daymark::sim {
class DirectAuthority;
class FleetParties;
struct FleetWitness;
}  // namespace daymark::sim

namespace daymark::twin {

/// The notice period: the longest that the charter's rules allow for the plan's timing, and at most
/// three days.
[[nodiscard]] Millis notice_of(const TwinPlan& plan);
/// The longest round-trip time that a licence allows, in microseconds. The distance that a chip
/// could travel between two renewals is added to the measured time (PROTOCOL §9.5), so a geofence
/// that must hold continuously cannot be tighter than this.
[[nodiscard]] std::uint32_t fence_limit_us(const TwinPlan& plan);

/// The round-trip time between each beacon and a chip that has not been moved.
inline constexpr RoundTripNanos near{1'000'000};

/// Running totals of the authority's work.
struct AuthorityCounts {
  std::uint64_t requests = 0;  ///< renewal requests accepted
  std::uint64_t leaves = 0;    ///< licence leaves written
};

/// Not thread-safe. The objects passed by reference must outlive it.
class SiteAuthority {
 public:
  /// Errors: those of the components.
  [[nodiscard]] static Outcome<std::unique_ptr<SiteAuthority>> open(const TwinPlan& plan,
                                                                    std::uint64_t site,
                                                                    sim::SteppedClock& clock);

  SiteAuthority(const SiteAuthority&) = delete;
  SiteAuthority& operator=(const SiteAuthority&) = delete;
  SiteAuthority(SiteAuthority&&) = delete;
  SiteAuthority& operator=(SiteAuthority&&) = delete;
  ~SiteAuthority();

  [[nodiscard]] sim::FleetParties& parties() { return *parties_; }

  /// Sets which servers are down from now on.
  void set_outages(const OutageState& outages);

  [[nodiscard]] const OutageState& outages() const { return outages_; }

  // Actions of the charter's parties.
  /// Submits a chip's enrolment order and leaves it pending until the next publish().
  [[nodiscard]] Outcome<Digest> submit_enrolment(ByteView content);
  [[nodiscard]] Outcome<void> publish();
  /// Suspends the chips for `lasting`, and returns when the suspension takes effect.
  [[nodiscard]] Outcome<UnixMillis> suspend(std::span<const ChipId> chips, Millis lasting);
  /// Drafts, signs and logs a batch with a leaf for every chip.
  [[nodiscard]] Outcome<void> issue();

  // Requests from hosts. Errors: errc::net_timeout while the authority is down.
  [[nodiscard]] Outcome<Digest> take_request(ByteView signed_request);
  [[nodiscard]] Outcome<std::optional<governor::LeafParts>> newest_leaf(const ChipId& chip);
  [[nodiscard]] Outcome<std::vector<governor::OrderParts>> orders_for(const ChipId& chip);
  [[nodiscard]] Outcome<governor::OrderParts> order(const Digest& hash);

  /// Whether the authority's records show that the order is in the log.
  [[nodiscard]] bool is_logged(const Digest& order);

  /// The number of orders made, not counting enrolments and licence batches.
  [[nodiscard]] std::uint64_t orders_made() const { return orders_made_; }

  /// When the newest of those orders was made, or 0 if there is none.
  [[nodiscard]] UnixMillis ordered_at() const { return ordered_at_; }

  /// When the newest batch was issued, or 0 if there is none.
  [[nodiscard]] UnixMillis issued_at() const { return issued_at_; }

  /// The issue times of the published orders that the chip should have applied.
  [[nodiscard]] order::IssueTimes issue_times(const ChipId& chip) const;

  [[nodiscard]] const AuthorityCounts& counts() const { return counts_; }

  [[nodiscard]] std::uint64_t log_size() const;

  // Names from version 0.2.
  [[nodiscard]] const std::vector<Byte>& encoded_charter() const;
  [[nodiscard]] const order::Charter& charter() const;
  [[nodiscard]] const crypto::KeyPair& keys(std::string_view party) const;
  [[nodiscard]] Outcome<Digest> enrol(const order::EnrolContent& content);

  void set_away(const OutageState& away) { set_outages(away); }

  [[nodiscard]] const OutageState& away() const { return outages(); }

 private:
  SiteAuthority(const TwinPlan& plan, std::uint64_t site, sim::SteppedClock& clock);

  [[nodiscard]] Outcome<void> start(const TwinPlan& plan);
  [[nodiscard]] Outcome<order::OrderFile> signed_order(order::OrderKind kind, ByteView content,
                                                       UnixMillis until);

  sim::SteppedClock& clock_;
  FastRandom random_;
  std::string terms_;
  OutageState outages_;
  std::unique_ptr<sim::FleetParties> parties_;
  MemoryBatches archive_;
  std::unique_ptr<authority::Records> records_;
  std::unique_ptr<sim::DirectAuthority> authority_;

  std::uint64_t orders_made_ = 0;
  UnixMillis ordered_at_;
  UnixMillis issued_at_;
  std::map<ChipId, authority::ChipRecord> chips_;
  governor::OrderParts batch_;  ///< the newest batch
  Digest batch_root_{};
  AuthorityCounts counts_;
};

// Names from version 0.2.
using HallClock = sim::SteppedClock;
using Cosigner = sim::FleetWitness;

}  // namespace daymark::twin
