// The values in the rows of a telemetry table.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/input/cell_number.h"
#include "daymark/usage/telemetry/telemetry_columns_internal.h"
#include "daymark/usage/telemetry/telemetry_gpus_internal.h"

namespace daymark::usage::internal {

/// Reads "3", "GPU 3", "card3", "nvidia3" and "npu3".
[[nodiscard]] std::optional<unsigned> gpu_index_in(std::string_view cell);

/// Converts a cell to the unit of unit_factor().
[[nodiscard]] CellValue measure_cell(NumberParser& numbers, std::string_view cell,
                                     const ColumnUse& column);

/// What the name of a series in a Grafana export says, such as "node2 GPU 0",
/// "gpu0_power_w" or `DCGM_FI_DEV_POWER_USAGE{gpu="0",Hostname="node2"}`.
struct Legend {
  std::string uuid;
  std::string host;
  std::string model;
  std::optional<unsigned> index;
  std::optional<ColumnUse> measurement;
  bool is_partition = false;  ///< The series is about one MIG instance.
  bool is_unrelated = false;  ///< It is about something else, such as a power limit or a sum.

  [[nodiscard]] bool names_gpu() const { return index || !uuid.empty(); }

  [[nodiscard]] GpuLabels labels() const {
    return {.uuid = uuid, .host = host, .index = index, .model = model};
  }
};

[[nodiscard]] Legend read_legend(std::string_view text);

}  // namespace daymark::usage::internal
