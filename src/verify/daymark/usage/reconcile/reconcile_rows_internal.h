// Reads the files that usage is compared with. It streams their rows, counts them in an
// InputSummary, and finds the time and power columns of a power log.
#pragma once

#include <istream>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/input/encoding.h"
#include "daymark/base/input/input_summary.h"
#include "daymark/base/input/table_reader.h"

namespace daymark::usage::internal {

/// Opens a file, or standard input for "-". Errors: errc::file_not_opened, and errc::file_too_large
/// above 1 GiB.
[[nodiscard]] Outcome<std::unique_ptr<std::istream>> open_compared_file(const std::string& path);

/// Not thread-safe. The failures have no subject, and the offset of their error is the line number.
class ComparedRows {
 public:
  /// The most rows that may precede the header.
  static constexpr std::uint64_t title_rows_max = 20;

  /// Both arguments must outlive the object.
  ComparedRows(DecodingStream& input, InputSummary& summary)
      : input_(input), table_(input), summary_(summary) {}

  /// Goes to the next row that can be split into cells, and returns false at the end. The caller
  /// must use or skip that row. Errors: errc::file_not_read, errc::file_too_large, and the first
  /// damage if the file has no other data rows.
  [[nodiscard]] Outcome<bool> next();

  [[nodiscard]] const std::vector<std::string_view>& cells() const { return cells_; }

  [[nodiscard]] std::string_view text() const { return table_.text(); }

  [[nodiscard]] std::uint64_t line() const { return table_.line(); }

  [[nodiscard]] bool has_line_end() const { return table_.has_line_end(); }

  [[nodiscard]] char separator() const { return table_.separator(); }

  /// Lets the next row determine the separator, as is needed after a title.
  void forget_separator() { table_.forget_separator(); }

  void skip(SkipReason reason) { summary_.skip(reason, {line()}, text()); }

  /// Skips the row as damaged. `what` continues a message that starts with the line number.
  void skip_damaged(Errc code, std::string_view what);

  /// True for a comment, a shell prompt, a Markdown fence or a rule of dashes.
  [[nodiscard]] bool is_decoration() const;

  /// True if the first cell that is not empty says "Total" or the like.
  [[nodiscard]] bool is_total() const;

  [[nodiscard]] std::unexpected<Failure> failure(Errc code, std::string_view what = {}) const;

 private:
  [[nodiscard]] Outcome<bool> finish();

  DecodingStream& input_;
  TableReader table_;
  InputSummary& summary_;
  std::vector<std::string_view> cells_;
  std::optional<Failure> first_damage_;
};

struct PowerColumn {
  std::size_t index = 0;
  double unit_watts = 1;
};

struct PowerColumns {
  std::size_t time = 0;
  std::optional<std::size_t> date;  ///< Set if the date has a column of its own.
  double unit_seconds = 1;          ///< The unit of a time that counts from the start.
  std::vector<PowerColumn> power;   ///< Their sum is the machine's power.
  std::vector<std::size_t> series;  ///< Columns that name a host or a sensor.
};

/// Returns nothing if `names` is not a header. `chosen` has the names or numbers (from 1) of the
/// power columns, or is empty. With `is_time_first`, the first column is the time whatever its
/// name is. Errors: errc::power_column and errc::power_energy, with the names in the detail.
[[nodiscard]] Outcome<std::optional<PowerColumns>> power_columns_in_header(
    std::span<const std::string_view> names, std::span<const std::string> chosen,
    bool is_time_first = false);

/// The columns of a log without a header, whose first row is `cells`. Errors: errc::power_column.
[[nodiscard]] Outcome<PowerColumns> power_columns_without_header(
    std::span<const std::string_view> cells, std::span<const std::string> chosen);

}  // namespace daymark::usage::internal
