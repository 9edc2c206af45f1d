// daymark gpu catalog list|show|check|compare|rules: the specifications of GPUs and systems, and
// the export rules that apply to them.
#include "audit/translate.h"
#include "common/answer_printer.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "gpu/catalog/rules.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/catalog/check.h"
#include "daymark/catalog/compare.h"
#include "daymark/catalog/phrases_internal.h"
#include "daymark/catalog/rule_judge.h"
#include "daymark/catalog/summary.h"
#include "daymark/report/plot.h"

namespace daymark::cli {

namespace {

struct CatalogOptions {
  std::string directory = data_path("catalog");
  std::vector<std::string> ids;
  std::string svg;
  std::string rules;
  std::string as_of;
};

Outcome<Exit> list_entries(const CatalogOptions& options, const Session& session) {
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.directory));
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
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.directory));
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
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.directory));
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

std::string amount_of(const catalog::Figure& figure) {
  return figure ? report::plot_number(*figure) : "not known";
}

/// Adds one bar per system, as a multiple of the last system's value. The group's label shows the
/// values.
template <class Of>
void add_bars(const catalog::Comparison& comparison, const catalog::ComparedFigure& row,
              const std::string& title, const Of& figure, report::BarChart& chart) {
  report::BarGroup group{title + ": ", {}};
  const catalog::Figure reference = figure(row.values.back());
  for (std::size_t i = 0; i < row.values.size(); ++i) {
    const catalog::Figure one = figure(row.values[i]);
    group.name +=
        fmt::format("{}{} {}", i == 0 ? "" : ", ", comparison.systems[i]->id, amount_of(one));
    group.values.push_back(catalog::times(one, reference).value_or(std::nan("")));
  }
  if (!row.unit.empty()) group.name += " " + row.unit;
  chart.groups.push_back(std::move(group));
}

report::BarChart comparison_chart(const catalog::Comparison& comparison) {
  report::BarChart chart;
  chart.title = comparison.single_chips.size() < comparison.systems.size() ? "Systems side by side"
                                                                           : "Chips side by side";
  chart.unit = fmt::format("times the value of {}", comparison.systems.back()->id);
  for (const catalog::System* const system : comparison.systems)
    chart.series.push_back(system->name);
  const auto figure = [](const catalog::ComparedValue& value) { return value.figure(); };
  const auto from_parts = [](const catalog::ComparedValue& value) {
    return value.check.computed ? value.check.computed : value.published;
  };
  for (const catalog::ComparedFigure& row : comparison.totals) {
    add_bars(comparison, row, row.what, figure, chart);
    if (row.is_disputed()) add_bars(comparison, row, row.what + ", from parts", from_parts, chart);
  }
  add_bars(comparison, comparison.per_chip.front(), "dense BF16 of one chip", figure, chart);
  add_bars(comparison, comparison.per_watt.front(), "dense BF16 of one watt", figure, chart);
  return chart;
}

Outcome<Exit> print_comparison(const CatalogOptions& options, const Session& session) {
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.directory));
  DAYMARK_TRY(const catalog::Comparison comparison, catalog::compare_systems(loaded, options.ids));
  if (!options.svg.empty())
    DAYMARK_CHECK(write_text(options.svg, report::bars_svg(comparison_chart(comparison))));
  print_summarized(catalog::summary_of(comparison, session.language()),
                   printed_json(catalog::to_json(comparison)),
                   catalog::to_text(comparison, session.language()), session);
  return Exit::success;
}

constexpr const char* catalog_ids_help = "Systems or GPUs by ID or name, such as cm384 or H20";

/// Adds --catalog and the action, and returns the options that the action reads.
CatalogOptions& set_catalog_action(CLI::App& command, Session& session,
                                   Outcome<Exit> (*work)(const CatalogOptions&, const Session&)) {
  auto options = std::make_shared<CatalogOptions>();
  add_catalog_option(command, options->directory);
  on_run_translated(session, command,
                    [options, &session, work] { return work(*options, session); });
  return *options;
}

