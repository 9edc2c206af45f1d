// daymark fleet import.
#include <algorithm>
#include <filesystem>

#include "common/home.h"
#include "fleet/folder.h"
#include "fleet/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/inventory/census/board_return.h"
#include "daymark/inventory/census/inventory_print.h"
#include "daymark/inventory/census/list_file.h"
#include "daymark/inventory/census/read_list.h"
#include "daymark/inventory/census/vocabulary.h"

namespace daymark::cli {

namespace {

using census::Fact;
using census::List;
using Json = nlohmann::ordered_json;

constexpr std::size_t list_size_max = std::size_t{1} << 30U;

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

std::vector<std::string> fact_names() {
  std::vector<std::string> out;
  out.reserve(census::fact_count);
  for (std::size_t i = 0; i < census::fact_count; ++i)
    out.emplace_back(name_of(static_cast<Fact>(i)));
  return out;
}

/// "serial=Kennung". Tables compare names in small letters, with underscores for spaces.
Outcome<void> name_column(const std::string& text, census::ReadOptions& out) {
  const std::size_t sign = text.find('=');
  const std::vector<std::string> facts = fact_names();
  const auto fact = std::ranges::find(facts, text.substr(0, sign));
  if (sign == std::string::npos || sign + 1 == text.size() || fact == facts.end()) {
    return refuse(
        errc::usage_wrong, "--column",
        fmt::format(
            "--column {} is not valid. Use FACT=NAME, such as serial=SN, where FACT is one of {}.",
            text, fmt::join(facts, ", ")));
  }
  std::string name = text.substr(sign + 1);
  std::ranges::transform(name, name.begin(), [](char c) {
    if (c == ' ') return '_';
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  out.columns[static_cast<Fact>(fact - facts.begin())] = std::move(name);
  return {};
}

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

Outcome<census::ParsedList> read_one_list(const std::string& path, const ImportOptions& options) {
  const std::string name = std::filesystem::path(path).lexically_normal().string();
  DAYMARK_TRY(const std::vector<Byte> content, read_file(path, list_size_max));
  if (!census::is_board_return(content))
    return census::read_list(text_of(content), name, options.reading);
  DAYMARK_TRY(const std::vector<Byte> encoded, bytes_of_charter(options.charter));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  DAYMARK_TRY(const auto record, about(census::open_board_return(content, charter), name));
  return census::ParsedList{.list = census::list_of(record, name), .passed = {}};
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

Outcome<void> forget(const std::vector<std::string>& names, std::vector<List>& lists) {
  for (const std::string& name : names) {
    if (std::erase_if(lists, [&](const List& list) { return list.file == name; }) > 0) continue;
    std::string there;
    for (const List& list : lists)
      there.append(" ").append(list.file);
    const std::string why = there.empty() ? " cannot be removed, because no list has been imported."
                                          : " is not an imported list. The imported lists are:";
    return refuse(errc::usage_wrong, "--forget", fmt::format("{}{}{}", name, why, there));
  }
  return {};
}

/// Reads the files into `lists`.
Outcome<Imported> take_files(const ImportOptions& options, const Session& session,
                             std::vector<List>& lists) {
  Imported out{.document = Json::array(), .text = {}};
  for (const std::string& path : options.files) {
    DAYMARK_TRY(census::ParsedList reading, read_one_list(path, options));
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
    DAYMARK_CHECK(name_column(column, options.reading));
  DAYMARK_TRY(std::vector<List> lists, read_fleet_lists());
  DAYMARK_CHECK(forget(options.forgotten, lists));
  DAYMARK_TRY(Imported files, take_files(options, session, lists));
  const census::Inventory inventory = census::join(lists);
  if (!options.csv.empty())
    DAYMARK_CHECK(write_text(options.csv, census::to_csv(inventory, lists)));
  if (options.apply) DAYMARK_CHECK(write_fleet_lists(lists));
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
