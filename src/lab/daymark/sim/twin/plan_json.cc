#include "daymark/sim/twin/plan_json_internal.h"

namespace daymark::twin {

std::string plan_to_json(const TwinPlan& plan) {
  TwinPlan copy = plan;
  return internal::Writer::of(copy).dump();
}

Outcome<TwinPlan> plan_from_json(std::string_view text) {
  DAYMARK_TRY(TwinPlan out, internal::read_json<TwinPlan>(text, "plan"));
  DAYMARK_CHECK(check(out));
  return out;
}

}  // namespace daymark::twin
