#include "daymark/agent/progress_summary.h"

#include <utility>

#include <fmt/format.h>

#include "daymark/base/hex.h"

namespace daymark::agent {

std::string progress_summary(const AgentState& state) {
  const governor::Status& status = state.status.status;
  return fmt::format("{} {} {} {} {} {} {} {} {} {}\n", std::to_underlying(status.standing),
                     to_hex(status.charter), to_hex(status.request), status.clock.fresh,
                     status.pending_count, status.denied, state.orders_applied,
                     state.licences_accepted, state.usage_backlog, state.absent);
}

}  // namespace daymark::agent
