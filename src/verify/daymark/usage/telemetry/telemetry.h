// Reads recordings of GPU telemetry: tables from nvidia-smi, dcgmi, amd-smi, rocm-smi, npu-smi,
// Grafana or Daymark itself, and metrics from Prometheus. docs/reference/telemetry-files.md lists
// the formats.
//
// Daymark's own columns are t_s (seconds from the start), gpu, power_w, gpu_util_pct, tensor_active
// (0 to 1), energy_j (a counter), sm_clock_mhz and a few that are not used here. A table with t_s
// may have no other columns, because a misspelt name would silently weaken the account.
//
// A cell may have a unit. An empty cell, "[N/A]" or an impossible value means that the recorder had
// no value; it does not mean zero.
#pragma once

#include <cstdint>
#include <istream>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/input/cell_time.h"
#include "daymark/base/input/input_summary.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"

namespace daymark::usage {

/// The most lines in one file, and the largest number of a GPU.
inline constexpr std::uint64_t telemetry_lines_max = 20'000'000;
inline constexpr unsigned telemetry_gpu_max = 131'071;
/// Latest time: a leap year from the start.
inline constexpr Millis telemetry_span_max = days(366);

/// One chip at one time. Fractions run from 0 to 1.
struct Sample {
  unsigned gpu = 0;
  /// Time since the start of the recording, rounded to milliseconds.
  Millis at;
  std::optional<double> watts;
  /// Share of time in which any program ran: says nothing about how hard.
  std::optional<double> busy;
  /// Share of time in which the tensor pipes worked.
  std::optional<double> tensor_active;
  /// The chip's own counter; starts anew when the driver is loaded.
  std::optional<double> energy_joules;
  /// Of the multiprocessors.
  std::optional<double> clock_mhz = {};  // NOLINT(readability-redundant-member-init)
  /// Share of time in which memory was read or written.
  std::optional<double> memory_busy = {};  // NOLINT(readability-redundant-member-init)
};

/// What a recording lacked.
struct TelemetryNotes {
  std::uint64_t missing = 0;     ///< cells in which the recorder had no value
  std::uint64_t impossible = 0;  ///< cells whose value can't be true
  bool assumed_seconds = false;  ///< the recorder gave no times: a second between its rounds
};

struct TelemetryOptions {
  /// The name of the text encoding. If it is empty, the encoding is detected.
  std::string encoding = {};  // NOLINT(readability-redundant-member-init)
  /// The time between two samples of a GPU, for recordings without times. The default is a second.
  std::optional<Millis> sample_interval = {};  // NOLINT(readability-redundant-member-init)
  /// The zone of times that state no offset. Without it, a step back by an hour is taken for the
  /// end of daylight saving time.
  ZoneOffset time_zone = {};  // NOLINT(readability-redundant-member-init)
  /// If this is false, times that repeat or overlap are refused unless the GPUs have UUIDs.
  bool is_one_host = false;
};

/// Returns the samples of each GPU in chronological order, whatever their order in the file. Time 0
/// is the earliest sample, unless the file counts from a start of its own. A GPU is identified by
/// its UUID, or else by its host and index, and the dies of a card are one GPU. Its number is its
/// index if no other GPU has the same.
///
/// Damaged lines are skipped and listed in summary(). Not thread-safe.
class TelemetryReader {
 public:
  /// Reads the whole input, and keeps the samples of a long recording in a temporary file.
  /// The failure has no subject. Its detail names the line, the missing column or the limit.
  [[nodiscard]] static Outcome<TelemetryReader> open(std::istream& input,
                                                     const TelemetryOptions& options);

  /// For input that is still being written, such as a pipe. A table is neither decoded nor sorted:
  /// next() returns its rows as they arrive, and `input` must outlive the reader. Errors:
  /// errc::telemetry_header, with the offset of an unknown column's name, and
  /// errc::exporter_answer. next() returns any other error.
  [[nodiscard]] static Result<TelemetryReader> open(std::istream& input);

  TelemetryReader(TelemetryReader&&) noexcept;
  TelemetryReader& operator=(TelemetryReader&&) noexcept;
  TelemetryReader(const TelemetryReader&) = delete;
  TelemetryReader& operator=(const TelemetryReader&) = delete;
  ~TelemetryReader();

  /// Returns the next sample, or none at the end.
  [[nodiscard]] Result<std::optional<Sample>> next();

  /// The line of the last sample or error, counted from 1.
  [[nodiscard]] std::uint64_t line() const;

  /// The driver's name for the model of this GPU. It is empty if the recording has none.
  [[nodiscard]] std::string model(unsigned gpu) const;

  /// A name that is safe to print, such as "GPU 3" or "node2 GPU 3".
  [[nodiscard]] std::string name(unsigned gpu) const;

  /// What became of every row.
  [[nodiscard]] const InputSummary& summary() const;

  /// Whether the recording has a column or metric for these.
  [[nodiscard]] bool has_tensor_activity() const;
  [[nodiscard]] bool has_energy_counter() const;

  [[nodiscard]] const TelemetryNotes& notes() const;

 private:
  struct State;
  explicit TelemetryReader(std::unique_ptr<State> state);

  std::unique_ptr<State> state_;
};

}  // namespace daymark::usage
