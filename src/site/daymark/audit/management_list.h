// A dated list of the management functions of accelerators and their hosts
// (data/audit/management.json). Each entry says what the function can do, how to detect it and how
// to disable it, and cites its sources.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::audit {

/// The maximum size of a list file.
inline constexpr std::size_t management_list_max = 1UL << 20;

/// A line "NAME: VALUE" in a file that enables a function.
struct PermittingSetting {
  std::string file;
  std::string name;
  std::string value;
};

struct ManagementFunction {
  std::string name;
  std::string vendor;
  std::string kind;  ///< Such as "remote management", "firmware update" or "telemetry".
  std::string can;   ///< A sentence that says what it can do.
  std::string shut;  ///< A sentence that says how to disable it, apart from stopping its service.
  // How to detect it. Each component of a path may contain one '*'.
  std::vector<std::string> processes;
  std::vector<std::string> units;  ///< systemd units.
  std::vector<std::string> files;  ///< Files that provide it to anyone who can run or read them.
  std::vector<std::string> doors;  ///< Device files that provide it to anyone who can open them.
  std::vector<PermittingSetting> settings;
  std::vector<std::string> sources;
};

struct ManagementList {
  std::string as_of;  ///< A date such as "2026-01-31".
  std::vector<ManagementFunction> functions;
};

/// `subject` identifies the file in errors. Errors: errc::audit_management with the entry and
/// field, or errc::json_malformed with the line.
[[nodiscard]] Outcome<ManagementList> read_management(std::string_view text, std::string subject);

}  // namespace daymark::audit
