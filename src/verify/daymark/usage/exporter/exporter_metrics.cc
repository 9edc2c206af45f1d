#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <initializer_list>

#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/exporter/exporter_metrics_internal.h"

namespace daymark::usage::internal {
namespace {

bool begins_name(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == ':';
}

/// The unparsed rest of a line. Each `take` function consumes what it returns.
class MetricCursor {
 public:
  explicit MetricCursor(std::string_view line) : rest_(line) {}

  [[nodiscard]] bool at_end() const { return rest_.empty(); }

  [[nodiscard]] std::string_view rest() const { return rest_; }

  void skip_space() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t"), rest_.size())); }

  [[nodiscard]] bool take(char c) {
    skip_space();
    if (!rest_.starts_with(c)) return false;
    rest_.remove_prefix(1);
    return true;
  }

  /// Returns an empty string if no name follows.
  [[nodiscard]] std::string_view take_name() {
    skip_space();
    const bool begins = !rest_.empty() && begins_name(rest_.front());
    const auto in_name = [](char c) { return begins_name(c) || (c >= '0' && c <= '9'); };
    const auto end = begins ? std::ranges::find_if_not(rest_, in_name) : rest_.begin();
    return take_first(static_cast<std::size_t>(end - rest_.begin()));
  }

  /// Returns the text between quotes, or nothing if either quote is missing.
  [[nodiscard]] std::optional<std::string_view> take_quoted() {
    if (!take('"')) return std::nullopt;
    std::size_t end = 0;
    while (end < rest_.size() && rest_[end] != '"')
      end += rest_[end] == '\\' ? 2U : 1U;
    if (end >= rest_.size()) return std::nullopt;
    const std::string_view out = take_first(end);
    rest_.remove_prefix(1);
    return out;
  }

  /// The number must be followed by white space or the end of the line.
  [[nodiscard]] std::optional<double> take_number() {
    skip_space();
    return metric_number(take_first(std::min(rest_.find_first_of(" \t"), rest_.size())));
  }

 private:
  [[nodiscard]] std::string_view take_first(std::size_t count) {
    const std::string_view out = rest_.substr(0, count);
    rest_.remove_prefix(count);
    return out;
  }

  std::string_view rest_;
};

/// Parses the labels between the braces. The caller has consumed the opening brace.
bool take_labels(MetricCursor& cursor, std::vector<MetricLabel>& out) {
  while (!cursor.take('}')) {
    const std::string_view name = cursor.take_name();
    if (name.empty() || !cursor.take('=') || out.size() == metric_labels_max) return false;
    const std::optional<std::string_view> value = cursor.take_quoted();
    if (!value) return false;
    out.push_back({name, *value});
    if (cursor.take(',')) continue;
    return cursor.take('}');
  }
  return true;
}

}  // namespace

std::optional<double> metric_number(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  double out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  const bool whole = !text.empty() && end == text.data() + text.size();
  return error == std::errc{} && whole ? std::optional(out) : std::nullopt;
}

std::string_view MetricLine::label(std::string_view wanted) const {
  const auto found = std::ranges::find(labels, wanted, &MetricLabel::name);
  return found == labels.end() ? std::string_view{} : found->value;
}

Result<bool> read_metric_line(std::string_view line, MetricLine& out) {
  MetricCursor cursor(trimmed(line));
  if (cursor.at_end() || cursor.take('#')) return false;
  out.name = cursor.take_name();
  out.labels.clear();
  if (out.name.empty()) return fail(errc::exporter_form);
  if (cursor.take('{') && !take_labels(cursor, out.labels)) return fail(errc::exporter_form);
  if (!read_metric_value(cursor.rest(), out)) return fail(errc::exporter_form);
  return true;
}

bool read_metric_value(std::string_view text, MetricLine& out) {
  MetricCursor cursor(text);
  out.time.reset();
  const std::optional<double> value = cursor.take_number();
  if (!value) return false;
  out.value = *value;
  // In OpenMetrics, an exemplar may follow after a '#'.
  cursor.skip_space();
  if (cursor.at_end() || cursor.take('#')) return true;
  out.time = cursor.take_number();
  cursor.skip_space();
  const bool is_time = out.time && *out.time >= 0 && *out.time < metric_time_end;
  return is_time && (cursor.at_end() || cursor.take('#'));
}

std::string unescaped(std::string_view value) {
  std::string out;
  for (std::size_t at = 0; at < value.size(); ++at) {
    const bool escaped = value[at] == '\\' && at + 1 < value.size();
    const char c = escaped ? value[++at] : value[at];
    out.push_back(escaped && c == 'n' ? '\n' : c);
  }
  return out;
}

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
