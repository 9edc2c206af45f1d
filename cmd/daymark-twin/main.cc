// Runs a fleet simulation with ideal signatures. It reads a JSON plan from standard input and
// writes the result to standard output. `daymark twin fleet` and `daymark redteam --all` start it.
// No real chip accepts these signatures.
#include <cstdio>
#include <iostream>
#include <iterator>

#include "daymark/base/progress.h"
#include "daymark/crypto/ports.h"
#include "daymark/redteam/threats/host_attacks.h"
#include "daymark/sim/twin/outcome.h"

namespace daymark {

namespace {

/// Sanitizer builds use real signatures in this program too.
bool has_ideal_signatures() {
  const std::array<ByteView, 1> nothing{};
  const ByteView sign = crypto::ed25519_sign({}, nothing).bytes;
  return equal(sign.first(32), sign.last(32));
}

Outcome<twin::FleetOutcome> play(const std::string& asked) {
  DAYMARK_TRY(const twin::TwinPlan plan, twin::plan_from_json(asked));
  Progress progress("chips", plan.only ? 1 : plan.chips);
  std::vector<twin::BehaviourKind> conducts(twin::own_conducts().begin(),
                                            twin::own_conducts().end());
  const auto attacks = threats::host_attacks();
  conducts.insert(conducts.end(), attacks.begin(), attacks.end());
  twin::RunOptions options;
  options.conducts = conducts;
  options.progress = [&](std::uint64_t chips) { progress.advance_to(chips); };
  DAYMARK_TRY(twin::FleetOutcome outcome, twin::play(plan, options));
  outcome.ideal_signatures = has_ideal_signatures();
  return outcome;
}

}  // namespace

}  // namespace daymark

int main() {
  const std::string asked{std::istreambuf_iterator<char>(std::cin), {}};
  const std::string answer = daymark::twin::answer_to_json(daymark::play(asked));
  return std::fputs(answer.c_str(), stdout) >= 0 && std::fflush(stdout) == 0 ? 0 : 3;
}
