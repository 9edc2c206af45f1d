// The interface between TelemetryReader and the parsers of the telemetry formats.
#pragma once

#include <cstdint>
#include <istream>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/input/input_summary.h"
#include "daymark/usage/telemetry/telemetry.h"
#include "daymark/usage/telemetry/telemetry_columns_internal.h"
#include "daymark/usage/telemetry/telemetry_gpus_internal.h"

namespace daymark::usage::internal {

/// A time that was cut off, or written before the clock was set, is still a valid time. It can be
/// in any row, so it is recognised only at the end, by its distance from the median.
/// Not thread-safe.
class StrayTimes {
 public:
  /// Takes a row that the summary counts as used.
  void add(std::int64_t millis, std::uint64_t line, std::string_view text);

  /// Counts the rows that are more than 366 days from the median as damaged, unless they are half
  /// of all rows. Returns true if it did.
  [[nodiscard]] bool skip_strays(InputSummary& summary);

  /// Requires that skip_strays() returned true.
  [[nodiscard]] bool is_stray(std::int64_t millis) const;

 private:
  struct Day {
    std::uint64_t rows = 0;
    std::vector<SkippedRow> examples;
  };

  [[nodiscard]] bool is_stray_day(std::int64_t day) const;

  std::map<std::int64_t, Day> days_;
  std::uint64_t rows_ = 0;
  std::int64_t median_day_ = 0;
};

/// Parses one format. A source returns samples in any order. `Sample::gpu` is a handle from
/// `gpus_`, and `Sample::at` is the time as the file states it, usually since 1970. TelemetryReader
/// then sorts the samples, numbers the GPUs and subtracts the start.
class SampleSource {
 public:
  SampleSource() = default;
  virtual ~SampleSource() = default;
  SampleSource(const SampleSource&) = delete;
  SampleSource& operator=(const SampleSource&) = delete;
  SampleSource(SampleSource&&) = delete;
  SampleSource& operator=(SampleSource&&) = delete;

  [[nodiscard]] virtual Result<std::optional<Sample>> next() = 0;
  [[nodiscard]] virtual std::uint64_t line() const = 0;
  [[nodiscard]] virtual bool has(Quantity quantity) const = 0;

  /// True if each sample is one used row with all values of its GPU at that time. Otherwise the
  /// reader joins the samples that have the same GPU and time, and keeps the larger of two values.
  [[nodiscard]] virtual bool has_whole_samples() const { return false; }

  /// True if the times have no time zone, so that daylight saving time can make them jump.
  [[nodiscard]] virtual bool has_local_times() const { return false; }

  /// True if small times count from the start of the recording, so that they are kept as they are.
  [[nodiscard]] virtual bool counts_from_start() const { return false; }

  [[nodiscard]] const TelemetryNotes& notes() const { return notes_; }

  [[nodiscard]] InputSummary& summary() { return summary_; }

  [[nodiscard]] const GpuRegistry& gpus() const { return gpus_; }

  [[nodiscard]] GpuRegistry& gpus() { return gpus_; }

  /// True if a header is between the two lines, as where two files were joined.
  [[nodiscard]] virtual bool has_header_between(std::uint64_t /*first*/,
                                                std::uint64_t /*last*/) const {
    return false;
  }

  [[nodiscard]] StrayTimes& times() { return times_; }

  /// Explains the error that next() returned. If it is empty, the reader names line().
  [[nodiscard]] const std::string& error_detail() const { return error_detail_; }

 protected:
  TelemetryNotes notes_;
  InputSummary summary_;
  GpuRegistry gpus_;
  StrayTimes times_;  ///< Takes every used row that has a sample.
  std::string error_detail_;
};

/// Opens a table in any of the text formats. If it `is_live`, its samples are used before the end
/// is known, so a row is skipped if its time is more than 366 days from the first.
[[nodiscard]] Outcome<std::unique_ptr<SampleSource>> open_table(std::istream& input,
                                                                const TelemetryOptions& options,
                                                                bool is_live = false);

/// Opens Prometheus' text format, with a timestamp after each value.
[[nodiscard]] std::unique_ptr<SampleSource> open_metrics(std::istream& input);

/// True if the text begins like Prometheus' text format, with "# HELP" or name{label="…"}.
[[nodiscard]] bool begins_as_metrics(std::string_view text);

/// Opens the JSON that Prometheus returns for /api/v1/query_range, and reads all of it. Errors:
/// errc::exporter_answer, errc::telemetry_size, errc::file_not_read.
[[nodiscard]] Result<std::unique_ptr<SampleSource>> open_query(std::istream& input);

/// True if one of the first lines begins a JSON object or an array of objects.
[[nodiscard]] bool begins_as_query(std::string_view text);

}  // namespace daymark::usage::internal
