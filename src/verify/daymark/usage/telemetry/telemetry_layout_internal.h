// Decides whether a line is the header of a telemetry table, and how its rows are arranged.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/usage/telemetry/telemetry_columns_internal.h"
#include "daymark/usage/telemetry/telemetry_text_internal.h"
#include "daymark/usage/telemetry/telemetry_values_internal.h"

namespace daymark::usage::internal {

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

  /// How many columns are known. The best line that is not a header explains the error.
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

}  // namespace daymark::usage::internal
