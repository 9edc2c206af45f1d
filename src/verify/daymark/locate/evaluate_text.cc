#include <cmath>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/locate/evaluate.h"

namespace daymark::locate {

namespace {

using EvaluationJson = nlohmann::ordered_json;

std::string_view word_of(ZoneKind kind) {
  if (kind == ZoneKind::around) return "around";
  return kind == ZoneKind::beside ? "beside" : "country";
}

double share_of(std::size_t part, std::size_t whole) {
  if (whole == 0) return 0;
  return std::round(1e4 * static_cast<double>(part) / static_cast<double>(whole)) / 1e4;
}

double short_number(double value) {
  return std::round(value * 1e4) / 1e4;
}

/// A bound is rounded up.
double bound_of(double share) {
  return std::ceil(share * 1e4) / 1e4;
}

EvaluationJson zone_json(const ZoneTally& zone) {
  return {{"kind", word_of(zone.kind)},
          {"zone", zone.name},
          {"nodes", zone.nodes()},
          {"inside", share_of(zone.inside, zone.nodes())},
          {"outside", share_of(zone.outside, zone.nodes())},
          {"undecided", share_of(zone.undecided, zone.nodes())},
          {"nodes_in", zone.lies_in},
          {"inside_of_those_in", share_of(zone.inside_true, zone.lies_in)},
          {"outside_of_those_out", share_of(zone.outside_true, zone.nodes() - zone.lies_in)},
          {"false_inside", zone.inside_false},
          {"false_outside", zone.outside_false},
          {"false_at_most", bound_of(upper_bound_95(zone.wrong(), zone.nodes()))}};
}

EvaluationJson spread_json(const Spread& spread) {
  return {{"median", short_number(spread.median)}, {"p90", short_number(spread.p90)}};
}

EvaluationJson estimate_json(const EstimateTally& tally) {
  return {{"grants", "nothing"},
          {"nodes", tally.error_km.count},
          {"error_km", spread_json(tally.error_km)},
          {"nearest_landmark_error_km", spread_json(tally.nearest_km)},
          {"held_by_50", short_number(tally.held50)},
          {"held_by_90", short_number(tally.held90)},
          {"area_50_km2", spread_json(tally.area50_km2)},
          {"area_90_km2", spread_json(tally.area90_km2)}};
}

std::string zones_table(const std::vector<ZoneTally>& zones) {
  const TextColumn number{Align::right};
  TextTable table({{}, {.gap = 1}, number, number, number});
  table.add_row({"zone", "", "inside", "outside", "undecided", "proved where declared", "false"});
  for (const ZoneTally& zone : zones) {
    const auto percent = [all = static_cast<double>(zone.nodes())](std::size_t part) {
      return fmt::format("{:.1f}%", all == 0 ? 0.0 : 100.0 * static_cast<double>(part) / all);
    };
    const std::string proved =
        fmt::format("{:4} of {:4} in, {:4} of {:4} out", zone.inside_true, zone.lies_in,
                    zone.outside_true, zone.nodes() - zone.lies_in);
    const double bound = 100 * bound_of(upper_bound_95(zone.wrong(), zone.nodes()));
    table.add_row({std::string(word_of(zone.kind)), zone.name, percent(zone.inside),
                   percent(zone.outside), percent(zone.undecided), proved,
                   fmt::format("{} (at most {:.2f}%)", zone.wrong(), bound)});
  }
  return table.str();
}

std::string estimate_text(const EstimateTally& tally) {
  return fmt::format(
      "estimate (not proof): median error {:.0f} km, 90th percentile {:.0f} km; using only the "
      "fastest landmark, {:.0f} and {:.0f} km\n"
      "  50 % regions contain {:.1f}% of the nodes, median area {:.0f} km2; 90 % regions contain "
      "{:.1f}%, median area {:.0f} km2\n",
      tally.error_km.median, tally.error_km.p90, tally.nearest_km.median, tally.nearest_km.p90,
      100 * tally.held50, tally.area50_km2.median, 100 * tally.held90, tally.area90_km2.median);
}

}  // namespace

std::string to_json(const Evaluation& evaluation) {
  EvaluationJson out;
  out["nodes"] = evaluation.nodes;
  out["rows"] = evaluation.rows;
  out["speed_km_per_ms"] = evaluation.request.speed.km_per_ms;
  out["faults"] = evaluation.request.faults;
  out["landmarks"] = to_text(evaluation.request.selection);
  out["zones"] = EvaluationJson::array();
  for (const ZoneTally& zone : evaluation.zones)
    out["zones"].push_back(zone_json(zone));
  out["not_in_mainland_china"] = {
      {"nodes", evaluation.exclusion.nodes},
      {"proven", share_of(evaluation.exclusion.proven, evaluation.exclusion.nodes)},
      {"straddling", share_of(evaluation.exclusion.straddling, evaluation.exclusion.nodes)}};
  out["false_nodes"] = evaluation.wrong;
  out["false_at_most"] = bound_of(evaluation.wrong_bound());
  out["refuted_nodes"] = evaluation.refuted;
  out["region_km2"] = spread_json(evaluation.region_km2);
  out["verdict_ms"] = spread_json(evaluation.verdict_ms);
  out["verdict_ms"]["p99"] = short_number(evaluation.verdict_p99_ms);
  out["estimate"] = nullptr;
  if (evaluation.estimate) out["estimate"] = estimate_json(*evaluation.estimate);
  return print_json(out, 2);
}

std::string to_text(const Evaluation& evaluation) {
  std::string out =
      fmt::format("{} nodes, {} delays; {:.1f} km/ms, {} faulty operators, landmarks {}\n",
                  evaluation.nodes, evaluation.rows, evaluation.request.speed.km_per_ms,
                  evaluation.request.faults, to_text(evaluation.request.selection));
  out += zones_table(evaluation.zones);
  out += fmt::format(
      "proved to be outside mainland China: {} of {} nodes located elsewhere; for {}, the delays "
      "allow either\n",
      evaluation.exclusion.proven, evaluation.exclusion.nodes, evaluation.exclusion.straddling);
  out += fmt::format("nodes with a false verdict: {} (so at most {:.2f}% at 95 % confidence)\n",
                     evaluation.wrong.size(), 100 * bound_of(evaluation.wrong_bound()));
  out += fmt::format("nodes with an empty region: {}\n", evaluation.refuted.size());
  out += fmt::format("time per verdict: median {:.2f} ms, 99th percentile {:.2f} ms\n",
                     evaluation.verdict_ms.median, evaluation.verdict_p99_ms);
  if (evaluation.region_km2.count > 0)
    out += fmt::format("median area of a region: {:.0f} km2\n", evaluation.region_km2.median);
  if (evaluation.estimate) out += estimate_text(*evaluation.estimate);
  return out;
}

}  // namespace daymark::locate
