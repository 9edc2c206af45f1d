#include "daymark/audit/egress/interfaces.h"

#include <charconv>
#include <filesystem>
#include <optional>
#include <sstream>

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"

namespace daymark::egress {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t counters_size_max = std::size_t{1} << 20U;
constexpr std::size_t interface_name_max = 64;
/// The column of /proc/net/dev with the bytes sent, counted from after the name.
constexpr int sent_column = 9;
/// port_xmit_data counts 4-byte words (Documentation/ABI/stable/sysfs-class-infiniband).
constexpr std::uint64_t infiniband_word = 4;

std::vector<fs::path> entries_of(const std::string& directory) {
  std::vector<fs::path> out;
  std::error_code error;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
    out.push_back(at->path());
  return out;
}

/// Parses a line such as "  eth0: 1 2 …". Returns nothing for the two header lines.
std::optional<std::pair<std::string, std::uint64_t>> parse_counter(const std::string& line) {
  const std::size_t begin = line.find_first_not_of(' ');
  const std::size_t colon = line.find(':');
  if (begin >= colon || colon == std::string::npos) return std::nullopt;
  std::istringstream columns(line.substr(colon + 1));
  std::uint64_t sent = 0;
  for (int column = 0; column < sent_column; ++column)
    columns >> sent;
  if (!columns) return std::nullopt;
  return std::pair(line.substr(begin, colon - begin), sent);
}

std::uint64_t read_counter(const std::string& path) {
  const auto text = read_text(path, interface_name_max);
  std::uint64_t out = 0;
  if (text) std::from_chars(text->data(), text->data() + text->size(), out);
  return out;
}

}  // namespace

InterfaceCounters::InterfaceCounters(std::string root) : root_(std::move(root)), last_(read()) {}

void InterfaceCounters::read_devices(Counts& out) const {
  const auto text = read_text(root_ + "/proc/net/dev", counters_size_max);
  if (!text) return;
  Counts physical;
  std::istringstream lines(*text);
  for (std::string line; std::getline(lines, line);) {
    const auto counter = parse_counter(line);
    if (!counter || counter->first == "lo") continue;
    out.insert(*counter);
    const std::string device = root_ + "/sys/class/net/" + counter->first + "/device";
    if (path_exists(device)) physical.insert(*counter);
  }
  if (!physical.empty()) out = std::move(physical);
}

void InterfaceCounters::read_infiniband(Counts& out) const {
  for (const fs::path& device : entries_of(root_ + "/sys/class/infiniband")) {
    for (const fs::path& port : entries_of((device / "ports").string())) {
      const std::string name = device.filename().string() + "/" + port.filename().string();
      out[name] = read_counter((port / "counters/port_xmit_data").string()) * infiniband_word;
    }
  }
}

InterfaceCounters::Counts InterfaceCounters::read() const {
  Counts out;
  read_devices(out);
  read_infiniband(out);
  return out;
}

std::vector<Interface> InterfaceCounters::take() {
  Counts now = read();
  std::vector<Interface> out;
  for (const auto& [name, count] : now) {
    const std::uint64_t before = last_.contains(name) ? last_.at(name) : 0;
    // The counter restarts at zero if the interface has been recreated.
    const std::uint64_t sent = count >= before ? count - before : count;
    if (sent > 0) out.push_back({sanitise(utf8_prefix(name, interface_name_max)), sent});
  }
  last_ = std::move(now);
  return out;
}

}  // namespace daymark::egress
