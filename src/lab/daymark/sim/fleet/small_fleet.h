// A whole fleet in this process, on a stepped clock: parties with their keys, authority, log,
// witnesses, mirrors, beacons, agents, chips. All of them are the real parts; only disks,
// witnesses' sockets and time are replaced. Attacks on the law and histories of careless hands are
// played here.
//
//   DAYMARK_TRY(const auto fleet, SmallFleet::open({}));
//   DAYMARK_CHECK(fleet->order({.kind = OrderKind::suspend, .lasting = days(2)}, {"owner",
//   "maker"})); fleet->wait(days(4));
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "daymark/authority/several_authorities.h"
#include "daymark/crypto/key_file.h"
#include "daymark/order/charter_spec.h"
#include "daymark/order/order_file.h"
#include "daymark/sim/fleet/fleet_authority.h"
#include "daymark/sim/fleet/fleet_chip.h"
#include "daymark/tlog/witness.h"

namespace daymark::sim {

struct FleetPlan {
  std::uint64_t seed = 1;
  std::size_t chips = 2;
  order::Edition edition = order::Edition::second;
  /// Changes what charter_new is given; may be null.
  void (*adjust)(order::CharterSpec& spec) = nullptr;
  /// Two authorities with a log each; the second follows the first.
  bool standby = false;
  /// Shared by fleets between which chips are sold; null: its own.
  std::shared_ptr<SteppedClock> clock = nullptr;
};

/// An order as somebody drafts it by the ordinary commands; spans count from now.
struct OrderSpec {
  order::OrderKind kind = order::OrderKind::suspend;
  /// Numbers of the chips; none: the fleet.
  std::vector<std::size_t> chips = {};  // NOLINT(readability-redundant-member-init)
  Millis lasting = days(2);             ///< of a suspension
  Millis expires = days(1);
  Millis not_before{};  ///< 0: at once
  Millis issued{};      ///< by a signer's clock that is off
  /// Empty: made from the rest.
  std::vector<Byte> content = {};  // NOLINT(readability-redundant-member-init)
};

/// Terms of a batch; the authority alone signs it.
struct BatchSpec {
  Millis validity = days(7);
  std::uint64_t cluster_max = 64;
  std::uint64_t allowance_teraops = 1'000'000'000;
  /// JSON, as in the terms of `order batch`; empty: none.
  std::string fence = {};  // NOLINT(readability-redundant-member-init)
};

/// A witness or mirror, which may be silent or have a wrong clock.
struct FleetWitness;

/// Not thread-safe.
class SmallFleet {
 public:
  /// Makes keys, charter and services, enrols all chips, licenses them, and lets their first notice
  /// pass. Errors: those of the parts.
  [[nodiscard]] static Outcome<std::unique_ptr<SmallFleet>> open(const FleetPlan& plan);

  SmallFleet(const SmallFleet&) = delete;
  SmallFleet& operator=(const SmallFleet&) = delete;
  SmallFleet(SmallFleet&&) = delete;
  SmallFleet& operator=(SmallFleet&&) = delete;
  ~SmallFleet();

  /// Time passes in steps: chips range, agents run, the authority tries again what waits for
  /// witnesses, and licences are issued once a day.
  void wait(Millis span);

  // What parties do.
  [[nodiscard]] Outcome<order::OrderFile> draft(const OrderSpec& wish);
  void sign(order::OrderFile& file, std::initializer_list<std::string_view> names) const;
  /// Draft, signatures, submission; the authority's answer.
  [[nodiscard]] Outcome<std::string> order(const OrderSpec& wish,
                                           std::initializer_list<std::string_view> names);
  [[nodiscard]] Outcome<std::string> submit(const order::OrderFile& file);
  [[nodiscard]] Outcome<order::OrderFile> draft_batch(const BatchSpec& wish);
  /// Draft, the authority's signature, submission.
  [[nodiscard]] Outcome<std::string> issue(const BatchSpec& wish = {});

  /// One more chip, enrolled under the charter in use.
  [[nodiscard]] Outcome<void> add_chip();
  /// The content of an order that transfers another fleet's chip to this one.
  [[nodiscard]] std::vector<Byte> purchase_of(const FleetChip& chip) const;
  /// Moves the first chip of `seller` here once its transfer binds; `transfer` is that order.
  [[nodiscard]] Outcome<void> take_in(SmallFleet& seller, const std::string& transfer);
  /// The next revision of the charter in use. Errors: those of write_charter.
  [[nodiscard]] Outcome<std::vector<Byte>> successor(
      const std::function<void(order::Charter&)>& change) const;
  /// From now on parties draft and sign under `charter`.
  [[nodiscard]] Outcome<void> follow(std::vector<Byte> charter);

  [[nodiscard]] const order::Charter& charter() const { return charter_; }

  [[nodiscard]] const crypto::KeyPair& keys(std::string_view party) const;

  [[nodiscard]] SteppedClock& clock() { return *clock_; }

  [[nodiscard]] const std::shared_ptr<SteppedClock>& shared_clock() const { return clock_; }

  [[nodiscard]] Random& random() { return random_; }

  [[nodiscard]] std::vector<std::unique_ptr<FleetChip>>& chips() { return chips_; }

  /// All authorities, as agents know them.
  [[nodiscard]] const authority::ChipServices& services() const { return *services_; }

  /// The one that parties turn to.
  [[nodiscard]] FleetAuthority& authority() const;

  [[nodiscard]] std::vector<FleetBeacon>& beacons() { return beacons_; }

  /// "north", "east" and "west" are witnesses, "east" and "west" mirrors as well.
  void silence(std::string_view witness, bool silent);
  void set_clock(std::string_view witness, Millis error);

  bool issuing = true;              ///< whether the authority issues licences each day
  BatchSpec terms;                  ///< of these licences
  Millis step = hours(6);           ///< how long nobody acts while time passes
  std::function<void()> each_step;  ///< what somebody does over and over; may be empty
  std::stop_token stop;             ///< ends a wait before its time
  /// So many chips act at the same time. With more than one the authority hears them in any order,
  /// and a seed does not give the same rows again.
  std::size_t threads = 1;

 private:
  explicit SmallFleet(const FleetPlan& plan);

  [[nodiscard]] Outcome<void> make_charter(const FleetPlan& plan);
  [[nodiscard]] Outcome<void> start_authority(const crypto::KeyPair& log);
  [[nodiscard]] Outcome<void> enrol(FleetChip& chip);
  void run_chips();
  [[nodiscard]] Outcome<std::vector<Byte>> content_of(const OrderSpec& wish) const;
  [[nodiscard]] Outcome<std::string> cosign(const net::WitnessPeer& peer,
                                            const net::CosignatureRequest& request);

  std::uint64_t next_chip_;
  std::shared_ptr<SteppedClock> clock_;
  crypto::SeededRandom random_;
  std::map<std::string, crypto::KeyPair, std::less<>> keys_;
  std::vector<Byte> encoded_;
  order::Charter charter_;  ///< views encoded_
  std::map<std::string, std::unique_ptr<FleetWitness>, std::less<>> witnesses_;
  std::vector<FleetBeacon> beacons_;
  std::vector<std::unique_ptr<FleetAuthority>> authorities_;
  std::unique_ptr<authority::SeveralAuthorities> services_;
  std::vector<std::unique_ptr<FleetChip>> chips_;
  UnixMillis issued_at_;
};

}  // namespace daymark::sim
