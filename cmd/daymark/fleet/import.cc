// daymark fleet import.
#include <algorithm>

#include "common/home.h"
#include "fleet/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/inventory/census/inventory_print.h"
#include "daymark/inventory/census/list_file.h"
#include "daymark/inventory/census/list_import.h"
#include "daymark/inventory/census/vocabulary.h"
#include "daymark/order/charter.h"

namespace daymark::cli {

namespace {

using census::List;
using Json = nlohmann::ordered_json;

struct ImportOptions {
  std::vector<std::string> files;
  std::vector<std::string> forgotten;
  std::vector<std::string> columns;
  census::ReadOptions reading;
  std::string charter;
  std::string csv;
  bool apply = false;
};

/// Describes what one file adds.
struct Imported {
  Json document;
  std::string text;
};

/// Reads the given charter, or else the installation's.
Outcome<std::vector<Byte>> bytes_of_charter(const std::string& asked) {
  if (!asked.empty()) return read_file(asked, order::charter_size_max);
  DAYMARK_TRY(const auto home, home_context());
  if (!home) {
    return refuse(errc::usage_wrong, "--charter",
                  "Pass the charter with --charter. It is needed to check who may sign a board "
                  "return record.");
  }
  return read_file(home->charter, order::charter_size_max);
}

Imported describe_list(const census::ParsedList& reading, bool is_known) {
  std::size_t accelerators = 0;
  std::size_t machines = 0;
  for (const census::Entry& entry : reading.list.entries) {
    accelerators += entry.is_named() ? 1 : entry.count;
    machines += entry.count == 0 ? 1 : 0;
  }
  const census::SkippedLines& passed = reading.passed;
  Imported out;
  out.document = {{"file", reading.list.file},     {"kind", name_of(reading.list.kind)},
                  {"accelerators", accelerators},  {"machines", machines},
                  {"signer", reading.list.signer}, {"replaces", is_known},
                  {"passed_over", passed.count}};
  out.text = fmt::format("{}: {}", reading.list.file, name_of(reading.list.kind));
  if (accelerators > 0 || machines == 0) out.text += ", " + census::counted(accelerators, "GPU");
  if (machines > 0) out.text += ", " + census::counted(machines, "machine");
  if (!reading.list.signer.empty()) out.text += ", signed by " + reading.list.signer;
  if (passed.count > 0) {
    out.text += fmt::format("; skipped {} without a GPU, first at line {}: {}",
                            census::counted(passed.count, "line"), passed.line, passed.words);
  }
  out.text += is_known ? "; replaces the earlier import\n" : "\n";
  return out;
}

/// Reads the files into `lists`.
Outcome<Imported> take_files(const ImportOptions& options, const Session& session,
                             std::vector<List>& lists) {
  Imported out{.document = Json::array(), .text = {}};
  const auto load_charter = [&] { return bytes_of_charter(options.charter); };
  for (const std::string& path : options.files) {
    DAYMARK_TRY(census::ParsedList reading,
                census::read_list_file(path, options.reading, load_charter));
    reading.list.taken = session.clock()->now();
    const bool is_known = std::ranges::find(lists, reading.list.file, &List::file) != lists.end();
    Imported file = describe_list(reading, is_known);
    out.document.push_back(std::move(file.document));
    out.text += file.text;
    census::take_in(std::move(reading.list), lists);
  }
  return out;
}

std::string_view what_was_done(const ImportOptions& options) {
  if (options.apply)
    return "The lists were saved. Run `daymark fleet census` to see which GPUs are present.\n";
  const bool is_change = !options.files.empty() || !options.forgotten.empty();
  return is_change ? "Nothing was changed. Add --apply to save the changes.\n" : "";
}

Outcome<Exit> import_lists(ImportOptions options, const Session& session) {
  for (const std::string& column : options.columns)
    DAYMARK_CHECK(census::add_column_name(column, options.reading));
  DAYMARK_TRY(std::vector<List> lists, fleet_store().read_lists());
  for (const std::string& name : options.forgotten)
    DAYMARK_CHECK(census::forget_list(name, lists));
  DAYMARK_TRY(Imported files, take_files(options, session, lists));
  const census::Inventory inventory = census::join(lists);
  if (!options.csv.empty())
    DAYMARK_CHECK(write_text(options.csv, census::to_csv(inventory, lists)));
  if (options.apply) DAYMARK_CHECK(fleet_store().write_lists(lists));
  Json kept = Json::array();
  for (const List& list : lists)
    kept.push_back(list.file);
  session.print(
      {{"applied", options.apply},
       {"files", std::move(files.document)},
       {"lists", std::move(kept)},
       {"together", Json::parse(census::to_json(inventory, lists))}},
      files.text + census::to_text(inventory, lists) + std::string(what_was_done(options)));
  return exit_of(inventory.contradictions.empty());
}

}  // namespace

void add_fleet_import(CLI::App& family, Session& session) {
  auto options = std::make_shared<ImportOptions>();
  CLI::App* command = family.add_subcommand(
      "import", "Import inventory lists from NetBox, spreadsheets, nvidia-smi, sinfo or kubectl");
  command->add_option("files", options->files,
                      "Files to import: CSV, .xlsx, JSON, or the output of nvidia-smi -q -x, sinfo "
                      "or kubectl get nodes -o json. Without files, show the saved lists");
  command->add_flag("--apply", options->apply,
                    "Save the lists; without this option nothing is changed");
  command->add_option("--forget", options->forgotten, "Name of an imported list to remove")
      ->expected(1)
      ->take_all();
  command->add_option("--host", options->reading.host,
                      "Host name for a list that does not contain one (default: the file name)");
  command
      ->add_option("--column", options->columns,
                   "FACT=NAME: the table column that contains a fact, such as serial=SN")
      ->expected(1)
      ->take_all();
  command->add_option("--sheet", options->reading.sheet, "Sheet to read from an .xlsx workbook");
  command->add_flag("--every-line", options->reading.every_line,
                    "Also import lines that do not seem to describe a GPU");
  command->add_option(
      "--charter", options->charter,
      "Charter file used to verify board return records (default: the installation's)");
  command->add_option("--csv", options->csv, "Also write the GPUs to this CSV file");
  command->footer("Example: daymark fleet import netbox-inventory.csv smi/*.xml sinfo.txt --apply");
  session.on_run(*command, [options, &session] { return import_lists(*options, session); });
}

}  // namespace daymark::cli
