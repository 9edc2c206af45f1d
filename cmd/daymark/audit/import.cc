// daymark audit import: reads inventory lists, and saves them for `daymark audit census`.
#include <algorithm>
#include <set>

#include "audit/census.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/inventory_input.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/inventory/census/list_import.h"
#include "daymark/inventory/census/packed_inventory.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/list/netbox_pages.h"
#include "daymark/inventory/list/vocabulary.h"
#include "daymark/order/charter.h"

namespace daymark::cli {

namespace {

using census::PackedList;
using Json = nlohmann::ordered_json;

struct ImportOptions {
  std::vector<std::string> files;
  std::vector<std::string> forgotten;
  InventoryOptions inventory;
  std::string charter;
  std::string csv;
  bool apply = false;
};

/// Describes what one file adds.
struct Imported {
  Json document;
  std::string text;
  std::string warnings = {};  ///< Lines to print next to the total.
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

Imported describe_list(const PackedList& list, const census::ParsedList& reading, bool is_known,
                       const Session& session) {
  const std::uint64_t gpus = list.entries.gpus();
  std::size_t machines = 0;
  for (std::size_t i = 0; i < list.entries.size(); ++i)
    machines += list.entries[i].count == 0 ? 1U : 0U;
  const InventoryReport report =
      report_inventory(list.file, reading.summary, reading.mappings, session);
  Imported out;
  out.document = {{"file", list.file},
                  {"kind", name_of(list.kind)},
                  {"accelerators", gpus},
                  {"machines", machines},
                  {"signer", list.signer},
                  {"replaces", is_known},
                  {"passed_over", reading.passed.count},
                  {"input", report.input}};
  out.text = fmt::format("{}: {}, {}", list.file, name_of(list.kind), census::counted(gpus, "GPU"));
  if (machines > 0) {
    out.text += ", " + census::counted(machines, "machine");
    if (gpus > 0) out.text += " listed without GPUs";
  }
  if (!list.signer.empty()) out.text += ", signed by " + list.signer;
  out.text += (is_known ? "; replaces the earlier import\n" : "\n") + report.text;
  if (!report.warning.empty()) out.warnings = report.warning + "\n";
  return out;
}

/// Both vectors have one item for each file. Most entries are packed as they are read, to save
/// memory, and the rest stay in `parsed`.
struct ImportedFiles {
  std::vector<census::ParsedList> parsed;
  std::vector<census::PackedEntries> packed;
};

/// The pages of one NetBox response may be in several files, so all are read before any is used.
Outcome<ImportedFiles> read_import_files(const ImportOptions& options, const Session& session) {
  DAYMARK_TRY(census::ReadOptions reading, read_options_of(options.inventory, session));
  ImportedFiles out;
  reading.defer_page_check = true;
  reading.take_entry = [&](const census::Entry& entry, const census::EntryDetails&) {
    out.packed.back().push_back(view_of(entry));
  };
  const auto load_charter = [&] { return bytes_of_charter(options.charter); };
  std::vector<census::TableMapping> mappings;
  for (const std::string& path : options.files) {
    out.packed.emplace_back();
    DAYMARK_TRY(census::ParsedList parsed, census::read_list_file(path, reading, load_charter));
    census::note_if_no_gpus(parsed);
    mappings.insert(mappings.end(), parsed.mappings.begin(), parsed.mappings.end());
    out.parsed.push_back(std::move(parsed));
  }
  DAYMARK_CHECK(census::join_pages(out.parsed));
  DAYMARK_CHECK(save_mappings(options.inventory, mappings));
  return out;
}

/// Reads the files into `lists`, where they replace those with the same names.
Outcome<Imported> take_files(const ImportOptions& options, const Session& session,
                             std::vector<PackedList>& lists) {
  Imported out{.document = Json::array(), .text = {}};
  DAYMARK_TRY(ImportedFiles files, read_import_files(options, session));
  for (std::size_t i = 0; i < files.parsed.size(); ++i) {
    census::ParsedList& reading = files.parsed[i];
    PackedList list{reading.list.file, reading.list.kind, reading.list.signer,
                    session.clock()->now(), std::move(files.packed[i])};
    for (const census::Entry& entry : std::exchange(reading.list.entries, {}))
      list.entries.push_back(view_of(entry));
    const auto known = std::ranges::find(lists, list.file, &PackedList::file);
    census::warn_about_list_name(list, lists, reading.summary);
    Imported file = describe_list(list, reading, known != lists.end(), session);
    out.document.push_back(std::move(file.document));
    out.text += file.text;
    out.warnings += file.warnings;
    (known == lists.end() ? lists.emplace_back() : *known) = std::move(list);
  }
  return out;
}

/// Names the lists in the total that are not among the imported `files`.
std::string describe_saved_lists(const std::vector<PackedList>& lists, const Json& files) {
  constexpr std::size_t shown_beside_files = 10;
  std::set<std::string> imported;
  for (const Json& file : files)
    imported.insert(file.at("file").get<std::string>());
  std::string out;
  std::size_t count = 0;
  for (const PackedList& list : lists) {
    if (imported.contains(list.file) || (++count > shown_beside_files && !files.empty())) continue;
    out += fmt::format("  {}: {}, {}\n", sanitise(list.file), name_of(list.kind),
                       census::counted(list.entries.gpus(), "GPU"));
  }
  if (count == 0) return out;
  if (count > shown_beside_files && !files.empty())
    out += fmt::format("  … and {} more\n", count - shown_beside_files);
  return "The total includes these saved lists. Remove one with --forget NAME.\n" + out;
}

std::string_view what_was_done(const ImportOptions& options) {
  if (options.apply)
    return "The lists were saved. Run `daymark audit census` to see which GPUs are present.\n";
  const bool is_change = !options.files.empty() || !options.forgotten.empty();
  return is_change ? "Nothing was changed. Add --apply to save the changes.\n" : "";
}

Outcome<Exit> import_lists(const ImportOptions& options, const Session& session) {
  DAYMARK_TRY(std::vector<PackedList> lists, fleet_store().read_lists());
  for (const std::string& name : options.forgotten)
    DAYMARK_CHECK(census::forget_list(name, lists));
  DAYMARK_TRY(Imported files, take_files(options, session, lists));
  const census::PackedInventory inventory = census::join_packed(lists);
  if (!options.csv.empty()) DAYMARK_CHECK(write_text(options.csv, census::to_csv(inventory)));
  if (options.apply) DAYMARK_CHECK(fleet_store().write_lists(lists));
  files.text += describe_saved_lists(lists, files.document);
  Json kept = Json::array();
  for (const PackedList& list : lists)
    kept.push_back(list.file);
  session.print({{"applied", options.apply},
                 {"files", std::move(files.document)},
                 {"lists", std::move(kept)},
                 {"together", printed_json(census::to_json(inventory))}},
                files.text + census::to_text(inventory) + files.warnings +
                    std::string(what_was_done(options)));
  return exit_of(inventory.rest.contradictions.empty());
}

}  // namespace

void define_audit_import(CLI::App& command, Session& session) {
  auto options = std::make_shared<ImportOptions>();
  command.add_option("files", options->files,
                     "Files to import: CSV, .xlsx, JSON, or the output of nvidia-smi -q -x, sinfo "
                     "or kubectl get nodes -o json. Without files, show the saved lists");
  command.add_flag("--apply", options->apply,
                   "Save the lists; without this option nothing is changed");
  command.add_option("--forget", options->forgotten, "Name of an imported list to remove")
      ->expected(1)
      ->take_all();
  command.add_option("--host", options->inventory.reading.host,
                     "Host name for a list that does not contain one (default: the file name)");
  add_inventory_options(command, options->inventory);
  // --column takes one value at a time here, so that files may follow it.
  command.get_option("--column")->allow_extra_args(false);
  command.add_option(
      "--charter", options->charter,
      "Charter file used to verify board return records (default: the installation's)");
  command.add_option("--csv", options->csv, "Also write the GPUs to this CSV file");
  command.footer("Example: daymark audit import netbox-inventory.csv smi/*.xml sinfo.txt --apply");
  session.on_run(command, [options, &session] { return import_lists(*options, session); });
}

}  // namespace daymark::cli
