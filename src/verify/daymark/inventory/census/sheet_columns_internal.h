// The column names that are recognised in a table of GPUs.
#pragma once

#include <vector>

#include "daymark/base/named_table.h"
#include "daymark/inventory/census/read_list.h"

namespace daymark::census::internal {

/// Additional columns. Their numbers follow those of the facts.
enum SheetColumn : std::size_t {
  sheet_count = fact_count,  ///< The number of GPUs.
  sheet_name,                ///< The host or the model, depending on the other columns.
  sheet_words,
  sheet_gpu_model,     ///< Used if "model" is the server's model.
  sheet_first_serial,  ///< The first of `serials_of_row` numbered serial columns.
};

inline constexpr std::size_t serials_of_row = 16;

/// One table layout, identified by the columns that it requires.
struct SheetForm {
  std::vector<std::size_t> needed;
  /// True if the column name says that the serials belong to GPUs. Such a table may also have the
  /// server's serial.
  bool has_own_serials = false;
};

/// The most specific layout comes first.
[[nodiscard]] const std::vector<SheetForm>& sheet_forms();

/// Returns the columns of a layout. A column that the options name is recognised only by that name.
/// The result points into the options.
[[nodiscard]] std::vector<Column> sheet_columns(const SheetForm& form, const ReadOptions& options);

}  // namespace daymark::census::internal
