#include "common/inventory_input.h"

#include <iostream>

#include "common/options.h"
#include "common/phrases.h"
#include "common/time_zone_option.h"
#include <fmt/ranges.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::cli {

namespace {

/// Prompts until the user enters the number of an interpretation, or an empty line.
std::optional<std::size_t> choose_at_terminal(const census::TableView& view,
                                              const Session& session) {
  if (view.readings.empty()) return std::nullopt;
  const Language language = session.language();
  std::string text = common_phrase::inventory_readings.format(language, sanitise(view.file)) + "\n";
  if (!view.first_rows.empty())
    text += sanitise(fmt::format("  | {} |", fmt::join(view.names, " | "))) + "\n";
  for (const std::vector<std::string>& row : view.first_rows)
    text += sanitise(fmt::format("  | {} |", fmt::join(row, " | "))) + "\n";
  session.show(text + "\n" + sanitise(describe_readings(view.readings, language), {.keep = "\n"}) +
               "\n");
  while (true) {
    session.show(common_phrase::inventory_choose_reading.format(language));
    std::string answer;
    if (!std::getline(std::cin, answer) || trim(answer).empty()) return std::nullopt;
    for (std::size_t i = 0; i < view.readings.size(); ++i)
      if (trim(answer) == std::to_string(i + 1)) return i;
  }
}

/// An auditor's list from `daymark audit new` contains the mapping with which it was made.
Outcome<std::vector<census::TableMapping>> load_mappings(const std::string& path) {
  DAYMARK_TRY(const std::string text, census::load_list_file(path));
  if (!stocktake::is_expected_file(bytes_of(text))) return census::parse_mappings(text, path);
  DAYMARK_TRY(const auto list, about(stocktake::parse_expected(bytes_of(text)), path));
  return census::parse_mappings(list.mapping, path);
}

/// Adds and returns the options that describe a table without a --mapping file.
std::vector<CLI::Option*> add_mapping_options(CLI::App& command, InventoryOptions& options) {
  return {
      command.add_option(
          "--column", options.columns,
          "Column with the serial numbers as NAME, or any column as MEANING=NAME, such "
          "as nodes=Qty or per-node=GPUs; can be repeated (default: detected from the header)"),
      command
          .add_option(
              "--rows", options.rows,
              "What a row of a table is: a GPU, a server or a group of nodes (default: detected)")
          ->check(CLI::IsMember({"gpu", "server", "group"}))
          ->take_last(),
      command
          .add_option(
              "--header", options.reading.mapping.header,
              "Line with the names of the columns, or 0 if there is none (default: detected)")
          ->check(CLI::Range(0, INT32_MAX))
          ->type_name("LINE"),
      command.add_flag("--transpose", options.transpose,
                       "The names are in the first column, and each other column is a row"),
      command
          .add_option("--unrecognised", options.unrecognised,
                      "Whether rows with an unknown description count as GPUs")
          ->check(CLI::IsMember({"count", "skip"}))
          ->take_last(),
      command
          .add_option("--repeats", options.repeats,
                      "Whether nodes that several rows list are added up or counted once")
          ->check(CLI::IsMember({"add", "once"}))
          ->take_last()};
}

}  // namespace

void add_inventory_options(CLI::App& command, InventoryOptions& options, CLI::Option* file) {
  std::vector<CLI::Option*> added = add_mapping_options(command, options);
  const auto others = {
      command
          .add_option(
              "--mapping", options.mapping,
              "Saved mapping, or list from `daymark audit new`, that says how to read tables")
          ->type_name("FILE"),
      command
          .add_option("--save-mapping", options.saved_mapping,
                      "Write how the tables were read to this file")
          ->type_name("FILE"),
      command.add_option("--time-zone", options.time_zone, time_zone_of_file_help),
      add_repeatable(command, "--sheet", options.reading.sheets,
                     "Sheet of a workbook to read; can be repeated (default: all visible sheets "
                     "that have an inventory)"),
      command.add_option("--encoding", options.reading.encoding,
                         "Encoding of a text file, such as GB18030, Big5 or Shift-JIS (default: "
                         "detected)"),
      command.add_flag("--every-line", options.reading.every_line,
                       "Also count rows that do not seem to describe a GPU")};
  if (file == nullptr) return;
  added.insert(added.end(), others);
  for (CLI::Option* const option : added)
    option->needs(file);
}

Outcome<census::ReadOptions> read_options_of(const InventoryOptions& options,
                                             const Session& session) {
  census::ReadOptions out = options.reading;
  for (const std::string& column : options.columns)
    DAYMARK_CHECK(census::add_column_name(column, out));
  out.mapping.rows = census::row_kind_named(options.rows);
  if (options.transpose) out.mapping.is_transposed = true;
  if (!options.unrecognised.empty())
    out.mapping.counts_unrecognised = options.unrecognised == "count";
  if (!options.repeats.empty()) out.mapping.adds_repeats = options.repeats == "add";
  if (!options.mapping.empty()) {
    DAYMARK_TRY(out.saved, load_mappings(options.mapping));
  }
  DAYMARK_TRY(out.time_zone, time_zone_argument(options.time_zone));
  out.language = session.language();
  if (session.at_terminal() && ::isatty(STDIN_FILENO) == 1) {
    out.review = [&session](const census::TableView& view) {
      return choose_at_terminal(view, session);
    };
  }
  return out;
}

Outcome<void> save_mappings(const InventoryOptions& options,
                            std::span<const census::TableMapping> mappings) {
  const std::string& path = options.saved_mapping;
  if (path.empty()) return {};
  if (mappings.empty()) {
    return refuse(errc::usage_wrong, "--save-mapping",
                  "No file is a table, so there is no mapping to save.");
  }
  // A slip such as "--save-mapping *.csv" must not overwrite an inventory.
  const Outcome<std::string> old = read_text(path, census::mapping_file_max);
  const bool is_replaceable = old && (old->empty() || census::parse_mappings(*old, path));
  const std::string text = census::print_mappings(mappings);
  return is_replaceable ? write_text(path, text) : write_new_file(path, bytes_of(text));
}

InventoryReport report_inventory(const std::string& file, const InputSummary& summary,
                                 std::span<const census::TableMapping> mappings,
                                 const Session& session) {
  InventoryReport out;
  out.input = printed_json(to_json(summary));
  if (!mappings.empty()) out.input["mapping"] = printed_json(census::print_mappings(mappings));
  out.text = to_text(summary, session.language());
  if (!summary.may_be_incomplete()) return out;
  out.warning = common_phrase::inventory_count_doubtful.format(session.language(), sanitise(file));
  if (session.json()) session.log(out.warning + "\n" + std::string(trim_right(out.text)));
  out.text = "  " + out.warning + "\n" + out.text;
  return out;
}

std::string with_input(const std::string& json_object, const InventoryReport& report) {
  if (report.input.is_null()) return json_object;
  auto document = printed_json(json_object);
  document["input"] = report.input;
  return print_json(document, 2);
}

}  // namespace daymark::cli
