#include "daymark/gate/gpu_selection.h"

namespace daymark::gate {

std::vector<std::string> eligible_governors(const std::vector<std::string>& sockets,
                                            std::uint32_t world_size,
                                            const StatusQuery& status_of) {
  if (sockets.size() == 1 || world_size == 1) return sockets;
  std::vector<std::string> limited;
  for (const std::string& socket : sockets) {
    const Outcome<governor::Status> status = status_of(socket);
    if (status && governor::is_free(status->standing)) continue;
    if (!status || world_size <= status->current.cluster_max) return sockets;
    limited.push_back(socket);
  }
  return limited.empty() ? sockets : limited;
}

}  // namespace daymark::gate
