// Counts the GPUs in an inventory table. The table has either one row per GPU, or one row with a
// count per machine or model. In a table of dates and totals, the last row is used. Workbooks and
// the formats and encodings of base/named_table.h are supported.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::impact {

struct ChipKind {
  std::string name;  ///< The model as the table names it, or empty.
  double chips = 0;
};

struct FleetFile {
  double chips = 0;             ///< From 1 to 100 million.
  double rows = 0;              ///< Rows that have GPUs.
  std::vector<ChipKind> kinds;  ///< One entry per model, the most frequent first.
};

/// Errors: errc::impact_fleet if no column is recognised or no row has a GPU,
/// errc::number_malformed with the line and cell, and errc::csv_malformed.
[[nodiscard]] Outcome<FleetFile> parse_fleet(std::string_view text, const std::string& subject);

/// Like parse_fleet(), but reads a file, or standard input for "-". Errors: also those of
/// workbook::read_table().
[[nodiscard]] Outcome<FleetFile> read_fleet(const std::string& path);

/// Describes the number of GPUs and rows, and the most frequent models.
[[nodiscard]] std::string to_words(const FleetFile& fleet);

}  // namespace daymark::impact
