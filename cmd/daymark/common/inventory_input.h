// The options and messages of every command that reads an inventory file.
#pragma once

#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/base/input/input_summary.h"
#include "daymark/inventory/list/read_list.h"

namespace daymark::cli {

/// The options as the user typed them.
struct InventoryOptions {
  std::vector<std::string> columns;
  census::ReadOptions reading;
  std::string rows = {};
  std::string unrecognised = {};
  std::string repeats = {};
  bool transpose = false;
  std::string time_zone = {};
  std::string mapping = {};
  std::string saved_mapping = {};
};

/// Adds --column, --sheet and the other options for tables. They need `file` unless it is null.
/// `options` must outlive the command.
void add_inventory_options(CLI::App& command, InventoryOptions& options,
                           CLI::Option* file = nullptr);

/// At a terminal, the result asks the user to choose among the interpretations of a table.
/// `session` must outlive it. Errors: errc::usage_wrong, errc::census_mapping, and those of
/// read_text().
[[nodiscard]] Outcome<census::ReadOptions> read_options_of(const InventoryOptions& options,
                                                           const Session& session);

/// Does what --save-mapping asks for. Errors: errc::usage_wrong, errc::file_not_written.
[[nodiscard]] Outcome<void> save_mappings(const InventoryOptions& options,
                                          std::span<const census::TableMapping> mappings);

/// What a command prints about an inventory file.
struct InventoryReport {
  nlohmann::ordered_json input;  ///< The JSON field "input".
  /// A sentence to print next to the number of GPUs. It is empty if that number is reliable.
  std::string warning;
  std::string text;  ///< The warning and the summary, as indented lines.
};

/// With --json, this also prints the warning and its reasons to stderr.
[[nodiscard]] InventoryReport report_inventory(const std::string& file, const InputSummary& summary,
                                               std::span<const census::TableMapping> mappings,
                                               const Session& session);

/// Adds the field "input" to a JSON object, unless `report` is empty.
[[nodiscard]] std::string with_input(const std::string& json_object, const InventoryReport& report);

}  // namespace daymark::cli
