// The JSON fields of a plan, which is also embedded in an outcome.
#pragma once

#include "daymark/sim/twin/json_fields_internal.h"
#include "daymark/sim/twin/plan.h"

namespace daymark::order {

template <class Io>
void list(Io& io, Outages& outages) {
  io("availability", outages.availability);
  io("mean_s", outages.mean);
}

}  // namespace daymark::order

namespace daymark::twin {

template <class Io>
void list(Io& io, ServerOutages& outages) {
  io("authority", outages.authority);
  io("log", outages.log);
  io("witness", outages.witness);
  io("beacon", outages.beacon);
}

template <class Io>
void list(Io& io, FailureRates& wear) {
  io("failures_a_year", wear.failures);
  io("restarts_a_year", wear.restarts);
  io("moves_a_year", wear.moves);
  io("move_takes_s", wear.move_takes);
  io("visits_lost", wear.visits_lost);
}

template <class Io>
void list(Io& io, HostGroup& hands) {
  io("conduct", hands.conduct);
  io("share", hands.share);
  io("from_s", hands.from);
  io("until_s", hands.until);
  io("suspended", hands.suspended);
}

template <class Io>
void list(Io& io, PlannedSuspension& suspension) {
  io("at_s", suspension.at);
  io("lasting_s", suspension.lasting);
  io("share", suspension.share);
}

template <class Io>
void list(Io& io, Monitoring& watch) {
  io("missed_rounds", watch.missed_rounds);
  io("inspected_a_day", watch.inspected_a_day);
  io("unrecorded_tolerance", watch.unrecorded_tolerance);
}

template <class Io>
void list(Io& io, TwinPlan& plan) {
  io("seed", plan.seed);
  io("chips", plan.chips);
  io("chips_a_hall", plan.chips_a_hall);
  io("span_s", plan.span);
  io("renewal_s", plan.timing.renewal);
  io("validity_s", plan.timing.validity);
  io("grace_s", plan.timing.grace);
  io("step_s", plan.step);
  io("outages", plan.outages);
  io("wear", plan.wear);
  io("hands", plan.hands);
  io("suspension", plan.suspension);
  io("issuing_stops_s", plan.issuing_stops);
  io("watch", plan.watch);
  io("only", plan.only);
}

}  // namespace daymark::twin
