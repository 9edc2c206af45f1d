// Finds the owners of sockets that the eBPF programs cannot attribute, because they were created
// before the recording started or accepted from such a socket.
#pragma once

#include <cstdint>
#include <unordered_map>

#include "daymark/audit/egress/processes.h"

namespace daymark::egress {

/// What the eBPF program reports about such a socket.
struct PreexistingSocket {
  std::uint64_t cookie = 0;
  std::uint16_t own_port = 0;
  std::string unit;  ///< The cgroup in which it was created.
};

struct SocketOwner {
  std::string name;
  std::string program;
  bool served = false;  ///< True if the peer opened the connection.
};

/// Finds only sockets in the caller's network namespace. Not thread-safe.
class PreexistingSockets {
 public:
  /// `processes` must outlive this object.
  explicit PreexistingSockets(const Processes& processes) : processes_(processes) {}

  /// Call this once per sample. After enough samples, an unknown socket triggers a new search.
  void allow_search();

  /// The name and program are empty if the socket has been closed or no process has it open.
  [[nodiscard]] SocketOwner holder_of(const PreexistingSocket& socket);

 private:
  void search();
  [[nodiscard]] const ProcessLabel* known(const PreexistingSocket& socket) const;
  /// Returns the process in the same cgroup that listens on the socket's local port.
  [[nodiscard]] const ProcessLabel* listener(const PreexistingSocket& socket) const;

  const Processes& processes_;
  std::unordered_map<std::uint64_t, ProcessLabel> holders_;    ///< By socket cookie.
  std::unordered_map<std::uint16_t, ProcessLabel> listeners_;  ///< By TCP port.
  unsigned samples_until_search_ = 0;                          ///< Samples until the next search.
};

}  // namespace daymark::egress
