// The steps that read a telemetry table: splitting its lines into cells, recognising the header,
// giving each row a time, and turning rows into samples.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "daymark/base/input/input_summary.h"
#include "daymark/base/units.h"
#include "daymark/usage/telemetry/telemetry_columns_internal.h"
#include "daymark/usage/telemetry/telemetry_values_internal.h"

namespace daymark::usage::internal {

using Cells = std::vector<std::string_view>;

[[nodiscard]] Cells words_of(std::string_view line);

/// Splits a header whose columns are aligned with spaces. "AI Core(%)", "# Entity" and
/// "power.draw [W]" are one cell each.
[[nodiscard]] Cells aligned_header_cells(std::string_view line);

/// Splits a row below such a header. "182 W", "GPU 0", "NPS1, SPX, 0", "0.5/ 48.0 GB", "N/A Mb/s"
/// and "[GPU is lost]" are one cell each.
[[nodiscard]] Cells aligned_row_cells(std::string_view line);

/// Makes one cell of `cells[first]` and the next. Both must be views of the same line.
void join_with_next(Cells& cells, std::size_t first);

/// Recognises a line that is known to hold no sample, such as a rule, a comment or a shell prompt.
[[nodiscard]] std::optional<SkipReason> harmless_line(std::string_view line);

/// Reads the box that `npu-smi info` prints, which has two lines for each chip. Not thread-safe.
class NpuInfoLines {
 public:
  enum class Kind : unsigned char {
    other,    ///< The line is outside the box.
    header,   ///< The line names columns or the tool's version.
    process,  ///< The line belongs to the list of processes.
    first,    ///< The line is the first of a chip.
    second,   ///< The line completes a chip, and cells() holds its values.
    damaged,
  };

  [[nodiscard]] static bool is_header(std::string_view line);

  /// The names of the columns of cells().
  [[nodiscard]] static Cells header_cells();

  [[nodiscard]] Kind take(std::string_view line);

  [[nodiscard]] Cells cells() const { return {npu_, chip_, name_, power_, ai_core_}; }

 private:
  bool is_in_processes_ = false;
  bool has_first_ = false;
  std::string npu_;
  std::string chip_;
  std::string name_;
  std::string power_;
  std::string ai_core_;
};

struct TableLayout {
  enum class Shape : unsigned char {
    none,      ///< The line is not a usable header.
    rows,      ///< Each row has the values of one GPU.
    npu_info,  ///< As `rows`, but in the box of `npu-smi info`.
    columns,   ///< Each column has one series, as in Grafana's export joined by time.
    values,    ///< Each row has one value of one series.
  };

  Shape shape = Shape::none;
  Header header;
  char separator = ',';
  std::vector<std::string> names;  ///< Of all columns.
  std::vector<Legend> legends;     ///< For each column, if the shape is `columns`.
  /// Each line begins with "HOST: ", as from pdsh or clush, and then perhaps with a time in this
  /// many words, as from `ts`.
  bool has_host_prefix = false;
  std::size_t time_words = 0;
  /// The first cell is a time instead of a name, so the line may be a row of values.
  bool begins_with_time = false;

  /// The number of known columns. If no line is a header, the one with the most explains the error.
  [[nodiscard]] std::size_t known_columns() const;

  /// Names the columns that the line lacks.
  [[nodiscard]] std::string missing_columns() const;
};

/// `separator` is NUL unless the file states it. If `may_lack_times` is false, a table needs a time
/// column unless it is from a tool that prints none.
[[nodiscard]] TableLayout read_layout(std::string_view line, char separator, bool may_lack_times);

/// True if a letter follows a point, as in "node1.csv".
[[nodiscard]] bool is_file_name(std::string_view text);

/// Removes "HOST: ", or the "FILE:" of grep, from the start of `text` and returns that name, if
/// any.
[[nodiscard]] std::string_view take_host_prefix(std::string_view& text);

/// Removes `count` words from the start of `text` and returns them.
[[nodiscard]] std::string_view take_words(std::string_view& text, std::size_t count);

/// Gives times to rows that have none. A tool prints all GPUs of a host in each round, in any
/// order, so a round ends where a GPU appears again. Not thread-safe.
class RoundClock {
 public:
  void set_interval(Millis interval) { interval_ = interval; }

  /// Begins a round at a time that the file states between two tables.
  void set_time(Millis time);

  /// `device` is any number that is unique to the GPU, or to the partition of it.
  [[nodiscard]] Millis time_of(std::string_view host, std::uint64_t device);

  /// True if some time was derived from the interval, and not read from the file.
  [[nodiscard]] bool has_used_interval() const { return has_used_interval_; }

 private:
  struct Round {
    std::uint64_t number = 0;
    Millis time;
  };

  Millis interval_ = seconds(1);
  Millis start_;
  Millis latest_;
  std::optional<Millis> offset_;  ///< From stated times to the times that are returned.
  std::uint64_t rounds_ = 0;
  std::unordered_map<std::string, Round> hosts_;
  std::unordered_map<std::uint64_t, std::uint64_t> last_round_;
  bool has_used_interval_ = false;
};

/// The sampling interval in a command line that was saved with its output, such as
/// "$ nvidia-smi dmon -d 5".
[[nodiscard]] std::optional<Millis> interval_in_command(const std::vector<std::string_view>& words);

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
