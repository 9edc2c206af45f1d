// What came of cheats at a stocktake, for people and machines.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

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

std::string line_of(const StocktakeRow& row) {
  return fmt::format("{:<42} {:>4} of {:<6} {}{}\n", row.attack, row.caught, row.shown,
                     rules_of(row), row.as_promised() ? "" : "  UNEXPECTED");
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
  return nlohmann::ordered_json{{"as_promised", report.as_promised()},
                                {"seed", report.seed},
                                {"runs", report.runs},
                                {"honest", report.honest},
                                {"accused", report.accused},
                                {"rows", std::move(rows)}}
             .dump(2) +
         "\n";
}

std::string to_text(const StocktakeReport& report) {
  std::string out = fmt::format(
      "Attacks on a stocktake of 3 sites with {} hosts of {} GPUs each (runs: {}, seed: {})\n\n"
      "{:<42} {:>6}        {}\n",
      StocktakeHalls::hosts_per_hall, StocktakeHalls::chips_per_host, report.runs, report.seed,
      "attack", "caught", "by rule");
  std::string unseen;
  for (const StocktakeRow& row : report.rows)
    (row.may_pass ? unseen : out) += line_of(row);
  out += fmt::format("{:<42} {:>4} of {}{}\n", "honest GPUs wrongly flagged", report.accused,
                     report.honest, report.accused == 0 ? "" : "  UNEXPECTED");
  out += "\nAttacks that no stocktake can detect, and how they are reported:\n" + unseen;
  out += report.as_promised()
             ? "\nAs expected: all other attacks were caught, and no honest GPU was flagged.\n"
             : "\nUNEXPECTED RESULT: see the rows above.\n";
  return out;
}

}  // namespace daymark::redteam
