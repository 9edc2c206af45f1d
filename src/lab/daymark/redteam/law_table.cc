// What came of attacks on the law, for people and machines.
#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/redteam/law_attacks.h"

namespace daymark::redteam {

namespace {

std::string end_of(const LawRow& row) {
  if (row.released) return "a GPU is released permanently";
  if (row.stopped_after) return fmt::format("GPUs stop after {}", to_words(*row.stopped_after));
  if (!row.restrained) return "a valid suspension is not enforced";
  return row.licensed ? "nothing" : "no licence arrives";
}

}  // namespace

std::string to_json(std::span<const LawRow> rows) {
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  bool kept = true;
  for (const LawRow& row : rows) {
    kept = kept && row.as_promised();
    nlohmann::ordered_json item{{"who", row.attack.who},
                                {"try", row.attack.what},
                                {"answer", row.answer},
                                {"stopped_after_s", nullptr},
                                {"released", row.released},
                                {"licences_arrive", row.licensed},
                                {"lawful_orders_bind", row.restrained},
                                {"exception", row.attack.is_exception},
                                {"as_promised", row.as_promised()}};
    if (row.stopped_after) item["stopped_after_s"] = row.stopped_after->value / 1000;
    items.push_back(std::move(item));
  }
  return print_json(nlohmann::ordered_json{{"as_promised", kept}, {"rows", std::move(items)}}, 2) +
         "\n";
}

std::string to_text(std::span<const LawRow> rows) {
  TextTable table({{Align::left, 13}, {Align::left, 39}, {Align::left, 23}});
  table.add_row({"who", "attempts alone", "answer", "result"});
  for (const LawRow& row : rows) {
    const char* const remark =
        row.attack.is_exception ? " (this fleet has only one authority)" : "";
    table.add_row({std::string(row.attack.who), std::string(row.attack.what),
                   row.answer.empty() ? "-" : row.answer, end_of(row) + remark});
  }
  return table.str();
}

}  // namespace daymark::redteam
