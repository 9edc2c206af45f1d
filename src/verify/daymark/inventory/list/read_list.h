// Reads the lists that operators already have: NetBox exports, CSV files, workbooks, and the output
// of `nvidia-smi -q -x`, `sinfo` and `kubectl get nodes -o json`. The format is detected from the
// content.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/input/cell_time.h"
#include "daymark/base/input/input_summary.h"
#include "daymark/inventory/list/list.h"
#include "daymark/inventory/list/netbox_pages.h"
#include "daymark/inventory/list/table/table_mapping.h"

namespace daymark::census {

struct EntryDetails;

struct ReadOptions {
  std::string host = {};  ///< The host for a list that names none. Defaults to the file name.
  std::map<Fact, std::string> columns = {};  ///< The table's column name for each fact.
  /// One sheet to read. By default, every visible sheet with an inventory table is read.
  std::string sheet = {};
  bool every_line = false;    ///< Also read lines that don't seem to describe a GPU.
  std::string encoding = {};  ///< The encoding of a text file. It is detected if this is empty.
  std::vector<std::string> sheets = {};  ///< Sheets to read in addition to `sheet`.
  /// Columns with the serials of GPUs, in addition to the one in `columns`.
  std::vector<std::string> serial_columns = {};
  std::string count_column = {};  ///< The column with the number of GPUs in each row.
  /// Fill in ParsedList::details, as a stocktake needs. In a table with both a hall and a site, the
  /// hall then becomes Fact::site.
  bool with_details = false;
  /// Accept a NetBox response with missing pages. The caller must then call join_pages().
  bool defer_page_check = false;
  /// The column with the date of each snapshot, of which only the latest counts. The value "none"
  /// means that the rows of all dates are added up.
  std::string date_column = {};
  TableMapping mapping = {};  ///< What the user says about every table, beside the columns above.
  /// The mappings of an earlier result. If there are any, at least one must fit a table.
  std::vector<TableMapping> saved = {};
  /// Called for each table. If the view has readings, it returns the index of one, or nothing to
  /// stop with errc::census_readings.
  std::function<std::optional<std::size_t>(const TableView&)> review = {};
  Language language = Language::english;  ///< Of the readings in that error.
  ZoneOffset time_zone = {};              ///< Of times that state none.
  /// If it is set, it gets the entries of a table in place of ParsedList, which saves their memory.
  std::function<void(const Entry&, const EntryDetails&)> take_entry = {};
  /// Returns the meaning of a column that the caller reads from EntryDetails::extra, or an empty
  /// text for any other name. The result must be a constant.
  std::function<std::string_view(std::string_view name)> extra_column = {};

  [[nodiscard]] bool adds_all_dates() const { return date_column == "none"; }
};

/// Lines that describe something other than a GPU, such as power supplies, memory or switches.
struct SkippedLines {
  std::size_t count = 0;
  std::uint64_t line = 0;  ///< The first one.
  std::string words;       ///< The text of that line.
};

/// What a table says about an entry beyond its facts. It is not stored with the list.
struct EntryDetails {
  std::string sheet = {};  ///< Empty unless the file is a workbook.
  /// The serial of the server, if the entry is a number of GPUs in that server.
  std::string chassis = {};
  std::string note = {};  ///< The row's other cells, as in "PO: 4711; Rack: R 7".
  // These two are set only with ReadOptions::extra_column.
  std::map<std::string_view, std::string> extra = {};  ///< Cells with the same meaning are joined.
  std::string server = {};  ///< The serial of the server, even if the entry is one GPU.
};

struct ParsedList {
  List list;
  SkippedLines passed;
  InputSummary summary = {};
  /// One element per entry if ReadOptions::with_details is set and the file is a table or a
  /// NetBox export. Otherwise it is empty.
  std::vector<EntryDetails> details = {};
  std::vector<ResponsePage> pages = {};     ///< Empty unless the file is a NetBox API response.
  std::vector<TableMapping> mappings = {};  ///< How each table was read.
  std::uint64_t taken_entries = 0;          ///< Those that ReadOptions::take_entry got.
  std::uint64_t taken_gpus = 0;
};

/// `file` names the list in messages and in the inventory. Content in no other known format is read
/// as a table. Errors: errc::census_list, errc::census_columns, errc::census_readings,
/// errc::census_rounded, errc::census_host, errc::census_gres, errc::census_xml,
/// errc::json_malformed, errc::csv_malformed, errc::workbook_*.
[[nodiscard]] Outcome<ParsedList> read_list(std::string_view content, const std::string& file,
                                            const ReadOptions& given = {});

}  // namespace daymark::census
