// The input of a fleet simulation: the number of chips, the duration, the licence timing, the
// failure rates and the behaviour of hosts. The same plan gives the same outcome on any number of
// threads.
//
// Chips are grouped into sites. Each site has its own charter, authority, log, witnesses and
// beacons, so it can be simulated on its own. Server outages happen at the same times at all sites.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/order/lapse.h"

namespace daymark::twin {

/// Outage rates for each kind of server. The outages are drawn once for the whole fleet, as
/// described in order/lapse.h.
struct ServerOutages {
  order::Outages authority;  ///< it accepts no requests and serves nothing
  order::Outages log;        ///< the authority responds but cannot issue licences
  order::Outages witness;    ///< for each of the three witnesses; two form a quorum
  order::Outages beacon;     ///< for each of the four beacons; a chip needs three to learn the time
};

/// Failures that affect honest chips. Rates are per chip per 365 days.
struct FailureRates {
  double failures = 0;  ///< breaks or is removed for good, and the authority is not told
  double restarts = 0;  ///< loses power until the next step
  double moves = 0;     ///< is moved within the geofence, without power in the meantime
  Millis move_takes = hours(8);
  double visits_lost = 0;  ///< fraction of steps in which the host has no network
};

/// A group of chips whose hosts follow a dishonest behaviour (behaviour.h).
struct HostGroup {
  std::string conduct;     ///< the name of a BehaviourKind
  double share = 0;        ///< fraction of all chips, chosen at random
  Millis from;             ///< earliest start of the behaviour, from the start of the simulation
  Millis until;            ///< latest start; each chip starts at a random time in between
  bool suspended = false;  ///< whether the planned suspension also names these chips
};

/// A suspension that is published at `at` and takes effect when its notice period ends.
struct PlannedSuspension {
  Millis at;
  Millis lasting = days(2);
  double share = 0;  ///< fraction of all chips, chosen at random
};

/// How closely the fleet is monitored. See Sign in outcome.h.
struct Monitoring {
  unsigned missed_rounds = 3;         ///< consecutive missed renewals that raise Sign::silence
  double inspected_a_day = 0;         ///< fraction of chips that an inspector visits each day
  double unrecorded_tolerance = 0.1;  ///< fraction of work that may be missing from the records
};

struct TwinPlan {
  std::uint64_t seed = 1;
  std::uint64_t chips = 1000;
  std::uint32_t chips_a_hall = 500;
  Millis span = days(7);
  /// The renewal interval (R), validity (V) and grace period (G) of licences.
  order::RenewalTiming timing{hours(6), hours(24), hours(48)};
  /// How often the authority issues a batch and each host acts. It must divide the renewal
  /// interval.
  Millis step = hours(1);
  ServerOutages outages;
  FailureRates wear;
  std::vector<HostGroup> hands;
  std::optional<PlannedSuspension> suspension;
  std::optional<Millis> issuing_stops;  ///< when licences stop for good, from the start
  Monitoring watch;
  /// If set, only this chip's site is simulated. The chip's result is the same as in a full run.
  std::optional<std::uint64_t> only;
};

/// A realistic plan, with published failure rates, server outages and a few dishonest hosts.
[[nodiscard]] TwinPlan usual_plan();

/// Errors: errc::twin_plan, naming the invalid field.
[[nodiscard]] Outcome<void> check(const TwinPlan& plan);

// JSON encoding, for plan files and for `daymark-twin`. The fields are described in
// docs/design/simulation.md.
[[nodiscard]] std::string plan_to_json(const TwinPlan& plan);
/// Errors: errc::twin_plan, errc::json_malformed.
[[nodiscard]] Outcome<TwinPlan> plan_from_json(std::string_view text);

}  // namespace daymark::twin
