// daymark gpu catalog list|show|check|compare|rules: specifications of chips and systems, and the
// export rules that apply to them.
#include "audit/translate.h"
#include "common/answer_printer.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "gpu/catalog/rules.h"
#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/catalog/check.h"
#include "daymark/catalog/phrases_internal.h"
#include "daymark/catalog/summary.h"

namespace daymark::cli {

namespace {

struct CatalogOptions {
  std::string folder;
  std::vector<std::string> ids;
};

Outcome<Exit> list_entries(const CatalogOptions& options, const Session& session) {
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.folder));
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  const Phrasebook say = catalog::catalog_phrases(session.language());
  TextTable table({{.min_width = 6}, {.min_width = 15}, {.gap = 1}});
  table.add_row({say(catalog::phrase::kind_heading), "ID", say(catalog::phrase::name_heading)});
  const auto add = [&](const char* kind, const std::string& id, const std::string& name) {
    items.push_back({{"kind", kind}, {"id", id}, {"name", name}});
    table.add_row({std::string(say.find(kind)), id, std::string(say.find(name))});
  };
  for (const catalog::Chip& chip : loaded.chips())
    add("chip", chip.id, catalog::full_name(chip));
  for (const catalog::System& system : loaded.systems())
    add("system", system.id, system.name);
  const std::string summary =
      say(catalog::phrase::catalogue_summary, loaded.chips().size(), loaded.systems().size());
  print_summarized(summary, {{"items", items}}, table.str(), session);
  return Exit::success;
}

Outcome<Exit> show(const CatalogOptions& options, const Session& session) {
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.folder));
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  std::string text;
  std::vector<catalog::NamedEntry> entries;
  for (const std::string& id : options.ids) {
    DAYMARK_TRY(entries.emplace_back(), catalog::named_entry(loaded, id));
    DAYMARK_TRY(const std::string json, catalog::show_json(loaded, id));
    DAYMARK_TRY(const std::string words, catalog::show_text(loaded, id, session.language()));
    items.push_back(printed_json(json));
    text += words;
  }
  print_summarized(catalog::summary_of(entries, session.language()), {{"items", items}}, text,
                   session);
  return Exit::success;
}

Outcome<Exit> check(const CatalogOptions& options, const Session& session) {
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.folder));
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  std::string text;
  std::size_t deviations = 0;
  std::vector<catalog::SystemCheck> checks;
  for (const std::string& id : options.ids) {
    DAYMARK_TRY(const catalog::SystemCheck result, catalog::check_system(loaded, id));
    items.push_back(printed_json(catalog::to_json(result)));
    text += catalog::to_text(result, session.language());
    deviations += catalog::deviations(result);
    checks.push_back(result);
  }
  print_summarized(catalog::summary_of(checks, session.language()), {{"items", items}}, text,
                   session);
  return exit_of(deviations == 0);
}

}  // namespace

}  // namespace daymark::cli
