// The authority of one site of the fleet twin: a simulated fleet (sim/fleet) that is configured
// from the plan, stores everything in memory and is subject to the plan's outages.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/authority/batch_desk.h"
#include "daymark/authority/order_desk.h"
#include "daymark/authority/renewal_desk.h"
#include "daymark/order/charter_spec.h"
#include "daymark/sim/twin/memory_batches.h"
#include "daymark/sim/twin/timeline.h"

namespace daymark::twin {

/// A clock that stands where it is put.
class HallClock final : public Clock {
 public:
  explicit HallClock(UnixMillis start) : now_(start) {}

  [[nodiscard]] UnixMillis now() override { return now_; }

  [[nodiscard]] TickMillis tick() override { return {now_.value}; }

  void put(UnixMillis now) { now_ = now; }

 private:
  UnixMillis now_;
};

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

struct Cosigner;

/// Not thread-safe. The objects passed by reference must outlive it.
class SiteAuthority {
 public:
  /// Errors: those of the components.
  [[nodiscard]] static Outcome<std::unique_ptr<SiteAuthority>> open(const TwinPlan& plan,
                                                                    std::uint64_t hall,
                                                                    HallClock& clock);

  SiteAuthority(const SiteAuthority&) = delete;
  SiteAuthority& operator=(const SiteAuthority&) = delete;
  SiteAuthority(SiteAuthority&&) = delete;
  SiteAuthority& operator=(SiteAuthority&&) = delete;
  ~SiteAuthority();

  [[nodiscard]] const std::vector<Byte>& encoded_charter() const { return encoded_; }

  [[nodiscard]] const order::Charter& charter() const { return charter_; }

  [[nodiscard]] const crypto::KeyPair& keys(std::string_view party) const;

  /// Sets which servers are down from now on.
  void set_away(const OutageState& away);

  [[nodiscard]] const OutageState& away() const { return away_; }

  // Actions of the charter's parties.
  /// Submits a chip's enrolment order and leaves it pending until the next publish().
  [[nodiscard]] Outcome<Digest> enrol(const order::EnrolContent& content);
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

  [[nodiscard]] std::uint64_t log_size() const { return publisher_->log().head().size.value; }

 private:
  SiteAuthority(const TwinPlan& plan, std::uint64_t hall, HallClock& clock);

  [[nodiscard]] const crypto::KeyPair& make_keys(std::string_view name);
  [[nodiscard]] Outcome<void> make_charter(const TwinPlan& plan);
  [[nodiscard]] Outcome<void> add_cosigner(std::string_view name, order::CharterSpec& spec);
  [[nodiscard]] Outcome<void> start();
  [[nodiscard]] Outcome<std::string> cosign(const net::WitnessPeer& peer,
                                            const net::CosignatureRequest& request);
  [[nodiscard]] Outcome<order::OrderFile> draft(order::OrderKind kind, ByteView content,
                                                UnixMillis until);

  HallClock& clock_;
  FastRandom random_;
  std::string terms_;
  std::map<std::string, crypto::KeyPair, std::less<>> keys_;
  std::vector<Byte> encoded_;
  order::Charter charter_;                                                   ///< views encoded_
  std::map<std::string, std::unique_ptr<Cosigner>, std::less<>> cosigners_;  ///< by URL
  OutageState away_;

  MemoryBatches archive_;
  std::unique_ptr<authority::Records> records_;
  std::unique_ptr<authority::Publisher> publisher_;
  std::unique_ptr<authority::OrderDesk> orders_;
  std::unique_ptr<authority::RenewalDesk> renewals_;
  std::unique_ptr<authority::BatchDesk> batches_;

  std::uint64_t orders_made_ = 0;
  UnixMillis ordered_at_;
  UnixMillis issued_at_;
  std::map<ChipId, authority::ChipRecord> chips_;
  governor::OrderParts batch_;  ///< the newest batch
  Digest batch_root_{};
  AuthorityCounts counts_;
};

}  // namespace daymark::twin
