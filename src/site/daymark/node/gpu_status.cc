#include "daymark/node/gpu_status.h"

#include "daymark/agent/words.h"

namespace daymark::node {

Outcome<agent::AgentState> query_gpu(governor::Client& governor) {
  agent::AgentState out;
  DAYMARK_TRY(const governor::Identity identity, governor.identify());
  out.chip = crypto::chip_id(identity.chip);
  DAYMARK_TRY(out.status, governor.status());
  out.time = out.status.status.clock.latest;
  return out;
}

bool passes_health_check(const agent::AgentState& state) {
  return state.absent || agent::may_work(state.status.status.standing);
}

std::vector<Digest> restricting_orders(const governor::Status& status) {
  std::vector<Digest> out;
  if (status.suspending != Digest{}) out.push_back(status.suspending);
  for (std::size_t i = 0; i < status.pending_count; ++i)
    out.push_back(status.pending[i].order);
  return out;
}

}  // namespace daymark::node
