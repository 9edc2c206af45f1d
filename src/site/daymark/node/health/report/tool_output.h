// Reads the output of nvidia-smi, amd-smi and npu-smi. The readers accept any input, skip what they
// do not recognise, and return no cards if they recognise nothing.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace daymark::health {

// The readings that both Daymark and a vendor's tool have, and their tolerances.

namespace reading {
/// Indexes into Readings and reading_kinds.
enum Index : std::size_t { power, utilisation, clock, memory_used, memory_free, temperature };
}  // namespace reading

/// Two values agree if they differ by no more than the larger of the two tolerances.
struct ReadingKind {
  std::string_view name;  ///< It appears in the report, and states the unit.
  double absolute_tolerance = 0;
  double relative_tolerance = 0;  ///< A fraction of the tool's value.
};

inline constexpr std::array<ReadingKind, 6> reading_kinds{{
    {"power_w", 10, 0.1},
    {"utilisation_percent", 10, 0},
    {"clock_mhz", 50, 0.05},
    {"memory_used_mib", 64, 0.02},
    {"memory_free_mib", 64, 0.02},
    {"temperature_c", 3, 0},
}};

/// The values of one card at one time. A value that was not available is absent.
using Readings = std::array<std::optional<double>, reading_kinds.size()>;

/// One physical card. Values that the tool does not show are empty.
struct ToolCard {
  std::string model;
  std::string serial;
  std::string uuid;
  std::string pci;     ///< As device::canonical_pci_address spells it.
  unsigned parts = 1;  ///< The number of dies or partitions that the tool lists for the card.
  Readings readings;
};

/// The name comes last, because it may contain a comma.
inline constexpr std::string_view nvidia_smi_query =
    "--query-gpu=index,serial,uuid,pci.bus_id,power.draw,utilization.gpu,clocks.sm,memory.used,"
    "memory.free,temperature.gpu,name";

/// Reads the output of nvidia_smi_query with --format=csv.
[[nodiscard]] std::vector<ToolCard> read_nvidia_smi(std::string_view output);

/// Reads the JSON output of `amd-smi list`, `static` and `metric`, from ROCm 6 or 7.
[[nodiscard]] std::vector<ToolCard> read_amd_smi(std::string_view list, std::string_view statics,
                                                 std::string_view metrics);

/// Reads the table of `npu-smi info`.
[[nodiscard]] std::vector<ToolCard> read_npu_smi(std::string_view output);

}  // namespace daymark::health
