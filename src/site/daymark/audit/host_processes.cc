#include <array>
#include <set>
#include <sstream>

#include <arpa/inet.h>
#include <fmt/format.h>

#include "daymark/audit/host_processes_internal.h"

namespace daymark::audit {

namespace {

constexpr std::size_t socket_table_max = std::size_t{64} << 20U;
/// TCP_LISTEN in /proc/net/tcp.
constexpr std::string_view listening_state = "0A";

std::set<std::string> sockets_of(const RootReader& root, const std::string& files) {
  constexpr std::string_view before = "socket:[";
  const std::string folder = files + "/";
  std::set<std::string> out;
  for (const std::string& name : root.names(files)) {
    const std::string target = root.link(folder + name);
    if (target.starts_with(before)) {
      out.insert(target.substr(before.size(), target.size() - before.size() - 1));
    }
  }
  return out;
}

/// Parses an address such as "0100007F:15B3": 32-bit words in host byte order, then the port.
ListeningPlace place_in(const std::string& text) {
  constexpr std::size_t word_digits = 8;
  ListeningPlace out;
  const std::size_t colon = text.find(':');
  if (colon == std::string::npos) return out;
  std::array<std::uint32_t, 4> words{};
  out.is_every = true;
  for (std::size_t i = 0; i < words.size() && i * word_digits < colon; ++i) {
    const char* const begin = text.data() + i * word_digits;
    std::from_chars(begin, begin + word_digits, words.at(i), 16);
    out.is_every = out.is_every && words.at(i) == 0;
  }
  std::from_chars(text.data() + colon + 1, text.data() + text.size(), out.port, 16);
  std::array<char, INET6_ADDRSTRLEN> address{};
  const bool is_v6 = colon > word_digits;
  ::inet_ntop(is_v6 ? AF_INET6 : AF_INET, words.data(), address.data(), address.size());
  out.address = is_v6 ? fmt::format("[{}]", address.data()) : std::string(address.data());
  return out;
}

std::string words_for(const ListeningPlace& place) {
  return place.is_every ? fmt::format("all addresses, port {}", place.port)
                        : fmt::format("{}:{}", place.address, place.port);
}

void add_listeners(const std::string& table, const std::set<std::string>& sockets,
                   RunningProcess& out) {
  std::istringstream lines(table);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream cells(line);
    // The columns are sl, local, remote, state, queues, timer, retransmits, user, timeout and
    // inode.
    std::array<std::string, 10> row;
    for (std::string& cell : row)
      cells >> cell;
    if (row[3] != listening_state || !sockets.contains(row[9])) continue;
    const ListeningPlace place = place_in(row[1]);
    out.places.push_back(place);
    const std::string words = words_for(place);
    if (std::ranges::find(out.listens, words) == out.listens.end()) out.listens.push_back(words);
  }
}

}  // namespace

std::multimap<std::string, std::string> read_process_ids(const RootReader& root) {
  std::multimap<std::string, std::string> out;
  for (const std::string& id : root.names("/proc")) {
    if (id.find_first_not_of("0123456789") != std::string::npos) continue;
    const std::string name = root.text(fmt::format("/proc/{}/comm", id));
    if (!name.empty()) out.emplace(name, id);
  }
  return out;
}

RunningProcess read_process(const RootReader& root, const std::string& id) {
  const std::string folder = "/proc/" + id;
  RunningProcess out{id, {}, root.is_open_folder(folder + "/fd")};
  const std::set<std::string> sockets = sockets_of(root, folder + "/fd");
  for (const char* const table : {"/net/tcp", "/net/tcp6"}) {
    const auto content = root.bytes(folder + table, socket_table_max);
    if (content) add_listeners(std::string(text_of(*content)), sockets, out);
  }
  return out;
}

}  // namespace daymark::audit
