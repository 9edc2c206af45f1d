#include "daymark/base/json.h"
#include "daymark/sim/twin/plan_json_internal.h"

namespace daymark::twin {

std::string plan_to_json(const TwinPlan& plan) {
  TwinPlan copy = plan;
  return print_json(internal::Writer::of(copy));
}

Outcome<TwinPlan> plan_from_json(std::string_view text) {
  DAYMARK_TRY(TwinPlan out, read_json<TwinPlan>(text, "plan"));
  DAYMARK_CHECK(check(out));
  return out;
}

}  // namespace daymark::twin
