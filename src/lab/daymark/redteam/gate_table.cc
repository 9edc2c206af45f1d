// What came of attacks on the gates, for people and machines.
#include <algorithm>
#include <array>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/redteam/gate_attacks.h"

namespace daymark::redteam {

namespace {

std::string_view word_of(GateOutcome outcome) {
  constexpr std::array<std::string_view, 4> words{"refused", "passed, recorded", "passed",
                                                  "not tried"};
  return words[static_cast<std::size_t>(outcome)];
}

}  // namespace

bool GateReport::as_promised() const {
  return std::ranges::all_of(rows, &GateRow::as_promised);
}

std::string to_json(const GateReport& report) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  for (const GateRow& row : report.rows) {
    list.push_back({{"attack", row.attack},
                    {"gate", gate::level_of(row.gate).name},
                    {"outcome", word_of(row.outcome)},
                    {"answer", row.answer},
                    {"as_promised", row.as_promised()}});
  }
  return print_json(nlohmann::ordered_json{{"as_promised", report.as_promised()},
                                           {"rows", std::move(list)}},
                    2) +
         "\n";
}

std::string to_text(const GateReport& report) {
  TextTable table({{Align::left, 41}, {Align::left, 10}, {Align::left, 16}});
  table.add_row({"attack", "gate", "outcome", "by"});
  for (const GateRow& row : report.rows) {
    table.add_row({std::string(row.attack), std::string(gate::level_of(row.gate).name),
                   std::string(word_of(row.outcome)),
                   row.answer + (row.as_promised() ? "" : "  UNEXPECTED")});
  }
  return table.str();
}

}  // namespace daymark::redteam
