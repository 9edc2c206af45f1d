#include "daymark/audit/management.h"

#include <algorithm>
#include <array>
#include <set>
#include <sstream>

#include <fmt/format.h>

#include "daymark/audit/host_processes_internal.h"
#include "daymark/audit/root_reader_internal.h"
#include "daymark/egress/record_print.h"

namespace daymark::audit {

namespace {

constexpr std::array unit_directories{"/etc/systemd/system", "/run/systemd/system",
                                      "/usr/lib/systemd/system", "/lib/systemd/system"};

/// `pattern` must contain exactly one '*'.
bool matches_pattern(const std::string& name, const std::string& pattern) {
  const std::size_t star = pattern.find('*');
  return name.size() + 1 >= pattern.size() && name.starts_with(pattern.substr(0, star)) &&
         name.ends_with(pattern.substr(star + 1));
}

/// Appends the entries of a directory that match one component of a path pattern.
void add_matches(const RootReader& root, const std::string& directory, const std::string& part,
                 std::vector<std::string>& out) {
  const std::string inside = directory + "/";
  if (!part.contains('*')) {
    if (root.has(inside + part)) out.push_back(inside + part);
    return;
  }
  for (const std::string& name : root.names(inside)) {
    if (matches_pattern(name, part)) out.push_back(inside + name);
  }
}

/// Returns the existing paths that match a pattern. Each component may contain one '*'.
std::vector<std::string> glob_paths(const RootReader& root, const std::string& pattern) {
  std::vector<std::string> out{""};
  std::istringstream parts(pattern.substr(1));
  for (std::string part; std::getline(parts, part, '/');) {
    std::vector<std::string> next;
    for (const std::string& directory : out)
      add_matches(root, directory, part, next);
    out = std::move(next);
  }
  return out;
}

std::string kernel_name(const std::string& process) {
  return process.substr(0, process_name_max);
}

/// Searches a host for management functions.
class ManagementSearch {
 public:
  ManagementSearch(const std::string& root, const egress::Record* egress)
      : root_(root), proc_(root + "/proc"), egress_(egress), processes_(processes_by_name(proc_)) {}

  ManagementFinding look_for(const ManagementFunction& function) {
    ManagementFinding out;
    out.function = function;
    out.shut.push_back(function.shut);
    for (const std::string& one : function.files)
      add_files(one, out);
    for (const PermittingSetting& one : function.settings)
      add_setting(one, out);
    for (const std::string& one : function.doors)
      add_devices(one, out);
    for (const std::string& one : function.units)
      add_unit(one, out);
    for (const std::string& one : function.processes)
      add_process(one, out);
    add_egress(out);
    return out;
  }

 private:
  static void note(ManagementFinding& out, ManagementState state, std::string sentence) {
    out.state = std::max(out.state, state);
    out.here.push_back(std::move(sentence));
  }

  void add_files(const std::string& pattern, ManagementFinding& out) const {
    for (const std::string& path : glob_paths(root_, pattern))
      note(out, ManagementState::present, path + " exists");
  }

  void add_devices(const std::string& pattern, ManagementFinding& out) const {
    for (const std::string& path : glob_paths(root_, pattern)) {
      note(out, ManagementState::permitted,
           path + (root_.is_world_accessible(path) ? " can be opened by any user"
                                                   : " can be opened, but not by every user"));
    }
  }

  void add_setting(const PermittingSetting& setting, ManagementFinding& out) const {
    std::istringstream lines(root_.text(setting.file));
    const std::string wanted = fmt::format("{}: {}", setting.name, setting.value);
    for (std::string line; std::getline(lines, line);) {
      if (line == wanted)
        note(out, ManagementState::permitted, fmt::format("{} contains {}", setting.file, wanted));
    }
  }

  /// Returns true if a systemd target wants or requires the unit, so that it starts at boot.
  [[nodiscard]] bool is_wanted(const std::string& unit) const {
    return std::ranges::any_of(unit_directories, [&](const std::string& directory) {
      const std::vector<std::string> wants = glob_paths(root_, directory + "/*.wants/" + unit);
      return !wants.empty() || !glob_paths(root_, directory + "/*.requires/" + unit).empty();
    });
  }

  void add_unit(const std::string& unit, ManagementFinding& out) const {
    const bool is_installed =
        std::ranges::any_of(unit_directories, [&](const std::string& directory) {
          return !glob_paths(root_, directory + "/" + unit).empty();
        });
    if (!is_installed) return;
    if (root_.link("/etc/systemd/system/" + unit) == "/dev/null") {
      note(out, ManagementState::present, unit + " is masked and cannot be started");
    } else if (is_wanted(unit)) {
      note(out, ManagementState::present, unit + " starts at boot");
      out.shut.push_back("systemctl disable --now " + unit);
    } else {
      note(out, ManagementState::present, unit + " is installed but does not start automatically");
    }
  }

  void add_process(const std::string& name, ManagementFinding& out) const {
    const auto [begin, end] = processes_.equal_range(kernel_name(name));
    if (begin == end) return;
    std::set<std::string> listeners;
    bool is_readable = true;
    for (auto at = begin; at != end; ++at) {
      for (const ListeningAddress& listener : listening_addresses(proc_, at->second))
        listeners.insert(describe_address(listener));
      is_readable = is_readable && os::numbered_entries(proc_.path(at->second, "fd"));
    }
    if (!listeners.empty()) {
      note(out, ManagementState::listening,
           fmt::format("{} is running and listens on {}", name, fmt::join(listeners, " and ")));
    } else {
      note(out, ManagementState::running,
           name + (is_readable ? " is running and accepts no TCP connections"
                               : " is running; run this audit as root to see whether it listens"));
    }
  }

  /// Reports recorded traffic even if the function has been uninstalled since.
  void add_egress(ManagementFinding& out) const {
    if (egress_ == nullptr) return;
    std::set<std::string> names;
    for (const std::string& one : out.function.processes)
      names.insert(kernel_name(one));
    std::uint64_t bytes = 0;
    std::set<egress::Address> addresses;
    for (const egress::Flow& flow : egress_->flows) {
      if (!names.contains(flow.key.process)) continue;
      bytes += flow.sum.bytes;
      addresses.insert(flow.key.address);
    }
    if (addresses.empty()) return;
    note(out, ManagementState::present,
         fmt::format("sent {} to {} addresses while outbound traffic was being recorded",
                     egress::bytes_in_words(bytes), addresses.size()));
  }

  RootReader root_;
  os::ProcFs proc_;
  const egress::Record* egress_;
  std::multimap<std::string, pid_t> processes_;  ///< Process IDs by name.
};

}  // namespace

std::string_view name_of(ManagementState state) {
  switch (state) {
    case ManagementState::present: return "present";
    case ManagementState::permitted: return "permitted";
    case ManagementState::running: return "running";
    case ManagementState::listening: return "listening";
  }
  return "";
}

std::vector<ManagementFinding> find_management(std::span<const ManagementFunction> functions,
                                               const std::string& root,
                                               const egress::Record* egress) {
  ManagementSearch search(root, egress);
  std::vector<ManagementFinding> out;
  for (const ManagementFunction& function : functions) {
    ManagementFinding found = search.look_for(function);
    if (!found.here.empty()) out.push_back(std::move(found));
  }
  std::ranges::stable_sort(out, std::ranges::greater(), &ManagementFinding::state);
  return out;
}

}  // namespace daymark::audit
