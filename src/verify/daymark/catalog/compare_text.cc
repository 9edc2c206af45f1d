#include <functional>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/catalog/compare.h"
#include "daymark/catalog/figure_text_internal.h"
#include "daymark/catalog/phrasebook.h"
#include "daymark/catalog/phrases_internal.h"

namespace daymark::catalog {

namespace {

/// Each system has two columns: its value, and that value as a multiple of the reference's.
TextTable comparison_table(const Comparison& comparison) {
  std::vector<TextColumn> columns{{Align::left, 38}};
  std::vector<std::string> heading{""};
  for (const System* const system : comparison.systems) {
    columns.insert(columns.end(), {{Align::left, 8}, {Align::left, 10}});
    heading.insert(heading.end(), {system->id, ""});
  }
  TextTable out(std::move(columns));
  out.add_row(std::move(heading));
  return out;
}

/// `figure` selects which of a value's figures the row shows.
template <class Of>
std::vector<std::string> cells_of(const std::string& title, const ComparedFigure& row,
                                  const Of& figure, const Phrasebook& say) {
  std::vector<std::string> out{title};
  const Figure reference = std::invoke(figure, row.values.back());
  for (const ComparedValue& value : row.values) {
    const Figure shown = std::invoke(figure, value);
    const Figure multiple = times(shown, &value == &row.values.back() ? Figure{} : reference);
    out.emplace_back(say.find(short_text(shown)));
    out.push_back(multiple ? fmt::format("{}x", short_number(*multiple)) : "");
  }
  return out;
}

void add_rows(const std::vector<ComparedFigure>& rows, const std::string& before,
              const Phrasebook& say, TextTable& table) {
  const auto from_parts = [](const ComparedValue& value) {
    return value.check.computed ? value.check.computed : value.published;
  };
  for (const ComparedFigure& row : rows) {
    const std::string unit = row.unit.empty() ? "" : ", " + row.unit;
    table.add_row(cells_of(fmt::format("{}{}{}", before, say.find(row.what), unit), row,
                           &ComparedValue::figure, say));
    if (!row.is_disputed()) continue;
    table.add_row(cells_of(before + say(phrase::from_parts), row, from_parts, say));
  }
}

std::string ratio_text(const Figure& ratio, const Phrasebook& say) {
  return ratio ? say(phrase::times, *ratio) : say(phrase::beside);
}

/// Describes the published and the computed total, and what may explain the published one.
std::string dispute_of(const System& system, const ComparedFigure& row, const TotalCheck& check,
                       const Phrasebook& say) {
  std::string out =
      say(phrase::disputed_total, system.id, say.find(row.what), short_text(check.published),
          row.unit, ratio_text(check.ratio, say), short_text(check.computed), check.from_parts);
  for (const OtherTotal& other : check.others) {
    out += say(phrase::other_source_ratio, ratio_text(other.ratio, say),
               short_number(other.computed), other.from_parts, other.from.source, other.from.date);
  }
  return out;
}

std::string disputes_of(const Comparison& comparison, const Phrasebook& say) {
  std::string out;
  for (const ComparedFigure& row : comparison.totals) {
    for (std::size_t i = 0; i < row.values.size(); ++i) {
      const TotalCheck& check = row.values[i].check;
      if (check.agreement == Agreement::deviates)
        out += dispute_of(*comparison.systems[i], row, check, say);
    }
  }
  return out.empty() ? out : say(phrase::disputes_title) + out;
}

nlohmann::ordered_json others_json(const TotalCheck& check) {
  nlohmann::ordered_json out = nlohmann::ordered_json::array();
  for (const OtherTotal& other : check.others) {
    nlohmann::ordered_json& item = out.emplace_back();
    item["value"] = rounded_json(other.computed);
    item["arithmetic"] = other.from_parts;
    item["ratio"] = rounded_json(other.ratio);
    item["source"] = other.from.source;
  }
  return out;
}

nlohmann::ordered_json value_json(const ComparedValue& value, const Figure& reference) {
  nlohmann::ordered_json out;
  out["value"] = rounded_json(value.figure());
  out["times_reference"] = rounded_json(times(value.figure(), reference));
  if (value.check.what.empty()) return out;
  out["published"] = rounded_json(value.published);
  out["from_parts"] = rounded_json(value.check.computed);
  out["arithmetic"] = value.check.from_parts;
  out["ratio"] = rounded_json(value.check.ratio);
  out["others"] = others_json(value.check);
  return out;
}

}  // namespace

std::string to_text(const Comparison& comparison, Language language) {
  const Phrasebook say = catalog_phrases(language);
  std::string command = "compare";
  std::string out;
  for (const System* const system : comparison.systems) {
    out += say(phrase::entry_with_source, system->id, say.find(system->name), system->from.source,
               system->from.date);
    command += " " + system->id;
  }
  TextTable table = comparison_table(comparison);
  if (comparison.single_chips.size() < comparison.systems.size())
    add_rows(comparison.totals, "", say, table);
  table.add_line(say(phrase::per_chip));
  add_rows(comparison.per_chip, "  ", say, table);
  table.add_line(say(phrase::per_watt));
  add_rows(comparison.per_watt, "  ", say, table);
  return out + table.str() + disputes_of(comparison, say) + notes_hint(say, command);
}

std::string to_json(const Comparison& comparison) {
  nlohmann::ordered_json out;
  out["systems"] = nlohmann::ordered_json::array();
  for (const System* const system : comparison.systems)
    out["systems"].push_back(system->id);
  if (!comparison.systems.empty()) out["reference"] = comparison.systems.back()->id;
  for (const auto* rows : {&comparison.totals, &comparison.per_chip, &comparison.per_watt}) {
    for (const ComparedFigure& row : *rows) {
      nlohmann::ordered_json& item = out["figures"][row.name];
      for (std::size_t i = 0; i < row.values.size(); ++i)
        item[comparison.systems[i]->id] = value_json(row.values[i], row.values.back().figure());
    }
  }
  return print_json(out, 2);
}

}  // namespace daymark::catalog
