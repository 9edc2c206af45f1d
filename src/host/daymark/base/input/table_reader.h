// Reads text tables as people save them. The separator can be a comma, a semicolon, a tab, a bar or
// runs of spaces, and the first line can state it, as in "sep=;". Quoted cells can contain line
// breaks. Lines end in LF, CR LF or CR. The encoding is UTF-8, or UTF-16 with a byte order mark.
//
//   TableReader table(input);
//   std::vector<std::string_view> cells;
//   while (true) { DAYMARK_TRY(const bool more, table.next(cells)); … }
#pragma once

#include <bit>
#include <cstdint>
#include <istream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark {

/// The longest row in bytes, including the further lines of its quoted cells.
inline constexpr std::size_t table_line_max = std::size_t{64} << 10U;

/// Why a line could not be split into cells.
enum class RowDamage : unsigned char { none, too_long, open_quote, null_byte };

/// Holds one row at a time. Not thread-safe.
class TableReader {
 public:
  /// `input` must outlive the reader.
  explicit TableReader(std::istream& input);

  /// Reads the next row that is not blank, and returns false at the end. The cells are valid until
  /// the next call. Errors: errc::csv_malformed for a row that is too long or has a quoted cell
  /// that does not end, errc::file_not_read.
  [[nodiscard]] Result<bool> next(std::vector<std::string_view>& cells);

  /// Like next(), but returns a damaged line as a row without cells, so that the caller can report
  /// it and continue; see damage(). An unclosed quote costs only its own line.
  /// Errors: errc::file_not_read.
  [[nodiscard]] Result<bool> next_or_damaged(std::vector<std::string_view>& cells);

  [[nodiscard]] RowDamage damage() const { return damage_; }

  /// The last row as it is in the file, or the start of it if it is too long. It is not sanitised,
  /// and it is valid until the next row is read.
  [[nodiscard]] std::string_view text() const { return row_.text; }

  /// False if the input ended within the last row, which may therefore be truncated.
  [[nodiscard]] bool has_line_end() const { return row_.has_end; }

  /// The separator, as detected in the first row: ',', ';', '\t', '|', or ' ' for runs of spaces.
  [[nodiscard]] char separator() const { return separator_; }

  /// Uses this separator instead of detecting one.
  void set_separator(char separator) { separator_ = separator; }

  /// Detects the separator again in the next row. A title can have commas above a table that uses
  /// semicolons.
  void forget_separator() { separator_ = '\0'; }

  /// True if next() failed because a quoted cell does not end, and not because a line is too long.
  [[nodiscard]] bool is_quote_open() const { return damage_ == RowDamage::open_quote; }

  /// The line on which the last row begins, counted from 1, and the offset of its first byte.
  [[nodiscard]] std::uint64_t line() const { return line_; }

  [[nodiscard]] std::uint64_t offset() const { return row_.offset; }

 private:
  struct Line {
    std::string text;
    std::uint64_t offset = 0;
    bool has_end = true;
    bool is_too_long = false;
  };

  void find_encoding();
  [[nodiscard]] bool read_unit(std::string& bytes);
  [[nodiscard]] bool is_unit(std::string_view unit, char c) const;
  [[nodiscard]] bool line_feed_follows();
  [[nodiscard]] bool read_by_units(Line& line);
  [[nodiscard]] bool read_by_getline(Line& line);
  [[nodiscard]] bool read_line(Line& line);
  [[nodiscard]] bool join_quoted_lines();
  [[nodiscard]] bool read_row();
  [[nodiscard]] bool split(std::vector<std::string_view>& cells);
  [[nodiscard]] Result<bool> read_cells(std::vector<std::string_view>& cells);

  std::istream& input_;
  std::string buffer_;
  std::string carried_;  ///< Bytes of the next line that have been taken from the input.
  Line row_;
  std::vector<Line> unread_;  ///< The lines after an unclosed quote, in reverse order.
  std::optional<std::endian> utf16_order_;  ///< Empty for UTF-8.
  char separator_ = '\0';
  char line_end_ = '\0';  ///< NUL until the first line has been read.
  bool skips_damage_ = false;
  RowDamage damage_ = RowDamage::none;
  std::uint64_t lines_read_ = 0;
  std::uint64_t line_ = 0;
  std::uint64_t next_offset_ = 0;
};

/// Returns `text` without the white space around it.
[[nodiscard]] std::string_view trimmed(std::string_view text);

}  // namespace daymark
