// What people call the columns of a table of accelerators.
#pragma once

#include <vector>

#include "daymark/base/named_table.h"
#include "daymark/inventory/census/read_list.h"

namespace daymark::census::internal {

/// Columns beside those of the facts, which come first, in their order.
enum SheetColumn : std::size_t {
  sheet_count = fact_count,  ///< how many there are
  sheet_name,                ///< of the host or of the model: the other columns tell
  sheet_words,
  sheet_gpu_model,     ///< where "model" is the machine's
  sheet_first_serial,  ///< of several in one row; `serials_of_row` columns
};

inline constexpr std::size_t serials_of_row = 16;

/// One way to read a table: the columns without which it is another one.
struct SheetForm {
  std::vector<std::size_t> needed;
  /// Whether the serial numbers are said to be those of accelerators: a table may have the
  /// machine's beside them.
  bool has_own_serials = false;
};

/// From the most telling to the least.
[[nodiscard]] const std::vector<SheetForm>& sheet_forms();

/// The columns of a form. Where the options name one, it goes by that name alone. Views of the
/// options and of constants.
[[nodiscard]] std::vector<Column> sheet_columns(const SheetForm& form, const ReadOptions& options);

}  // namespace daymark::census::internal
