// How many accelerators there are, by a table that somebody keeps: a row for each machine or kind
// with a number, or a row for each accelerator. Of a table of dates and totals the last row counts.
// Form and encoding are those of base/named_table.h; workbooks are read, too.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::impact {

struct ChipKind {
  std::string name;  ///< as the table has it; empty where it says none
  double chips = 0;
};

struct FleetFile {
  double chips = 0;             ///< at least 1, at most 100 million
  double rows = 0;              ///< that have chips
  std::vector<ChipKind> kinds;  ///< the most frequent first; the names differ
};

/// Errors: errc::impact_fleet where no column is known or no row has a chip; errc::number_malformed
/// with line and cell; errc::csv_malformed.
[[nodiscard]] Outcome<FleetFile> parse_fleet(std::string_view text, const std::string& subject);

/// The same of a file; "-" is standard input. Errors: also those of workbook::read_table.
[[nodiscard]] Outcome<FleetFile> read_fleet(const std::string& path);

/// "6,212 chips in 1,213 rows: G2 4,392, T4 842…"
[[nodiscard]] std::string to_words(const FleetFile& fleet);

}  // namespace daymark::impact
