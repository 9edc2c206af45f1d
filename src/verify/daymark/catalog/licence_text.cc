#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/catalog/figure_text_internal.h"
#include "daymark/catalog/licence_request.h"
#include "daymark/catalog/rule_text_internal.h"

namespace daymark::catalog {

namespace {

/// Operations have more digits than anybody reads.
std::string amount_text(const Figure& figure) {
  constexpr double widest = 1e9;
  return figure && *figure >= widest ? fmt::format("{:.4g}", *figure) : short_text(figure);
}

std::string limit_text(const LimitCheck& check) {
  const bool is_over = check.asked && *check.asked > check.limit;
  const std::string of = check.arithmetic.empty() ? "" : " = " + check.arithmetic;
  return fmt::format("{}: {}{} {} {}", check.what, amount_text(check.asked), of,
                     is_over ? ">" : "<=", amount_text(check.limit));
}

nlohmann::ordered_json limit_json(const LimitCheck& check) {
  nlohmann::ordered_json out;
  out["name"] = check.name;
  out["limit"] = rounded_json(check.limit);
  out["asked"] = rounded_json(check.asked);
  out["arithmetic"] = check.arithmetic;
  out["verdict"] = word_of(check.inside);
  return out;
}

}  // namespace

std::string_view word_of(Inside inside) {
  if (inside == Inside::undecided) return "undecided";
  return inside == Inside::yes ? "inside" : "outside";
}

std::string to_text(const LicenceRequest& request, const LicenceVerdict& verdict) {
  const std::string hours =
      request.hours ? fmt::format(" for {} hours", short_number(*request.hours)) : "";
  const bool is_over =
      std::ranges::find(verdict.limits, Inside::no, &LimitCheck::inside) != verdict.limits.end();
  const bool needs_licence = !is_over && verdict.rules.needs_licence() == Holds::yes;
  std::string out = fmt::format("{}: {} x {}{}\n",
                                needs_licence ? "needs an export licence" : word_of(verdict.inside),
                                request.chips, request.chip->name, hours);
  TextTable limits({{Align::left, 10}}, {.indent = 2, .gap = 1});
  for (const LimitCheck& check : verdict.limits)
    limits.add_row({std::string(word_of(check.inside)), limit_text(check)});
  out += limits.str();
  if (verdict.limits.empty()) out += "  no licence limit was given\n";
  return out + "export rules on that date:\n" + verdict_text(verdict.rules);
}

std::string to_json(const LicenceRequest& request, const LicenceVerdict& verdict) {
  nlohmann::ordered_json out;
  out["verdict"] = word_of(verdict.inside);
  out["chip"] = request.chip->id;
  out["chips"] = request.chips;
  out["hours"] = rounded_json(request.hours);
  out["limits"] = nlohmann::ordered_json::array();
  for (const LimitCheck& check : verdict.limits)
    out["limits"].push_back(limit_json(check));
  out["rules"] = verdict_json(verdict.rules);
  return print_json(out, 2);
}

}  // namespace daymark::catalog
