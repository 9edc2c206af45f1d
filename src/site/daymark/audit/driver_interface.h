// Summarises the controls and firmware messages of the installed NVIDIA driver. It counts and
// compares rows, and draws no conclusion from their names.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::audit {

/// The maximum size of a table file.
inline constexpr std::size_t driver_table_max = 8UL << 20;

/// A control's cell is one of these callers, followed by the suffix if the firmware handles it.
inline constexpr std::array<std::string_view, 4> control_callers{"any", "admin", "kernel",
                                                                 "driver"};
inline constexpr std::string_view firmware_suffix = "+fw";

/// Kind, number and name together identify a row. All text is printable ASCII.
struct DriverRow {
  std::string kind;  ///< "control", "call" or "event".
  std::string number;
  std::string name;
  std::vector<std::string> cells;  ///< One for each release; empty if the release lacks the row.
};

struct DriverTable {
  std::vector<std::string> releases;  ///< At least one, in ascending order.
  std::vector<DriverRow> rows;
};

/// Parses the table of controls and firmware messages in each release of NVIDIA's open driver
/// (data/audit/nvidia-driver/README.md). Errors: errc::audit_driver_table with `file`, the line
/// number and the cause.
[[nodiscard]] Outcome<DriverTable> parse_driver_table(std::string_view text,
                                                      const std::string& file);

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
