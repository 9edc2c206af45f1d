#include <algorithm>
#include <array>
#include <cmath>
#include <initializer_list>

#include "daymark/base/text.h"
#include "daymark/usage/exporter/exporter_metrics_internal.h"

namespace daymark::usage::internal {

namespace {

constexpr auto gpu_metrics = std::to_array<GpuMetric>({
    // NVIDIA's dcgm-exporter, with the names before DCGM 4.6.
    {"DCGM_FI_DEV_POWER_USAGE", power},
    {"DCGM_FI_DEV_GPU_UTIL", busy},
    {"DCGM_FI_DEV_MEM_COPY_UTIL", memory},
    {"DCGM_FI_PROF_PIPE_TENSOR_ACTIVE", tensor},
    {"DCGM_FI_DEV_SM_CLOCK", clock},
    {"DCGM_FI_DEV_TOTAL_ENERGY_CONSUMPTION", energy, 1e-3},
    // The later names. In DCGM 4.6, GPU_UTIL_RATIO is another name for field 203, which is in per
    // cent. From DCGM 4.7 it is field 1613, a fraction.
    {"DCGM_FI_DEV_BOARD_POWER_WATTS", power},
    {.name = "DCGM_FI_DEV_GPU_UTIL_RATIO", .quantity = busy, .factor = 100, .may_be_percent = true},
    {"DCGM_FI_DEV_MEMORY_UTIL_RATIO", memory, 100},
    {"DCGM_FI_PROF_TENSOR_UTIL_RATIO", tensor},
    {"DCGM_FI_DEV_SM_CLOCK_HERTZ", clock, 1e-6},
    {"DCGM_FI_DEV_GPU_ENERGY_JOULES_TOTAL", energy},
    {"DCGM_FI_DEV_POWER_USAGE_INSTANT", power, 1, true},
    {"DCGM_FI_PROF_GR_ENGINE_ACTIVE", busy, 100, true},
    {"DCGM_FI_PROF_GR_ENGINE_UTIL_RATIO", busy, 100, true},
    {"DCGM_FI_PROF_DRAM_ACTIVE", memory, 100, true},
    {"DCGM_FI_PROF_DRAM_UTIL_RATIO", memory, 100, true},
    // Huawei's npu-exporter.
    {"npu_chip_info_power", power},
    {"npu_chip_info_utilization", busy},
    {"npu_chip_info_aicore_current_freq", clock},
    {"npu_chip_info_overall_utilization", busy, 1, true},
    // AMD's device-metrics-exporter.
    {"gpu_power_usage", power},
    {"gpu_gfx_activity", busy},
    {"gpu_umc_activity", memory},
    {"gpu_energy_consumed", energy, 1e-6},
    {"gpu_package_power", power, 1, true},
    {"gpu_average_package_power", power, 1, true},
});

const GpuMetric* gpu_metric_named(std::string_view name) {
  const auto* const found = std::ranges::find_if(
      gpu_metrics, [&](const GpuMetric& metric) { return equals_ignore_case(metric.name, name); });
  return found == gpu_metrics.end() ? nullptr : found;
}

/// Exporters write such texts when they cannot read a label.
bool is_placeholder_label(std::string_view value) {
  return value.find_first_not_of("0-") == std::string_view::npos ||
         equals_ignore_case(value, "NA") || equals_ignore_case(value, "N/A") ||
         equals_ignore_case(value, "unknown");
}

std::string_view first_label(const MetricLine& line,
                             std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names) {
    if (const std::string_view value = line.label(name); !value.empty()) return value;
  }
  return {};
}

/// An exporter in a container may report "localhost" or the name of its pod as the host.
std::string_view host_label_of(const MetricLine& line) {
  const std::string_view own = first_label(line, {"Hostname", "hostname"});
  const bool is_unnamed = own.empty() || own == "localhost" || own == "localhost.localdomain";
  if (!is_unnamed && own != line.label("pod") && !own.contains("exporter")) return own;
  std::string_view other =
      first_label(line, {"node", "node_name", "nodename", "kubernetes_node", "host"});
  if (other.empty() && is_unnamed) other = first_label(line, {"exported_instance", "instance"});
  return other.empty() ? own : other;
}

}  // namespace

const GpuMetric* find_gpu_metric(const MetricLine& line) {
  constexpr std::string_view amd_prefix = "amd_";
  constexpr std::string_view counter_suffix = "_total";
  std::string_view name = line.name;
  if (name.starts_with(amd_prefix)) name.remove_prefix(amd_prefix.size());
  // AMD's names are so general that other programs use them too, with other labels and units.
  if (starts_with_ignore_case(name, "gpu_") && line.label("gpu_id").empty()) return nullptr;
  const GpuMetric* const metric = gpu_metric_named(name);
  if (metric != nullptr || !name.ends_with(counter_suffix)) return metric;
  name.remove_suffix(counter_suffix.size());
  return gpu_metric_named(name);
}

bool measures_partition(const MetricLine& line, const GpuMetric& metric) {
  // AMD reports the whole GPU as partition 0. NVIDIA repeats the GPU's power for each instance.
  if (!is_placeholder_label(line.label("gpu_partition_id"))) return true;
  const bool is_activity = metric.quantity == busy || metric.quantity == tensor;
  return is_activity && !line.label("GPU_I_ID").empty();
}

MetricGpu gpu_of(const MetricLine& line) {
  MetricGpu out;
  out.uuid = first_label(line, {"UUID", "uuid", "vdie_id", "gpu_uuid"});
  if (is_placeholder_label(out.uuid)) out.uuid = {};
  out.index = first_label(line, {"gpu", "gpu_id", "id", "npuID"});
  out.host = host_label_of(line);
  out.model = first_label(line, {"modelName", "model_name", "card_series", "card_model"});
  return out;
}

bool shows_percent(const GpuMetric& metric, double value) {
  return metric.may_be_percent && value > 1 && value <= 100;
}

bool is_reading(double value) {
  // Each of DCGM's types has a value for "blank", followed by three that give a reason.
  constexpr std::array<double, 3> blanks{2147483632.0, 140737488355328.0, 9223372036854775792.0};
  constexpr double reasons = 3;
  if (value < blanks.front()) return std::isfinite(value);
  const auto is_blank = [&](double blank) { return value >= blank && value <= blank + reasons; };
  return std::isfinite(value) && std::ranges::none_of(blanks, is_blank);
}

std::optional<double> sample_value(const GpuMetric& metric, double reading, bool is_percent) {
  const double value = is_percent ? reading : reading * metric.factor;
  if (!is_possible(metric.quantity, value)) return std::nullopt;
  return kept_value(metric.quantity, value);
}

}  // namespace daymark::usage::internal
