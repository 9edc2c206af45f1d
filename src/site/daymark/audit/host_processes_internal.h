// Finds running processes and the TCP addresses that they listen on.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "daymark/audit/root_reader_internal.h"

namespace daymark::audit {

/// The kernel truncates process names to this length.
inline constexpr std::size_t process_name_max = 15;

/// An address that a process listens on.
struct ListeningPlace {
  std::string address;  ///< Such as "127.0.0.1" or "[::1]".
  std::uint16_t port = 0;
  bool is_every = false;  ///< True for the wildcard address.

  friend bool operator==(const ListeningPlace&, const ListeningPlace&) = default;
};

struct RunningProcess {
  std::string id;
  /// Its listening addresses as text, such as "127.0.0.1:5555" or "all addresses, port 9400".
  std::vector<std::string> listens;
  bool is_readable = false;                 ///< False if inspecting its sockets needs root.
  std::vector<ListeningPlace> places = {};  ///< The same addresses as `listens`.
};

/// Returns the IDs of all processes, keyed by their truncated names.
[[nodiscard]] std::multimap<std::string, std::string> read_process_ids(const RootReader& root);

[[nodiscard]] RunningProcess read_process(const RootReader& root, const std::string& id);

}  // namespace daymark::audit
