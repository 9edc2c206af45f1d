// Formats a report as JSON and as text for a terminal.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/redteam/threats/wording_internal.h"

namespace daymark::threats {

namespace {

using Json = nlohmann::ordered_json;

double hours_in(Millis span) {
  return static_cast<double>(span.value) / 3.6e6;
}

Json share_json(const Share& share) {
  Json out;
  out["count"] = share.count;
  out["tries"] = share.tries;
  out["share"] = share.value();
  out["low"] = share.low();
  out["high"] = share.high();
  return out;
}

Json hours_json(const std::optional<Millis>& span) {
  return span ? Json(hours_in(*span)) : Json();
}

Json median_json(const MedianTime& time) {
  Json out;
  out["median_h"] = hours_json(time.value);
  out["low_h"] = hours_json(time.low);
  out["high_h"] = hours_json(time.high);
  out["never"] = time.never;
  return out;
}

Json attack_json(const AttackResult& attack) {
  Json out;
  out["threat"] = attack.threat;
  out["attack"] = attack.attack;
  out["ground"] = attack.ground;
  out["passes_where"] = attack.passes;
  out["passed"] = share_json(attack.passed);
  out["refused"] = share_json(attack.refused_share());
  out["noticed"] = attack.noticed ? share_json(attack.noticed_share()) : Json();
  out["noticed_after"] = attack.noticed_after ? median_json(*attack.noticed_after) : Json();
  out["worked_on"] = attack.worked_on ? median_json(*attack.worked_on) : Json();
  out["sign"] = attack.sign;
  out["seen_by"] = attack.seen_by;
  out["may_pass"] = attack.may_pass;
  out["as_promised"] = attack.as_promised();
  return out;
}

Json unplayed_json(const UnsimulatedThreat& threat) {
  Json out;
  out["threat"] = threat.threat;
  out["attack"] = threat.attack;
  out["reason"] = threat.reason;
  out["test"] = threat.test;
  return out;
}

Json alarm_json(const FalseAlarm& alarm) {
  Json out;
  out["sign"] = alarm.sign;
  out["seen_by"] = alarm.seen_by;
  out["honest"] = share_json(alarm.chips);
  return out;
}

Json cost_json(const HonestCost& cost) {
  Json out;
  out["run"] = cost.run;
  out["chips"] = cost.chips;
  out["refused_h_a_chip_year"] = cost.refused_hours;
  out["suspended_h_a_chip_year"] = cost.suspended_hours;
  out["broken_h_a_chip_year"] = cost.broken_hours;
  out["requests_a_chip_day"] = cost.requests;
  out["beacon_sessions_a_chip_day"] = cost.sessions;
  out["lapsed"] = share_json(cost.lapsed);
  out["failed"] = share_json(cost.failed);
  out["half_stopped_after_h"] = hours_json(cost.half_stopped_after);
  return out;
}

template <class Item>
Json list_json(const std::vector<Item>& items, Json (*print)(const Item&)) {
  Json out = Json::array();
  for (const Item& item : items)
    out.push_back(print(item));
  return out;
}

std::string attacks_text(const ThreatReport& report) {
  TextTable table({{}, {Align::right, 20}, {Align::right}, {Align::right}, {Align::right, 8}});
  table.add_row({"", "passed", "tries", "noticed", "after", "attack"});
  for (const AttackResult& attack : report.attacks) {
    const bool is_timed = attack.noticed_after && attack.noticed_after->value;
    table.add_row({std::string(verdict_words(attack)), share_words(attack.passed),
                   std::to_string(attack.passed.tries),
                   attack.noticed ? percent_words(attack.noticed_share().value()) : "-",
                   is_timed ? to_words(*attack.noticed_after->value) : "-", attack.attack});
  }
  return table.str();
}

std::string cost_text(const HonestCost& cost) {
  std::string out = fmt::format(
      "refused {:.1f} h, suspended {:.0f} h, broken {:.1f} h per GPU per year; lapsed {}",
      cost.refused_hours, cost.suspended_hours, cost.broken_hours, share_words(cost.lapsed));
  if (cost.half_stopped_after)
    out += fmt::format("; half stopped after {}", to_words(*cost.half_stopped_after));
  return out;
}

}  // namespace

bool ThreatReport::as_promised() const {
  return std::ranges::all_of(attacks, &AttackResult::as_promised);
}

std::string to_json(const ThreatReport& report) {
  Json out;
  out["as_promised"] = report.as_promised();
  out["seed"] = report.seed;
  out["chips"] = report.chips;
  out["confidence"] = 0.95;
  out["attacks"] = list_json(report.attacks, attack_json);
  out["not_played"] = list_json(report.unplayed, unplayed_json);
  out["false_alarms"] = list_json(report.alarms, alarm_json);
  out["honest_cost"] = list_json(report.costs, cost_json);
  return print_json(out, 2) + "\n";
}

std::string to_text(const ThreatReport& report) {
  TextTable honest({{Align::left, 41}});
  honest.add_line("\nFalse alerts for honest GPUs:");
  for (const FalseAlarm& alarm : report.alarms) {
    honest.add_row(
        {alarm.sign, fmt::format("{} of {}", share_words(alarm.chips), alarm.chips.tries)});
  }
  honest.add_line("\nCost to honest operators:");
  for (const HonestCost& cost : report.costs)
    honest.add_row({cost.run, cost_text(cost)});
  TextTable skipped;
  skipped.add_line("\nNot simulated:");
  for (const UnsimulatedThreat& threat : report.unplayed) {
    skipped.add_row(
        {threat.threat, fmt::format("{}: {} ({})", threat.attack, threat.reason, threat.test)});
  }
  return summary_words(report) + "\n\n" + attacks_text(report) + honest.str() + skipped.str();
}

}  // namespace daymark::threats
