// Reads the auditor's inventory list, a table of the GPUs that should be present.
//
// The reader accepts column names in many languages, titles above the header, empty rows and
// totals. A row may describe one GPU or one server with all its GPUs, and a cell may contain
// several serials. It also reads a plain list with one serial per line, and a list of servers with
// their GPU counts.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::stocktake {

/// A serial that appears in the list more than once.
struct DuplicateSerial {
  std::string serial;
  std::vector<std::uint64_t> lines;  ///< The line numbers where it appears, counted from 1.
};

struct InventoryList {
  /// One entry per listed GPU, including duplicates. The notes contain the remaining cells.
  std::vector<ExpectedAccelerator> accelerators;
  /// The names of the serial columns. Empty for a plain list.
  std::vector<std::string> columns;
  std::vector<DuplicateSerial> doubled;  ///< In the order of the list.
  std::vector<std::uint64_t> without;    ///< The line numbers of rows without a serial.
  /// The number of servers if this is a list of servers with GPU counts, otherwise 0.
  std::size_t servers = 0;
};

/// `text` is a table in a format that TableReader accepts. `columns` names the serial columns, in
/// any spelling. If it is empty, they are detected from the header.
///
/// Errors: errc::shipping_column with the names of the columns; errc::shipping_rounded,
/// errc::shipping_serial, errc::shipping_count and errc::csv_malformed with the line;
/// errc::shipping_rows, errc::shipping_empty, errc::shipping_size.
[[nodiscard]] Outcome<InventoryList> parse_shipping_list(
    std::string_view text, const std::string& subject,
    const std::vector<std::string>& columns = {});

}  // namespace daymark::stocktake
