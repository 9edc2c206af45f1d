// What the readers of Prometheus text and Prometheus JSON share. Both formats may give one series
// after another, so all values are collected before they are joined into samples.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/usage/exporter/exporter_metrics_internal.h"
#include "daymark/usage/telemetry/telemetry_source_internal.h"
#include "daymark/usage/telemetry/time_series_internal.h"

namespace daymark::usage::internal {

/// The most values of GPU metrics in one recording. The message of errc::prometheus_values states
/// this number.
inline constexpr std::uint64_t prometheus_values_max = 100'000'000;

/// What becomes of the values of one series.
struct SeriesUse {
  enum class Kind : std::uint8_t { used, other_metric, partition, no_name, no_gpu };

  Kind kind = Kind::other_metric;
  PackedSeries* points = nullptr;  ///< Set if the series is used.
};

/// The first call of next() reads the whole input. Samples are returned one GPU after another.
class PrometheusSource : public SampleSource {
 public:
  [[nodiscard]] Result<std::optional<Sample>> next() final;

  [[nodiscard]] std::uint64_t line() const final { return line_; }

  [[nodiscard]] bool has(Quantity quantity) const final { return has_.at(quantity); }

 protected:
  /// Passes every row to add_value() or skip_row().
  [[nodiscard]] virtual Result<void> read_input() = 0;

  /// Errors: errc::telemetry_gpus.
  [[nodiscard]] Result<SeriesUse> find_series(const MetricLine& labels);

  /// Accounts for one row. `text` is shown if it is skipped. Errors: errc::prometheus_values.
  [[nodiscard]] Result<void> add_value(const SeriesUse& series, const SeriesPoint& point,
                                       std::string_view text);

  void skip_row(SkipReason reason, std::string_view text);

  /// Records the error to report if no row at all can be used. The first call counts.
  void suspect(Errc code, std::string_view detail);

  std::uint64_t line_ = 0;

 private:
  struct GpuSeries {
    std::map<const GpuMetric*, PackedSeries> by_metric;  ///< The preferred metrics come first.
    bool has_uuid = false;
  };

  struct OpenSeries {
    Quantity quantity = Quantity::power;
    SortedSeries points;
  };

  [[nodiscard]] Result<void> load();
  [[nodiscard]] Result<unsigned> identify(const MetricGpu& gpu, std::string_view cluster);
  void note_skipped_series(SeriesUse::Kind kind, std::string_view text);
  [[nodiscard]] SortedSeries convert(const GpuMetric& metric, const PackedSeries& packed);
  void open_next_gpu();
  [[nodiscard]] std::optional<Sample> join_next_sample();
  void note_repeats();

  std::deque<GpuSeries> series_;  ///< By the GPU's handle.
  std::vector<OpenSeries> open_;  ///< The series of the GPU whose samples are being returned.
  unsigned opened_gpus_ = 0;
  std::array<bool, quantity_count> has_{};
  std::array<bool, 5> is_noted_{};  ///< By SeriesUse::Kind.
  std::optional<Errc> suspected_;
  std::string suspected_detail_;
  std::uint64_t repeats_ = 0;
  std::optional<unsigned> ambiguous_gpu_;
  bool is_loaded_ = false;
};

}  // namespace daymark::usage::internal
