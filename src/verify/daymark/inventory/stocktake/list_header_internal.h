// Tells by their names what the columns of a list hold.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::stocktake::internal {

/// The words of a column's name: "GPU1_SerialNo." has gpu, 1, serial and no.
struct ColumnName {
  explicit ColumnName(std::string_view written);

  /// Small ASCII letters; all else stays as it is.
  std::string text;
  std::vector<std::string> words;

  /// The words in a row: equal for two spellings of one name.
  [[nodiscard]] std::string joined() const;
  /// The same without numbers: equal for "GPU 1 serial" and "GPU 2 serial".
  [[nodiscard]] std::string family() const;
  /// Whole words; parts of a text in scripts that have no spaces.
  [[nodiscard]] bool has(std::string_view word) const;
};

/// Whether a name is one that serials go by.
[[nodiscard]] bool is_serial_name(const ColumnName& name);

struct ListColumns {
  std::vector<std::size_t> serials;  ///< ascending
  std::optional<std::size_t> model;
  std::optional<std::size_t> hall;
  /// How many accelerators a server has. With it, `serials` is the one column of servers' serials.
  std::optional<std::size_t> count;
};

/// Of a header. No serials where no column is known to hold them, or where several could.
[[nodiscard]] ListColumns find_columns(const std::vector<std::string>& header,
                                       const std::vector<std::string>& asked);

}  // namespace daymark::stocktake::internal
