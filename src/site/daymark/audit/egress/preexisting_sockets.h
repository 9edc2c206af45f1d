// Who holds sockets of which the programs in the kernel know nobody: they were made before the
// recording, or accepted from such. Linux only.
#pragma once

#include <cstdint>
#include <unordered_map>

#include "daymark/audit/egress/processes.h"

namespace daymark::egress {

/// What the kernel tells of such a socket.
struct PreexistingSocket {
  std::uint64_t cookie = 0;
  std::uint16_t own_port = 0;
  std::string unit;  ///< where it was made
};

struct SocketOwner {
  std::string name;
  std::string program;
  bool served = false;  ///< this side was asked for the connection
};

/// Sees the recorder's own network namespace. Not thread-safe.
class PreexistingSockets {
 public:
  /// `processes` outlives it.
  explicit PreexistingSockets(const Processes& processes) : processes_(processes) {}

  /// Lets the next unknown socket have all looked at again, if some looks have passed since.
  void allow_search();

  /// Name and program are empty for one that nobody holds, or that is gone.
  [[nodiscard]] SocketOwner holder_of(const PreexistingSocket& socket);

 private:
  void search();
  [[nodiscard]] const ProcessLabel* known(const PreexistingSocket& socket) const;
  /// The one that listens at the socket's own port, in the same unit.
  [[nodiscard]] const ProcessLabel* listener(const PreexistingSocket& socket) const;

  const Processes& processes_;
  std::unordered_map<std::uint64_t, ProcessLabel> holders_;    ///< by cookie
  std::unordered_map<std::uint16_t, ProcessLabel> listeners_;  ///< by port of TCP
  unsigned looks_ = 0;                                         ///< before the next search
};

}  // namespace daymark::egress
