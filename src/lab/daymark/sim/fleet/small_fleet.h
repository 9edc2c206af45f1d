// A complete fleet in one process on a simulated clock: parties, authority, log, witnesses,
// mirrors, beacons, agents and chips. They all run the real code; only storage, the connections to
// witnesses and beacons, and time are simulated. Policy attacks and the supernode scenario run on
// it.
//
//   DAYMARK_TRY(const auto fleet, SmallFleet::open({}));
//   DAYMARK_CHECK(fleet->order({.kind = OrderKind::suspend}, {"owner", "maker"}));
//   fleet->wait(days(4));
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "daymark/authority/client/several_authorities.h"
#include "daymark/crypto/key_file.h"
#include "daymark/order/charter/charter_spec.h"
#include "daymark/order/order_file.h"
#include "daymark/sim/fleet/fleet_authority.h"
#include "daymark/sim/fleet/fleet_chip.h"
#include "daymark/tlog/witness.h"

namespace daymark::sim {

struct FleetPlan {
  std::uint64_t seed = 1;
  std::size_t chips = 2;
  order::Edition edition = order::Edition::second;
  /// Adjusts the charter before it is created. May be null.
  void (*adjust)(order::CharterSpec& spec) = nullptr;
  /// Runs two authorities, each with its own log. The second follows the first.
  bool standby = false;
  /// Fleets that transfer chips to each other share a clock. If null, the fleet has its own.
  std::shared_ptr<SteppedClock> clock = nullptr;
};

/// Describes an order to draft. Durations count from now.
struct OrderSpec {
  order::OrderKind kind = order::OrderKind::suspend;
  /// The indexes of the chips that the order names. If empty, it applies to the whole fleet.
  std::vector<std::size_t> chips = {};  // NOLINT(readability-redundant-member-init)
  Millis lasting = days(2);             ///< duration of a suspension
  Millis expires = days(1);
  Millis not_before{};  ///< 0 means immediately
  Millis issued{};      ///< the error of the signer's clock
  /// The encoded content. If empty, it is built from the other fields.
  std::vector<Byte> content = {};  // NOLINT(readability-redundant-member-init)
};

/// The terms of a licence batch, which only the authority signs.
struct BatchSpec {
  Millis validity = days(7);
  std::uint64_t cluster_max = 64;
  std::uint64_t allowance_teraops = 1'000'000'000;
  /// The geofence as JSON, as in the terms of `order batch`. Empty means no geofence.
  std::string fence = {};  // NOLINT(readability-redundant-member-init)
};

class FleetParties;
struct FleetWitness;

/// Not thread-safe.
class SmallFleet {
 public:
  /// Creates the keys, charter and services, enrols and licenses all chips, and waits for the first
  /// notice period to end. Errors: those of the components.
  [[nodiscard]] static Outcome<std::unique_ptr<SmallFleet>> open(const FleetPlan& plan);

  SmallFleet(const SmallFleet&) = delete;
  SmallFleet& operator=(const SmallFleet&) = delete;
  SmallFleet(SmallFleet&&) = delete;
  SmallFleet& operator=(SmallFleet&&) = delete;
  ~SmallFleet();

  /// Advances time in steps. At each step, chips run their ranging sessions and agents, and the
  /// authority retries orders that are waiting for witnesses. Licences are issued once a day.
  void wait(Millis span);

  // Actions of the charter's parties.
  [[nodiscard]] Outcome<order::OrderFile> draft(const OrderSpec& spec);
  void sign(order::OrderFile& file, std::initializer_list<std::string_view> names) const;
  /// Drafts, signs and submits an order, and returns the authority's response.
  [[nodiscard]] Outcome<std::string> order(const OrderSpec& spec,
                                           std::initializer_list<std::string_view> names);
  [[nodiscard]] Outcome<std::string> submit(const order::OrderFile& file);
  [[nodiscard]] Outcome<order::OrderFile> draft_batch(const BatchSpec& spec);
  /// Drafts a batch, signs it with the authority's key and submits it.
  [[nodiscard]] Outcome<std::string> issue(const BatchSpec& spec = {});

  /// Adds a chip and enrols it under the current charter.
  [[nodiscard]] Outcome<void> add_chip();
  /// The content of an order that transfers another fleet's chip to this one.
  [[nodiscard]] std::vector<Byte> purchase_of(const FleetChip& chip) const;
  /// Moves the first chip of `seller` into this fleet. `transfer` is the hash of the transfer
  /// order, which must have taken effect.
  [[nodiscard]] Outcome<void> take_in(SmallFleet& seller, const std::string& transfer);
  /// Encodes the next revision of the current charter. Errors: those of write_charter.
  [[nodiscard]] Outcome<std::vector<Byte>> successor(
      const std::function<void(order::Charter&)>& change) const;
  /// Makes the parties draft and sign under `charter` from now on.
  [[nodiscard]] Outcome<void> follow(std::vector<Byte> charter);

  [[nodiscard]] const order::Charter& charter() const;

  [[nodiscard]] const crypto::KeyPair& keys(std::string_view party) const;

  [[nodiscard]] SteppedClock& clock() { return *clock_; }

  [[nodiscard]] const std::shared_ptr<SteppedClock>& shared_clock() const { return clock_; }

  [[nodiscard]] Random& random() { return random_; }

  [[nodiscard]] std::vector<std::unique_ptr<FleetChip>>& chips() { return chips_; }

  /// The agents' client for all authorities.
  [[nodiscard]] const authority::ChipServices& services() const { return *services_; }

  /// The authority that parties use: the first one that is still running.
  [[nodiscard]] FleetAuthority& authority() const;

  [[nodiscard]] std::vector<FleetBeacon>& beacons();

  /// The witnesses are "north", "east" and "west". The last two are also mirrors.
  void silence(std::string_view witness, bool silent);
  void set_clock(std::string_view witness, Millis error);

  bool issuing = true;              ///< whether the authority issues licences each day
  BatchSpec terms;                  ///< the terms of those licences
  Millis step = hours(6);           ///< how far wait() advances the clock at a time
  std::function<void()> each_step;  ///< called at every step of wait(); may be empty
  std::stop_token stop;             ///< ends wait() early
  /// The number of chips that act concurrently. With more than one, requests reach the authority in
  /// any order, so a seed no longer reproduces the same results.
  std::size_t threads = 1;

 private:
  explicit SmallFleet(const FleetPlan& plan);

  [[nodiscard]] Outcome<void> start_authority(const tlog::NoteSigner& log);
  [[nodiscard]] Outcome<void> enrol(FleetChip& chip);
  void run_chips();
  [[nodiscard]] Outcome<std::vector<Byte>> content_of(const OrderSpec& spec) const;

  std::uint64_t next_chip_;
  std::shared_ptr<SteppedClock> clock_;
  crypto::SeededRandom random_;
  std::unique_ptr<FleetParties> parties_;
  std::vector<std::unique_ptr<FleetAuthority>> authorities_;
  std::unique_ptr<authority::SeveralAuthorities> services_;
  std::vector<std::unique_ptr<FleetChip>> chips_;
  UnixMillis issued_at_;
};

}  // namespace daymark::sim
