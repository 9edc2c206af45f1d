// What a fleet twin plays: how many chips for how long, how they are licensed, what fails, and in
// whose hands they are. A plan is plain data: the same plan gives the same outcome, on any number
// of threads.
//
// The chips stand in halls. A hall has a charter, an authority, a log, witnesses and beacons of its
// own, so that one hall is played without the others; the times at which servers are away are the
// same in all of them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/order/lapse.h"

namespace daymark::twin {

/// Outages of one kind of server, drawn once for the whole fleet (order/lapse.h says how).
struct ServerOutages {
  order::Outages authority;  ///< takes no request, hands nothing out
  order::Outages log;        ///< the authority answers and issues nothing
  order::Outages witness;    ///< of each of three, apart; two are a quorum
  order::Outages beacon;     ///< of each of four, apart; three are needed for the time
};

/// What befalls chips in honest hands; rates for one chip and a year of 365 days.
struct FailureRates {
  double failures = 0;  ///< broken for good, or taken away: no word of it reaches the authority
  double restarts = 0;  ///< loses power, and is back at the next step
  double moves = 0;     ///< carried to another room of the same fence, without power meanwhile
  Millis move_takes = hours(8);
  double visits_lost = 0;  ///< share of the host's visits in which the network carries nothing
};

/// Chips whose hosts follow another conduct than the honest one (conduct.h).
struct HostGroup {
  std::string conduct;     ///< the name of a ConductKind
  double share = 0;        ///< of all chips, drawn at random
  Millis from;             ///< earliest begin, counted from the start of the span
  Millis until;            ///< latest begin; each chip begins at a random time between both
  bool suspended = false;  ///< the planned suspension names these chips, too
};

/// An order that suspends chips, made public at `at`, binding when its notice is over.
struct PlannedSuspension {
  Millis at;
  Millis lasting = days(2);
  double share = 0;  ///< of all chips, drawn at random
};

/// Who looks at the fleet, and how closely. Signs are those of outcome.h.
struct Monitoring {
  unsigned missed_rounds = 3;         ///< silence: so many renewals in a row without a request
  double inspected_a_day = 0;         ///< share of chips that an inspector goes to see each day
  double unrecorded_tolerance = 0.1;  ///< share of the work that may be missing in its records
};

struct TwinPlan {
  std::uint64_t seed = 1;
  std::uint64_t chips = 1000;
  std::uint32_t chips_a_hall = 500;
  Millis span = days(7);
  /// Licences: asked for every R, valid for V, with a grace of G.
  order::RenewalTiming timing{hours(6), hours(24), hours(48)};
  /// How often the authority issues a batch, and a host looks after its chip. Divides R.
  Millis step = hours(1);
  ServerOutages outages;
  FailureRates wear;
  std::vector<HostGroup> hands;
  std::optional<PlannedSuspension> suspension;
  std::optional<Millis> issuing_stops;  ///< for good, counted from the start
  Monitoring watch;
  /// Plays the hall of this chip alone, and gives the same as the whole fleet does for it.
  std::optional<std::uint64_t> only;
};

/// A fleet as it is out there: wear from published counts, servers with outages, some thefts.
[[nodiscard]] TwinPlan usual_plan();

/// Errors: errc::twin_plan with the member that does not fit.
[[nodiscard]] Outcome<void> check(const TwinPlan& plan);

// The plan as JSON, for files and for the program beside; members as in docs/design/simulation.md.
[[nodiscard]] std::string plan_to_json(const TwinPlan& plan);
/// Errors: errc::twin_plan, errc::json_malformed.
[[nodiscard]] Outcome<TwinPlan> plan_from_json(std::string_view text);

}  // namespace daymark::twin
