// Compares the power that a machine drew, as its management controller reports it, with that of its
// GPUs.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/input/cell_time.h"
#include "daymark/usage/reconcile/reconcile.h"

namespace daymark::usage {

struct PowerSample {
  UnixMillis time;
  double watts = 0;
};

struct PowerLogOptions {
  /// The time of second 0, for a log that counts from its start.
  std::optional<UnixMillis> began = {};
  std::string encoding = {};  ///< Empty to detect it.
  /// The names or numbers (from 1) of the columns whose sum is the power. Empty to detect them.
  std::vector<std::string> columns = {};
  /// The watts in the unit of those columns. It overrides the header, but not a unit in a cell.
  std::optional<double> unit_watts = {};
  ZoneOffset time_zone = {};  ///< The zone of times that state no offset. The default is UTC.
};

struct PowerLog {
  std::vector<PowerSample> samples;
  InputSummary input;
};

/// Reads a table of times and power from a file of at most 1 GiB, or from standard input ("-").
/// Without a header, the first column is the time. Damaged rows are
/// skipped and listed in PowerLog::input. Errors: errc::file_not_opened, errc::file_too_large,
/// those of DecodingStream, errc::power_header, errc::power_column, errc::power_unit,
/// errc::power_energy, errc::power_series, errc::power_empty, and errc::power_value if every row is
/// damaged, `began` is needed, or the times are a spreadsheet's day numbers.
[[nodiscard]] Outcome<PowerLog> load_power_log(const std::string& path,
                                               const PowerLogOptions& options);

/// Like load_power_log(), for text in memory. The offset of an error is the line number.
[[nodiscard]] Result<PowerLog> parse_power_text(const std::string& text,
                                                const PowerLogOptions& options);

/// These two return only the samples, so they fail with errc::power_value if a row is damaged.
[[nodiscard]] Outcome<std::vector<PowerSample>> read_power_log(const std::string& path,
                                                               std::optional<UnixMillis> began);
[[nodiscard]] Result<std::vector<PowerSample>> parse_power_log(const std::string& text,
                                                               std::optional<UnixMillis> began);

/// Compares the mean over all minutes that both the log and the records cover, and reports each
/// mismatch that lasts ten minutes or more. Errors: errc::power_apart if they have no minute in
/// common.
[[nodiscard]] Result<Comparisons> compare_power(std::span<const ChipRecords> chips,
                                                std::span<const PowerSample> samples);

/// Like compare_power(), and notes in PowerLog::input how much of the time that was recorded in
/// `month` the log covers. An empty month means all months. The note is a warning if the log has
/// gaps in more than half of its own period, or in more than a tenth if rows lack a reading.
[[nodiscard]] Result<Comparisons> compare_power_log(std::span<const ChipRecords> chips,
                                                    PowerLog& log, const std::string& month);

}  // namespace daymark::usage
