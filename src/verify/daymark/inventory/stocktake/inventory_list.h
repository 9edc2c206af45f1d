// Converts an inventory file to the GPUs that a stocktake expects. census::read_list reads the
// file; docs/reference/inventory-files.md describes the formats.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/inventory/list/read_list.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::stocktake {

/// A serial that appears in the list more than once.
struct DuplicateSerial {
  std::string serial;
  std::vector<std::uint64_t> lines;  ///< The line numbers where it appears, counted from 1.
  std::string written = {};          ///< Its first spelling in the list.
};

struct InventoryList {
  /// One entry per listed GPU, including duplicates. The notes contain the remaining cells.
  std::vector<ExpectedAccelerator> accelerators;
  /// The names of the serial columns. Empty for a plain list.
  std::vector<std::string> columns;
  std::vector<DuplicateSerial> doubled;  ///< In the order of the list.
  /// The line numbers of rows without a usable serial. Of the rows that the reader skipped, it has
  /// only the examples in `summary`.
  std::vector<std::uint64_t> without;
  /// The number of servers if this is a list of servers with GPU counts, otherwise 0.
  std::size_t servers = 0;
  /// Listed GPUs that were left out, because neither they nor their server has a serial.
  std::uint64_t gpus_without_serial = 0;
  InputSummary summary = {};
  std::vector<census::TableMapping> mappings = {};
  std::shared_ptr<const MachineList> machines = nullptr;  ///< Only for the audit image.
};

/// `content` is in any format that census::read_list accepts.
///
/// Errors: errc::shipping_column with the names of the columns; errc::shipping_rounded,
/// errc::shipping_range, errc::shipping_serial, errc::shipping_count and errc::csv_malformed with
/// the line; errc::shipping_rows, errc::shipping_empty, errc::shipping_size,
/// errc::census_no_serials, and those of census::read_list for formats other than tables.
[[nodiscard]] Outcome<InventoryList> parse_inventory_list(std::string_view content,
                                                          const std::string& subject,
                                                          census::ReadOptions options);

/// Like parse_inventory_list(). `columns` names the serial columns, in any spelling. If it is
/// empty, they are detected from the header.
[[nodiscard]] Outcome<InventoryList> parse_shipping_list(
    std::string_view text, const std::string& subject,
    const std::vector<std::string>& columns = {});

}  // namespace daymark::stocktake
