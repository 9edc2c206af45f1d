// The columns of telemetry tables, by the names that recorders give them.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/input/cell_number.h"
#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::usage::internal {

/// The quantities that a usage account uses.
enum Quantity : std::size_t {
  time,
  gpu,
  power,
  busy,
  tensor,
  energy,
  clock,
  memory,  ///< The share of time in which memory was read or written.
  model,   ///< The driver's name for the GPU.
  quantity_count
};

/// A column of measurements.
struct ColumnUse {
  Quantity quantity = Quantity::power;
  std::size_t cell = 0;
  double unit_worth = 1;  ///< The factor for cells without a unit.
  std::size_t rank = 0;   ///< Of several columns for one quantity, the lowest rank is used.
  /// DCGM_FI_DEV_GPU_UTIL_RATIO is a whole per cent in DCGM 4.6, and a share of 1 in later
  /// versions.
  bool may_be_share = false;
};

/// The columns that say what a row is about.
enum class ColumnRole : std::uint8_t {
  time,
  date,
  index,
  chip,
  uuid,
  address,
  host,
  partition,  ///< A MIG instance, or an XCP of an AMD GPU.
  model,
  series,  ///< The name of the series, in a table with one value in each row.
  value,
};
inline constexpr std::size_t column_role_count = 11;

enum class TableFormat : std::uint8_t {
  other,
  own,
  nvidia_query,
  nvidia_dmon,
  dcgmi,
  amd_smi,
  rocm_smi,
  npu_smi,
};

struct Header {
  TableFormat format = TableFormat::other;
  std::vector<ColumnUse> columns;
  /// Other columns for the same quantities, by rank. They are used where those have no value.
  std::vector<ColumnUse> fallbacks;
  std::array<std::optional<std::size_t>, column_role_count> roles;
  std::optional<double> seconds_per_time_unit;  ///< If the header states the unit of its times.
  /// Columns with a known name, but a unit that does not fit it.
  std::vector<ColumnUse> wrong_units;
  /// In Daymark's own format, the first name that is unknown or repeated.
  std::optional<std::size_t> misspelt;

  [[nodiscard]] const std::optional<std::size_t>& cell_of(ColumnRole role) const {
    return roles.at(static_cast<std::size_t>(role));
  }

  [[nodiscard]] bool has(Quantity quantity) const;

  [[nodiscard]] bool names_gpus() const {
    return cell_of(ColumnRole::index) || cell_of(ColumnRole::uuid) || cell_of(ColumnRole::address);
  }
};

/// Finds the known columns in a line. The caller decides whether they are enough for a header.
[[nodiscard]] Header read_header(const std::vector<std::string_view>& cells);

/// Recognises one column of measurements by its name and unit, as in "power.draw [mW]".
[[nodiscard]] std::optional<ColumnUse> measurement_named(std::string_view cell);

/// Names for InputSummary.
[[nodiscard]] std::string_view name_of(TableFormat format);
[[nodiscard]] std::string_view name_of(ColumnRole role);
[[nodiscard]] std::string_view name_of(Quantity quantity);

[[nodiscard]] Dimension dimension_of(Quantity quantity);

/// The factor from `unit` to W, J, MHz, seconds, per cent or (for tensor activity) a share of 1.
/// There is none if the unit is unknown or measures something else.
[[nodiscard]] std::optional<double> unit_factor(Quantity quantity, std::string_view unit);

/// False for a value that no working sensor reports.
[[nodiscard]] bool is_possible(Quantity quantity, double value);

[[nodiscard]] std::optional<double>& value_in(Sample& sample, Quantity quantity);

/// Converts per cent to the share that a Sample keeps. Other values are unchanged.
[[nodiscard]] double kept_value(Quantity quantity, double value);

}  // namespace daymark::usage::internal