/// The date given with --as-of, or else every date on which the rules changed.
Outcome<std::vector<std::string>> days_to_check(const std::string& on,
                                                const std::vector<catalog::ExportRule>& rules) {
  if (on.empty()) return catalog::days_of_change(rules);
  DAYMARK_TRY(const std::string day, day_argument(on));
  return std::vector{day};
}

Outcome<Exit> print_rules(const CatalogOptions& options, const Session& session) {
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.directory));
  DAYMARK_TRY(const std::vector<catalog::ExportRule> rules, catalog::load_rules(options.rules));
  DAYMARK_TRY(const std::vector<std::string> days, days_to_check(options.as_of, rules));
  std::vector<catalog::ChipStandings> items;
  nlohmann::ordered_json document;
  document["items"] = nlohmann::ordered_json::array();
  for (const std::string& name : options.ids) {
    catalog::ChipStandings& item = items.emplace_back();
    DAYMARK_TRY(item.chip, loaded.named_chip(name));
    for (const std::string& day : days) {
      item.verdicts.push_back(
          catalog::judge_chip_of(item.chip->vendor, rules, catalog::measure(*item.chip), day));
    }
    document["items"].push_back(printed_json(catalog::to_json(item)));
  }
  document["notice"] = rules_notice;
  const std::string last_change = catalog::days_of_change(rules).back();
  document["last_change"] = last_change;
  const Language language = session.language();
  const Phrasebook say = audit_phrases(session);
  const std::string notices =
      say(catalog_phrase::rules_date, last_change) + "\n" + say(catalog_phrase::rules_notice);
  print_summarized(catalog::summary_of(items, language), document,
                   catalog::to_text(items, language) + "\n" + notices + "\n", session);
  return Exit::success;
}

}  // namespace

void define_gpu_catalog_list(CLI::App& command, Session& session) {
  set_catalog_action(command, session, list_entries);
  command.footer("Example: daymark gpu catalog list");
}

void define_gpu_catalog_show(CLI::App& command, Session& session) {
  add_required(command, "id", set_catalog_action(command, session, show).ids, catalog_ids_help);
  command.footer("Example: daymark gpu catalog show cm384 nvl72");
}

void define_gpu_catalog_check(CLI::App& command, Session& session) {
  add_required(command, "id", set_catalog_action(command, session, check).ids, catalog_ids_help);
  command.footer("Example: daymark gpu catalog check cm384 nvl72");
}

void define_gpu_catalog_compare(CLI::App& command, Session& session) {
  CatalogOptions& options = set_catalog_action(command, session, print_comparison);
  add_required(command, "id", options.ids,
               "Two or more systems or GPUs, such as cm384 nvl72 or H20 H100")
      ->expected(2, 8);
  add_svg_option(command, options.svg);
  command.footer("Example: daymark gpu catalog compare cm384 nvl72 --svg compared.svg");
}

Outcome<std::string> day_argument(const std::string& text) {
  std::string day = catalog::day_in(text);
  if (day.empty())
    return refuse(errc::usage_wrong, "--as-of", "Expected a date such as 2025-04-09, not " + text);
  return day;
}

void add_rules_option(CLI::App& command, std::string& file) {
  file = data_path("catalog/rules.csv");
  command
      .add_option("--export-rules", file,
                  "CSV table of export rules by date (default: the built-in table)")
      ->type_name("FILE");
}

void define_gpu_catalog_rules(CLI::App& command, Session& session) {
  CatalogOptions& options = set_catalog_action(command, session, print_rules);
  add_required(command, "models", options.ids, "GPU models, such as H20 H100 910C");
  command
      .add_option("--as-of", options.as_of,
                  "Date to check (default: every date on which the rules changed)")
      ->type_name("YYYY-MM-DD");
  add_rules_option(command, options.rules);
  command.footer("Example: daymark gpu catalog rules H20 H100 --as-of 2025-05-01\n" + rules_notice);
}

}  // namespace daymark::cli
