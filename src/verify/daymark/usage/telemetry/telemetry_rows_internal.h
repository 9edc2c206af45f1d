// Turns the cells of a telemetry table into samples.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "daymark/usage/telemetry/telemetry_layout_internal.h"
#include "daymark/usage/telemetry/telemetry_times_internal.h"

namespace daymark::usage::internal {

struct TableRow {
  Cells cells;
  std::string_view host;  ///< From the start of the line, or the name of the row's file.
  std::string_view time;  ///< Likewise.
  bool has_line_end = true;
  std::uint64_t line = 0;
};

/// Why a row gives no sample.
struct RowFault {
  Error error;
  std::string detail = {};
  SkipReason reason = SkipReason::damaged;
  bool is_fatal = false;
};

using RowResult = std::expected<void, RowFault>;

/// A row either gives all its samples or changes no count. Not thread-safe.
class RowParser {
 public:
  /// The arguments must outlive the parser.
  RowParser(GpuRegistry& gpus, InputSummary& summary, TelemetryNotes& notes, ZoneOffset zone)
      : gpus_(gpus), summary_(summary), notes_(notes), dates_(std::move(zone)) {}

  /// A file may consist of several tables with different columns.
  void set_layout(TableLayout layout);

  [[nodiscard]] const TableLayout& layout() const { return layout_; }

  /// Takes the line of units below a header. Returns false if the cells are something else.
  [[nodiscard]] bool take_units(const Cells& cells);

  /// Takes a line that is only a time, as from `date`. Returns false if it is something else.
  [[nodiscard]] bool take_time_line(std::string_view line);

  /// Replaces `out` with the samples of the row.
  [[nodiscard]] RowResult read(const TableRow& row, std::vector<Sample>& out);

  /// Makes a row unreadable if its time is more than 366 days from the first.
  void limit_span() { limits_span_ = true; }

  [[nodiscard]] RoundClock& rounds() { return rounds_; }

  [[nodiscard]] bool has(Quantity quantity) const { return has_.at(quantity); }

  [[nodiscard]] bool has_whole_samples() const { return has_whole_samples_; }

  [[nodiscard]] bool has_local_times() const { return dates_.gaps().zone; }

  [[nodiscard]] bool counts_from_start() const { return counts_from_start_; }

  /// The names of columns that may hold measurements but were not used.
  [[nodiscard]] std::vector<std::string> unused_columns() const;

 private:
  /// The last cells of earlier rows, by which a truncated one is recognised.
  struct LastCells {
    std::vector<std::string> by_gpu;
    std::size_t shortest = std::string::npos;
    std::size_t longest = 0;
  };

  [[nodiscard]] std::string_view cell(const TableRow& row, ColumnRole role) const;
  [[nodiscard]] std::string_view host_of(const TableRow& row) const;
  [[nodiscard]] std::expected<Millis, RowFault> time_of(const TableRow& row);
  [[nodiscard]] std::optional<Millis> read_time_cell(std::string_view text);
  [[nodiscard]] std::expected<GpuLabels, RowFault> labels_of(const TableRow& row) const;
  [[nodiscard]] RowResult measure(const TableRow& row, const ColumnUse& column, Sample& out);
  void measure_fallbacks(const TableRow& row, Sample& out);
  [[nodiscard]] RowResult measure_series(const TableRow& row, std::size_t at, Legend& legend,
                                         Sample& out);
  [[nodiscard]] RowResult identify(const GpuLabels& labels, Sample& out);
  [[nodiscard]] RowResult read_gpu_row(const TableRow& row, std::vector<Sample>& out);
  [[nodiscard]] RowResult read_columns(const TableRow& row, std::vector<Sample>& out);
  [[nodiscard]] RowResult read_value_row(const TableRow& row, std::vector<Sample>& out);
  [[nodiscard]] RowResult check_last_cell(const TableRow& row, unsigned gpu);

  GpuRegistry& gpus_;
  InputSummary& summary_;
  TelemetryNotes& notes_;
  TelemetryNotes row_notes_;
  TableLayout layout_;
  NumberParser numbers_;
  TimeParser dates_;
  RoundClock rounds_;
  std::optional<Millis> first_time_;
  std::unordered_map<std::string, Legend> series_;
  std::vector<std::optional<unsigned>> column_gpus_;
  LastCells last_cells_;
  std::array<bool, quantity_count> has_{};
  bool has_whole_samples_ = true;
  bool counts_from_start_ = false;
  bool limits_span_ = false;
};

}  // namespace daymark::usage::internal
