#include <utility>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/catalog/check.h"
#include "daymark/catalog/figure_text_internal.h"
#include "daymark/catalog/names.h"
#include "daymark/catalog/phrasebook.h"
#include "daymark/catalog/phrases_internal.h"

namespace daymark::catalog {

namespace {

using nlohmann::ordered_json;

/// A labelled cell of an entry: text, or a figure with its unit.
struct Line {
  const char* key;
  const char* unit;
  std::string text;
  Figure figure;
  bool is_figure = false;
};

Line text_line(const char* key, const std::string& text) {
  return {key, "", text, {}, false};
}

Line figure_line(const char* key, const char* unit, const Figure& figure) {
  return {key, unit, "", figure, true};
}

void add_provenance(const Provenance& from, std::vector<Line>& out) {
  out.push_back(text_line("source", from.source));
  out.push_back(text_line("source_date", from.date));
  out.push_back(text_line("confidence", from.confidence));
  out.push_back(text_line("note", from.note));
}

std::vector<Line> lines_of(const Chip& chip) {
  std::vector<Line> out{
      text_line("chip", chip.id),
      text_line("vendor", chip.vendor),
      text_line("name", chip.name),
      figure_line("year", "", chip.year),
      figure_line("bf16_dense", "TFLOPS", chip.bf16_tflops),
      figure_line("fp8_dense", "TFLOPS", chip.fp8_tflops),
      figure_line("int8_dense", "TOPS", chip.int8_tops),
      figure_line("memory", "GB", chip.mem_gb),
      figure_line("memory_bandwidth", "GB/s", chip.mem_gb_per_s),
      text_line("memory_type", chip.mem_type),
      figure_line("scaleup_both_ways", "GB/s", chip.scaleup_gb_per_s),
      figure_line("scaleup_domain", "chips", chip.scaleup_domain),
      figure_line("scaleout_one_way", "Gbit/s", chip.scaleout_gbit_per_s),
      figure_line("tdp", "W", chip.tdp_w),
      figure_line("die", "mm2", chip.die_mm2),
      figure_line("tpp", "", chip.tpp),
      figure_line("performance_density", "", chip.perf_density),
      text_line("us_class_2023_10_rule", chip.us_class),
  };
  add_provenance(chip.from, out);
  return out;
}

std::vector<Line> lines_of(const System& system) {
  std::vector<Line> out{
      text_line("system", system.id),
      text_line("name", system.name),
      text_line("chip", system.chip_id),
      figure_line("chips", "", system.chips),
      figure_line("cpus", "", system.cpus),
      figure_line("racks", "", system.racks),
      figure_line("scaleup_domain", "chips", system.scaleup_domain),
      figure_line("bf16_dense", "PFLOPS", system.bf16_pflops),
      figure_line("memory", "TB", system.mem_tb),
      figure_line("memory_bandwidth", "TB/s", system.mem_tb_per_s),
      figure_line("scaleup_both_ways", "TB/s", system.scaleup_tb_per_s),
      figure_line("power", "kW", system.power_kw),
  };
  add_provenance(system.from, out);
  return out;
}

Outcome<std::vector<Line>> lines_of(const Catalog& catalog, std::string_view id) {
  DAYMARK_TRY(const NamedEntry entry, named_entry(catalog, id));
  return entry.system != nullptr ? lines_of(*entry.system) : lines_of(*entry.chip);
}

const char* word_of(Agreement agreement) {
  if (agreement == Agreement::unknown) return "unknown";
  return agreement == Agreement::consistent ? "consistent" : "deviates";
}

ordered_json json_of(const TotalCheck& total) {
  ordered_json out;
  out["what"] = total.what;
  out["unit"] = total.unit;
  out["from_parts"] = total.from_parts;
  out["computed"] = rounded_json(total.computed);
  out["published"] = rounded_json(total.published);
  out["ratio"] = rounded_json(total.ratio);
  out["agreement"] = word_of(total.agreement);
  out["others"] = ordered_json::array();
  for (const OtherTotal& other : total.others) {
    ordered_json& item = out["others"].emplace_back();
    item["from_parts"] = other.from_parts;
    item["computed"] = rounded_json(other.computed);
    item["ratio"] = rounded_json(other.ratio);
    item["source"] = other.from.source;
  }
  return out;
}

std::string amount(const Figure& figure, const std::string& unit, const Phrasebook& say) {
  if (!figure) return say(phrase::not_known);
  return fmt::format("{:g}{}{}", *figure, unit.empty() ? "" : " ", say.find(unit));
}

std::string verdict_of(const TotalCheck& total, const Phrasebook& say) {
  if (total.agreement != Agreement::deviates)
    return std::string(say.find(word_of(total.agreement)));
  return say(phrase::deviates_by, (total.ratio.value_or(1) - 1) * 100);
}

}  // namespace

std::string to_text(const SystemCheck& check, Language language) {
  const Phrasebook say = catalog_phrases(language);
  const System& system = *check.system;
  std::string out = fmt::format("{}: {}\n", system.id, say.find(system.name));
  TextTable table({{Align::left, 42}, {Align::left, 28}, {Align::left, 18}, {Align::left, 24}},
                  {.indent = 2, .gap = 1});
  for (const TotalCheck& total : check.totals) {
    table.add_row({std::string(say.find(total.what)), total.from_parts,
                   "= " + amount(total.computed, total.unit, say),
                   say(phrase::published, amount(total.published, total.unit, say)),
                   verdict_of(total, say)});
    for (const OtherTotal& other : total.others) {
      table.add_row({say(phrase::with_another_value), other.from_parts,
                     "= " + amount(other.computed, total.unit, say),
                     say(phrase::by_source, other.from.source, other.from.date)});
    }
  }
  out += table.str();
  out += say(phrase::deviating_totals, deviations(check), check.totals.size(), tolerance * 100,
             system.from.source, system.from.date);
  if (say.is_english() && !system.from.note.empty())
    out += fmt::format("  note: {}\n", system.from.note);
  return out + notes_hint(say, "check " + system.id);
}

std::string to_json(const SystemCheck& check) {
  ordered_json out;
  out["system"] = check.system->id;
  out["name"] = check.system->name;
  out["chip"] = check.chip != nullptr ? ordered_json(check.chip->id) : ordered_json(nullptr);
  out["totals"] = ordered_json::array();
  for (const TotalCheck& total : check.totals)
    out["totals"].push_back(json_of(total));
  out["deviations"] = deviations(check);
  out["source"] = check.system->from.source;
  out["source_date"] = check.system->from.date;
  return print_json(out, 2);
}

Outcome<std::string> show_text(const Catalog& catalog, std::string_view id, Language language) {
  DAYMARK_TRY(const std::vector<Line> lines, lines_of(catalog, id));
  const Phrasebook say = catalog_phrases(language);
  TextTable table({{Align::left, 23}}, {.gap = 1});
  for (const Line& line : lines) {
    const std::string_view key = line.key;
    if (!say.is_english() && (key == "source" || key == "note")) continue;
    const std::string value =
        line.is_figure ? amount(line.figure, line.unit, say) : std::string(say.find(line.text));
    if (!value.empty()) table.add_row({std::string(say.find(key)), value});
  }
  return table.str() + notes_hint(say, "show " + lines.front().text);
}

Outcome<std::string> show_json(const Catalog& catalog, std::string_view id) {
  DAYMARK_TRY(const std::vector<Line> lines, lines_of(catalog, id));
  ordered_json out;
  for (const Line& line : lines) {
    if (!line.is_figure) {
      out[line.key] = line.text;
      continue;
    }
    out[line.key] = {{"value", value_or_null(line.figure)}, {"unit", line.unit}};
  }
  return print_json(out, 2);
}

}  // namespace daymark::catalog
