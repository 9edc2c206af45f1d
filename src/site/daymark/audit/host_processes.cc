#include <array>
#include <set>
#include <sstream>

#include <arpa/inet.h>
#include <fmt/format.h>

#include "daymark/audit/host_processes_internal.h"

namespace daymark::audit {

namespace {

/// TCP_LISTEN in /proc/net/tcp.
constexpr std::string_view listening_state = "0A";

/// Parses an address such as "0100007F:15B3": 32-bit words in host byte order, then the port.
ListeningAddress parse_address(const std::string& text) {
  constexpr std::size_t word_digits = 8;
  ListeningAddress out;
  const std::size_t colon = text.find(':');
  if (colon == std::string::npos) return out;
  std::array<std::uint32_t, 4> words{};
  out.is_wildcard = true;
  for (std::size_t i = 0; i < words.size() && i * word_digits < colon; ++i) {
    const char* const begin = text.data() + i * word_digits;
    std::from_chars(begin, begin + word_digits, words.at(i), 16);
    out.is_wildcard = out.is_wildcard && words.at(i) == 0;
  }
  std::from_chars(text.data() + colon + 1, text.data() + text.size(), out.port, 16);
  std::array<char, INET6_ADDRSTRLEN> address{};
  const bool is_v6 = colon > word_digits;
  ::inet_ntop(is_v6 ? AF_INET6 : AF_INET, words.data(), address.data(), address.size());
  out.address = is_v6 ? fmt::format("[{}]", address.data()) : std::string(address.data());
  return out;
}

void add_listeners(const std::string& table, const std::set<std::string>& inodes,
                   std::vector<ListeningAddress>& out) {
  std::istringstream lines(table);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream cells(line);
    // The columns are sl, local, remote, state, queues, timer, retransmits, user, timeout, inode.
    std::array<std::string, 10> row;
    for (std::string& cell : row)
      cells >> cell;
    if (row[3] == listening_state && inodes.contains(row[9])) out.push_back(parse_address(row[1]));
  }
}

}  // namespace

std::string describe_address(const ListeningAddress& listener) {
  return listener.is_wildcard ? fmt::format("all addresses, port {}", listener.port)
                              : fmt::format("{}:{}", listener.address, listener.port);
}

std::multimap<std::string, pid_t> processes_by_name(const os::ProcFs& proc) {
  std::multimap<std::string, pid_t> out;
  for (const pid_t pid : proc.pids()) {
    std::string name = proc.name(pid);
    if (!name.empty()) out.emplace(std::move(name), pid);
  }
  return out;
}

std::vector<ListeningAddress> listening_addresses(const os::ProcFs& proc, pid_t pid) {
  std::set<std::string> inodes;
  for (const std::uint64_t inode : proc.socket_inodes(pid))
    inodes.insert(std::to_string(inode));
  std::vector<ListeningAddress> out;
  for (const char* const table : {"net/tcp", "net/tcp6"})
    add_listeners(proc.read(pid, table).value_or(""), inodes, out);
  return out;
}

}  // namespace daymark::audit
