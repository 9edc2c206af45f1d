// Summarises the controls and firmware messages of the installed NVIDIA driver. It counts and
// compares rows, and draws no conclusion from their names.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/audit/driver_table.h"

namespace daymark::audit {

/// NVIDIA releases an open and a proprietary kernel module under the same version number.
enum class DriverModule : std::uint8_t { unknown, open, proprietary };

struct InstalledDriver {
  std::string version;  ///< Safe to print; empty if no driver was found.
  DriverModule module = DriverModule::unknown;
};

/// `version` is the one that the kernel or NVML reports. `root` is prepended to /proc.
[[nodiscard]] InstalledDriver read_installed_driver(const std::string& root,
                                                    std::string_view version);

enum class DriverListing : std::uint8_t { listed, not_listed, not_open, no_driver };

struct DriverCounts {
  std::size_t controls = 0;
  std::size_t to_firmware = 0;  ///< Controls that the driver forwards to the firmware.
  std::size_t calls = 0;
  std::size_t events = 0;
  std::map<std::string, std::size_t> callers;  ///< Controls for each of control_callers.
};

/// A row whose cell differs between two releases.
struct DriverChange {
  std::string kind;
  std::string number;
  std::string name;
  std::string before;
  std::string after;
};

/// The members from `counts` on are set only if the state is `listed`.
struct DriverInterface {
  DriverListing state = DriverListing::no_driver;
  InstalledDriver installed;
  std::vector<std::string> releases;
  DriverCounts counts;
  std::string since;  ///< Empty if nothing was compared.
  std::vector<DriverChange> added;
  std::vector<DriverChange> removed;
  std::vector<DriverChange> changed;
};

/// An empty `since` selects the table's preceding release, if there is one. A version that is not
/// in the table is never replaced by a similar one. Errors: errc::audit_driver_release for `since`.
[[nodiscard]] Outcome<DriverInterface> summarise_driver(const DriverTable& table,
                                                        const InstalledDriver& installed,
                                                        const std::string& since);

[[nodiscard]] std::string to_json(const DriverInterface& driver);
[[nodiscard]] std::string to_text(const DriverInterface& driver, bool lists_changes);

}  // namespace daymark::audit
