#include "daymark/usage/exporter/exporter_page.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include "daymark/base/input/cell_time.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/exporter/exporter_metrics_internal.h"

namespace daymark::usage {

namespace {

/// An exporter serves the GPUs of one host.
constexpr unsigned page_gpus_max = 1024;

/// Collects the GPUs of one page, and gives each a different number.
class PageChips {
 public:
  [[nodiscard]] Result<void> add(const internal::MetricLine& line);

  [[nodiscard]] std::vector<ExporterChip> take() && { return std::move(chips_); }

 private:
  [[nodiscard]] Result<ExporterChip*> find(const internal::MetricGpu& gpu);
  [[nodiscard]] unsigned free_number(std::string_view wanted);

  std::vector<ExporterChip> chips_;
  std::map<std::string, std::size_t> places_;  ///< By UUID, or by host and index.
  std::set<unsigned> numbers_;
};

Result<ExporterChip*> PageChips::find(const internal::MetricGpu& gpu) {
  if (gpu.uuid.empty() && gpu.index.empty()) return fail(errc::exporter_form, field::telemetry_gpu);
  std::string key(gpu.uuid);
  if (key.empty()) key.append(gpu.host).append("/").append(gpu.index);
  if (const auto known = places_.find(key); known != places_.end()) return &chips_[known->second];
  if (chips_.size() == page_gpus_max) return fail(errc::telemetry_size, field::telemetry_gpu);
  places_.emplace(std::move(key), chips_.size());
  ExporterChip& chip = chips_.emplace_back();
  chip.uuid = internal::unescaped(gpu.uuid);
  chip.model = internal::unescaped(gpu.model);
  chip.host = internal::unescaped(gpu.host);
  chip.sample.gpu = free_number(gpu.index);
  return &chip;
}

unsigned PageChips::free_number(std::string_view wanted) {
  unsigned out = 0;
  const auto [end, error] = std::from_chars(wanted.data(), wanted.data() + wanted.size(), out);
  const bool fits = error == std::errc{} && end == wanted.data() + wanted.size();
  if (!fits || out >= page_gpus_max) out = 0;
  while (numbers_.contains(out))
    out = (out + 1) % page_gpus_max;
  numbers_.insert(out);
  return out;
}

Result<void> PageChips::add(const internal::MetricLine& line) {
  const internal::GpuMetric* const metric = internal::find_gpu_metric(line);
  if (metric == nullptr || metric->is_fallback || internal::measures_partition(line, *metric))
    return ok();
  DAYMARK_TRY(ExporterChip* const chip, find(internal::gpu_of(line)));
  if (chip->pci.empty()) chip->pci = internal::unescaped(line.label("pci_bus_id"));
  std::optional<double>& value = internal::value_in(chip->sample, metric->quantity);
  if (!value && internal::is_reading(line.value)) {
    const bool is_percent = internal::shows_percent(*metric, line.value);
    value = internal::sample_value(*metric, line.value, is_percent);
  }
  if (line.time) chip->time = unix_time_of(*line.time);
  return ok();
}

}  // namespace

Result<std::vector<ExporterChip>> parse_exporter_page(std::string_view page) {
  if (page.size() > exporter_page_max) return fail(errc::telemetry_size);
  PageChips chips;
  internal::MetricLine line;
  for (std::size_t begin = 0; begin < page.size();) {
    const std::size_t end = std::min(page.find('\n', begin), page.size());
    Result<bool> read = internal::read_metric_line(page.substr(begin, end - begin), line);
    Result<void> taken = read && *read ? chips.add(line) : ok();
    if (!read) taken = fail(read.error());
    if (!taken)
      return fail(taken.error().code, taken.error().field, static_cast<std::uint32_t>(begin));
    begin = end + 1;
  }
  return std::move(chips).take();
}

}  // namespace daymark::usage
