// Reads the lists that operators already have: NetBox exports, CSV files, workbooks, and the output
// of `nvidia-smi -q -x`, `sinfo` and `kubectl get nodes -o json`. The format is detected from the
// content.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/inventory/census/list.h"

namespace daymark::census {

struct ReadOptions {
  std::string host;  ///< The host for a list that names none. Defaults to the file name.
  std::map<Fact, std::string> columns;  ///< The table's column name for each fact.
  /// The workbook's sheet. Defaults to the first that is not empty.
  std::string sheet;
  bool every_line = false;  ///< Also read lines that don't seem to describe a GPU.
};

/// Lines that describe something other than a GPU, such as power supplies, memory or switches.
struct SkippedLines {
  std::size_t count = 0;
  std::uint64_t line = 0;  ///< The first one.
  std::string words;       ///< The text of that line.
};

struct ParsedList {
  List list;
  SkippedLines passed;
};

/// `file` names the list in messages and in the inventory. Content in no other known format is read
/// as a table. Errors: errc::census_list, errc::census_columns, errc::census_rounded,
/// errc::census_host, errc::census_gres, errc::census_xml, errc::json_malformed,
/// errc::csv_malformed, errc::workbook_*.
[[nodiscard]] Outcome<ParsedList> read_list(std::string_view content, const std::string& file,
                                            const ReadOptions& options = {});

}  // namespace daymark::census
