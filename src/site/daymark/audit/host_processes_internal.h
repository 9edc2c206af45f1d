// Finds running processes and the TCP addresses that they listen on.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "daymark/os/proc_fs.h"

namespace daymark::audit {

/// The kernel truncates process names to this length.
inline constexpr std::size_t process_name_max = 15;

struct ListeningAddress {
  std::string address;  ///< Such as "127.0.0.1" or "[::1]".
  std::uint16_t port = 0;
  bool is_wildcard = false;
};

/// Returns "127.0.0.1:5555" or "all addresses, port 9400".
[[nodiscard]] std::string describe_address(const ListeningAddress& listener);

/// Returns the IDs of all processes, keyed by their truncated names.
[[nodiscard]] std::multimap<std::string, pid_t> processes_by_name(const os::ProcFs& proc);

/// The result is empty if this user may not inspect the process.
[[nodiscard]] std::vector<ListeningAddress> listening_addresses(const os::ProcFs& proc, pid_t pid);

}  // namespace daymark::audit
