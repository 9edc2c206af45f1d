// The rows of a file that usage is compared with, read as a stream and counted in an InputSummary.
#pragma once

#include <istream>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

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

}  // namespace daymark::usage::internal
