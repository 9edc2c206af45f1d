// Reads what operators have: exports of NetBox and of spreadsheets, workbooks themselves,
// `nvidia-smi -q -x`, `sinfo`, and `kubectl get nodes -o json`. The content tells which it is.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/inventory/census/list.h"

namespace daymark::census {

struct ReadOptions {
  std::string host;  ///< of a list that names none; empty: the one its file is named for
  std::map<Fact, std::string> columns;  ///< names that a table has for them
  std::string sheet;                    ///< of a workbook; empty: the first with cells
  bool every_line = false;              ///< also those that seem to be about something else
};

/// Lines that name no accelerator: power supplies, memory, switches.
struct SkippedLines {
  std::size_t count = 0;
  std::uint64_t line = 0;  ///< the first
  std::string words;       ///< what it says
};

struct ParsedList {
  List list;
  SkippedLines passed;
};

/// `file` names the list in messages and in the fleet's table. `content` is read as a table where
/// it is nothing else. Errors: errc::census_list, errc::census_columns, errc::census_rounded,
/// errc::census_host, errc::census_gres, errc::census_xml, errc::json_malformed,
/// errc::csv_malformed, errc::workbook_*.
[[nodiscard]] Outcome<ParsedList> read_list(std::string_view content, const std::string& file,
                                            const ReadOptions& options = {});

}  // namespace daymark::census
