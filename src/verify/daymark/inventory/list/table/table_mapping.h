// How a table is read: its header, what a row is, and the meaning of each column. Every table is
// read through such a mapping. Options, a saved file or a known export give it, and Daymark
// proposes whatever they leave open (docs/reference/inventory-files.md).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/phrase.h"

namespace daymark::census {

enum class Meaning : std::uint8_t {
  // These are in the order of Fact.
  // clang-format off
  vendor, model, serial, uuid, host, site, rack, status, successor,
  server_serial,
  nodes,     ///< The number of nodes in a group, or their names.
  per_node,  ///< The GPUs in each node.
  total,     ///< The GPUs in the whole row.
  quantity,  ///< The number of whatever the row describes.
  count,     ///< One of the last three, as the column's name and cells suggest.
  date,      ///< Only the rows of the latest date count.
  timestamp, role, description, remark,
  id, name, bay, type,  ///< Only NetBox's exports use these.
  ignore,
  // clang-format on
};

inline constexpr std::size_t meaning_count = static_cast<std::size_t>(Meaning::ignore) + 1;

enum class RowKind : std::uint8_t {
  gpu,     ///< GPUs, or whatever else its description names, as on a delivery note.
  server,  ///< One machine.
  group,   ///< Several equal machines.
};

[[nodiscard]] std::string_view name_of(Meaning meaning);
[[nodiscard]] std::string_view name_of(RowKind kind);
[[nodiscard]] std::optional<Meaning> meaning_named(std::string_view name);
[[nodiscard]] std::optional<RowKind> row_kind_named(std::string_view name);

struct MappedColumn {
  Meaning meaning = Meaning::ignore;
  /// The column's name in any spelling, "#3" for the third, or "none" if there is no such column.
  std::string name;
};

struct TableMapping {
  std::string sheet = {};
  std::optional<std::uint64_t> header = {};  ///< Its line, or 0 if there is none.
  std::optional<bool> is_transposed = {};    ///< The names are in the first column.
  std::string known_export = {};
  std::optional<RowKind> rows = {};
  std::vector<MappedColumn> columns = {};
  std::optional<bool> counts_unrecognised = {};  ///< For rows with an unknown description.
  std::optional<bool> adds_repeats = {};         ///< For nodes that several rows list.
};

/// One way to read a table.
struct TableReading {
  TableMapping mapping;
  std::uint64_t gpus = 0;
  std::string arithmetic;  ///< Such as "12 × 8 + 4 × 4".
  std::string options;     ///< The command-line options that select it.
  Translated doubt = {};   ///< Why it may be wrong even if there is no other reading.
};

/// Returns a numbered list with the arithmetic and the options of each reading.
[[nodiscard]] std::string describe_readings(std::span<const TableReading> readings,
                                            Language language);

/// A table as it was found.
struct TableView {
  TableMapping mapping;
  std::vector<std::string> names;  ///< As a mapping refers to the columns.
  std::vector<std::vector<std::string>> first_rows;
  std::vector<TableReading> readings;  ///< It is empty unless the user must choose.
  std::string file = {};
};

inline constexpr std::size_t mapping_file_max = std::size_t{1} << 20U;

/// Returns the JSON of a mapping file.
[[nodiscard]] std::string print_mappings(std::span<const TableMapping> mappings);
/// Errors: errc::census_mapping.
[[nodiscard]] Outcome<std::vector<TableMapping>> parse_mappings(std::string_view text,
                                                                const std::string& file);

}  // namespace daymark::census
