// Runs a fleet simulation with ideal signatures. It reads a JSON plan from standard input and
// writes the result to standard output. `daymark simulate fleet` and `daymark simulate attacks
// --all` start it. No real chip accepts these signatures.
#include <cstdio>
#include <iostream>
#include <iterator>

#include "daymark/crypto/ports.h"
#include "daymark/redteam/threats/fleet_simulation.h"
#include "daymark/sim/twin/outcome.h"

namespace daymark {

namespace {

/// Sanitizer builds use real signatures in this program too.
bool has_ideal_signatures() {
  const std::array<ByteView, 1> nothing{};
  const auto signature = crypto::ed25519_sign({}, nothing);
  const ByteView sign = signature.bytes;
  return equal(sign.first(32), sign.last(32));
}

Outcome<twin::FleetOutcome> run(const std::string& request) {
  DAYMARK_TRY(const twin::TwinPlan plan, twin::plan_from_json(request));
  DAYMARK_TRY(twin::FleetOutcome outcome, threats::simulate_fleet(plan, {}));
  outcome.ideal_signatures = has_ideal_signatures();
  return outcome;
}

}  // namespace

}  // namespace daymark

int main() {
  const std::string request{std::istreambuf_iterator<char>(std::cin), {}};
  const std::string answer = daymark::twin::answer_to_json(daymark::run(request));
  return std::fputs(answer.c_str(), stdout) >= 0 && std::fflush(stdout) == 0 ? 0 : 3;
}
