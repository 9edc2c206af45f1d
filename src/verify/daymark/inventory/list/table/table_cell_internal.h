// Reads the serial numbers in one cell of an inventory table.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::census::internal {

struct SerialCell {
  /// As written, but without quoting, labels, number formats and remarks.
  std::vector<std::string> serials;
  /// True if the cell, or a part of it between separators, is neither a serial nor a placeholder.
  bool has_other_text = false;
};

/// A placeholder such as "n/a" has no serials. Errors: errc::census_rounded for a value such as
/// 1.65E+12, errc::census_range, and errc::census_serial for a serial that is too long or has
/// control characters.
[[nodiscard]] Result<SerialCell> read_serial_cell(std::string_view cell);

/// True if a serial is too long to be a count, a row number, a model or a usual host name.
[[nodiscard]] bool is_long_serial(std::string_view serial);

/// True if the cell has long serials and nothing else, or serials that were rounded or abbreviated.
[[nodiscard]] bool has_long_serials(std::string_view cell);

/// True for a word in capitals. A few serials have no digit, which read_serial_cell() requires.
[[nodiscard]] bool is_letters_only_serial(std::string_view cell);

/// True for an empty cell and for texts such as "n/a", "-" and "TBD".
[[nodiscard]] bool is_placeholder_cell(std::string_view cell);

[[nodiscard]] bool has_ascii_digit(std::string_view text);
[[nodiscard]] bool is_ascii_number(std::string_view text);

}  // namespace daymark::census::internal
