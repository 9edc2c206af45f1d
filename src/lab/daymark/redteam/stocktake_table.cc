// What came of cheats at a stocktake, for people and machines.
#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/redteam/stocktake_attacks.h"
#include "daymark/redteam/stocktake_halls.h"

namespace daymark::redteam {

namespace {

std::string rules_of(const StocktakeRow& row) {
  std::string out;
  for (const auto& [rule, count] : row.rules)
    out += (out.empty() ? "" : ", ") + std::string(rule);
  return out;
}

void add_rows(const StocktakeReport& report, bool may_pass, TextTable& table) {
  for (const StocktakeRow& row : report.rows) {
    if (row.may_pass != may_pass) continue;
    table.add_row({std::string(row.attack), fmt::format("{:4} of {}", row.caught, row.shown),
                   rules_of(row) + (row.as_promised() ? "" : "  UNEXPECTED")});
  }
}

}  // namespace

std::string to_json(const StocktakeReport& report) {
  nlohmann::ordered_json rows = nlohmann::ordered_json::array();
  for (const StocktakeRow& row : report.rows) {
    nlohmann::ordered_json one{
        {"attack", row.attack},     {"shown", row.shown},
        {"caught", row.caught},     {"rules", nlohmann::ordered_json::object()},
        {"may_pass", row.may_pass}, {"as_promised", row.as_promised()}};
    for (const auto& [rule, count] : row.rules)
      one["rules"][std::string(rule)] = count;
    rows.push_back(std::move(one));
  }
  return print_json(nlohmann::ordered_json{{"as_promised", report.as_promised()},
                                           {"seed", report.seed},
                                           {"runs", report.runs},
                                           {"honest", report.honest},
                                           {"accused", report.accused},
                                           {"rows", std::move(rows)}},
                    2) +
         "\n";
}

std::string to_text(const StocktakeReport& report) {
  std::string out = fmt::format(
      "Attacks on a stocktake of 3 sites with {} hosts of {} GPUs each (runs: {}, seed: {})\n\n",
      StocktakeHalls::hosts_per_hall, StocktakeHalls::chips_per_host, report.runs, report.seed);
  TextTable table({{Align::left, 41}, {Align::left, 13}});
  table.add_row({"attack", "caught", "by rule"});
  add_rows(report, false, table);
  table.add_row({"honest GPUs wrongly flagged",
                 fmt::format("{:4} of {}", report.accused, report.honest),
                 report.accused == 0 ? "" : "UNEXPECTED"});
  table.add_line("\nAttacks that no stocktake can detect, and how they are reported:");
  add_rows(report, true, table);
  out += table.str();
  out += report.as_promised()
             ? "\nAs expected: all other attacks were caught, and no honest GPU was flagged.\n"
             : "\nUNEXPECTED RESULT: see the rows above.\n";
  return out;
}

}  // namespace daymark::redteam
