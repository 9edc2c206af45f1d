// The auditor's papers: which accelerators should be here, in tables as people keep them.
//
// Any names of columns, in many languages; titles above the header, empty rows, sums below; one
// accelerator a row or one server with all of its accelerators; several serials in one cell. Also a
// plain list of serials, one a line, and a list of servers with their numbers of accelerators.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::stocktake {

/// A serial that the list has more than once.
struct DuplicateSerial {
  std::string serial;
  std::vector<std::uint64_t> lines;  ///< where it stands, from 1
};

struct InventoryList {
  /// As many as the list has, also of a doubled serial. Notes hold what no other member does.
  std::vector<ExpectedAccelerator> accelerators;
  std::vector<std::string> columns;      ///< that held the serials; empty for a plain list
  std::vector<DuplicateSerial> doubled;  ///< in the list's order
  std::vector<std::uint64_t> without;    ///< lines of rows that name no serial
  /// In a list of servers with their numbers of accelerators, how many servers; else 0.
  std::size_t servers = 0;
};

/// `text` is a table for TableReader. `columns` are those of the serials, in any spelling of their
/// names; without them they are told by their names.
///
/// Errors: errc::shipping_column with the names of the columns; errc::shipping_rounded,
/// errc::shipping_serial, errc::shipping_count and errc::csv_malformed with the line;
/// errc::shipping_rows, errc::shipping_empty, errc::shipping_size.
[[nodiscard]] Outcome<InventoryList> parse_shipping_list(
    std::string_view text, const std::string& subject,
    const std::vector<std::string>& columns = {});

}  // namespace daymark::stocktake
