#include <functional>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/catalog/compare.h"
#include "daymark/catalog/figure_text_internal.h"
#include "daymark/catalog/phrasebook.h"

namespace daymark::catalog {

namespace {

constexpr std::size_t what_width = 40;
constexpr std::size_t value_width = 22;

/// "300      1.67x": the figure and how many times the reference it is, if one is given.
std::string cell_of(const Figure& figure, const Figure& reference, const Phrasebook& say) {
  const Figure share = times(figure, reference);
  const std::string multiple = share ? fmt::format("{}x", short_number(*share)) : "";
  return fmt::format("{:<10}{:<{}}", say.find(short_text(figure)), multiple, value_width - 10);
}

/// `figure` says which of a value's figures the line shows.
template <class Of>
std::string line_of(const std::string& title, const ComparedFigure& row, const Of& figure,
                    const Phrasebook& say) {
  std::string out = fmt::format("{:<{}}", title, what_width);
  const Figure reference = std::invoke(figure, row.values.back());
  for (const ComparedValue& value : row.values) {
    const bool is_reference = &value == &row.values.back();
    out += cell_of(std::invoke(figure, value), is_reference ? Figure{} : reference, say);
  }
  out.erase(out.find_last_not_of(' ') + 1);
  return out + "\n";
}

std::string table_rows(const std::vector<ComparedFigure>& rows, const std::string& before,
                       const Phrasebook& say) {
  std::string out;
  for (const ComparedFigure& row : rows) {
    const std::string unit = row.unit.empty() ? "" : ", " + row.unit;
    out += line_of(fmt::format("{}{}{}", before, say.find(row.what), unit), row,
                   &ComparedValue::figure, say);
    if (!row.is_disputed()) continue;
    out += line_of(
        before + say("  from parts"), row,
        [](const ComparedValue& value) {
          return value.check.computed ? value.check.computed : value.published;
        },
        say);
  }
  return out;
}

std::string ratio_text(const Figure& ratio, const Phrasebook& say) {
  return ratio ? say("{:.3f} times", *ratio) : say("beside");
}

/// Both numbers of a total, and where the published one may come from.
std::string dispute_of(const System& system, const ComparedFigure& row, const TotalCheck& check,
                       const Phrasebook& say) {
  std::string out = say("  {}, {}: {} {} are published, {} the {} of {}\n", system.id,
                        say.find(row.what), short_text(check.published), row.unit,
                        ratio_text(check.ratio, say), short_text(check.computed), check.from_parts);
  for (const OtherTotal& other : check.others) {
    out += say("    {} the {} of {}, by {} ({})\n", ratio_text(other.ratio, say),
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
  return out.empty() ? out : say("published totals that differ from the sum of the parts:\n") + out;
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
  std::string heads = fmt::format("{:<{}}", "", what_width);
  for (const System* const system : comparison.systems) {
    out += say("{}: {}; source {} ({})\n", system->id, say.find(system->name), system->from.source,
               system->from.date);
    command += " " + system->id;
    heads += fmt::format("{:<{}}", system->id, value_width);
  }
  heads.erase(heads.find_last_not_of(' ') + 1);
  out += heads + "\n";
  if (comparison.single_chips.size() < comparison.systems.size())
    out += table_rows(comparison.totals, "", say);
  out += say("per chip\n") + table_rows(comparison.per_chip, "  ", say);
  out += say("per watt\n") + table_rows(comparison.per_watt, "  ", say);
  return out + disputes_of(comparison, say) + notes_hint(say, command);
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
  return out.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

}  // namespace daymark::catalog
