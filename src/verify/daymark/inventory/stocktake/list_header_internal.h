// Identifies the columns of an inventory list by their names.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::stocktake::internal {

/// A column name split into words. "GPU1_SerialNo." becomes gpu, 1, serial and no.
struct ColumnName {
  explicit ColumnName(std::string_view written);

  /// The name with its ASCII letters in lower case.
  std::string text;
  std::vector<std::string> words;

  /// Concatenates the words, so that two spellings of a name compare equal.
  [[nodiscard]] std::string joined() const;
  /// Like joined, but without numbers, so that "GPU 1 serial" equals "GPU 2 serial".
  [[nodiscard]] std::string family() const;
  /// Matches whole words, or substrings in scripts that have no spaces.
  [[nodiscard]] bool has(std::string_view word) const;
};

/// True if this is a usual name for a column of serials.
[[nodiscard]] bool is_serial_name(const ColumnName& name);

struct ListColumns {
  std::vector<std::size_t> serials;  ///< In ascending order.
  std::optional<std::size_t> model;
  std::optional<std::size_t> hall;
  /// The column with the number of GPUs per server. If it is set, `serials` has only the column
  /// with the servers' serials.
  std::optional<std::size_t> count;
};

/// The result has no `serials` if no column is recognised as serials, or if the choice is
/// ambiguous.
[[nodiscard]] ListColumns find_columns(const std::vector<std::string>& header,
                                       const std::vector<std::string>& asked);

}  // namespace daymark::stocktake::internal
