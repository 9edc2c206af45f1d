// daymark gpu catalog list|show|check|compare: the specifications of GPUs and systems.
#include "audit/translate.h"
#include "common/answer_printer.h"
#include "common/commands.h"
#include "common/data_files.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/catalog/check.h"
#include "daymark/catalog/compare.h"
#include "daymark/catalog/phrases_internal.h"
#include "daymark/catalog/summary.h"
#include "daymark/report/plot.h"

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

struct CompareOptions {
  std::string folder;
  std::string svg;
  std::vector<std::string> ids;
};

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

Outcome<Exit> print_comparison(const CompareOptions& options, const Session& session) {
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.folder));
  DAYMARK_TRY(const catalog::Comparison comparison, catalog::compare_systems(loaded, options.ids));
  if (!options.svg.empty())
    DAYMARK_CHECK(write_text(options.svg, report::bars_svg(comparison_chart(comparison))));
  print_summarized(catalog::summary_of(comparison, session.language()),
                   printed_json(catalog::to_json(comparison)),
                   catalog::to_text(comparison, session.language()), session);
  return Exit::success;
}

}  // namespace

void define_gpu_catalog_compare(CLI::App& command, Session& session) {
  auto options = std::make_shared<CompareOptions>();
  options->folder = data_path("catalog");
  command
      .add_option("id", options->ids,
                  "Two or more systems or chips, such as cm384 nvl72 or H20 H100")
      ->required()
      ->expected(2, 8);
  command.add_option("--catalog", options->folder, "Directory with the catalogue's CSV files");
  add_svg_option(command, options->svg);
  command.footer("Example: daymark gpu catalog compare cm384 nvl72 --svg compared.svg");
  on_run_translated(session, command,
                    [options, &session] { return print_comparison(*options, session); });
}

}  // namespace daymark::cli
