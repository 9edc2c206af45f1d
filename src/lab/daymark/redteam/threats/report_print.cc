// Prints a threat report as text, JSON, Markdown or HTML. All formats share the wording of numbers.
#include <algorithm>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/redteam/threats/report.h"
#include "daymark/report/page.h"

namespace daymark::threats {

namespace {

/// Explains what the results are based on.
constexpr std::string_view method_words =
    "The governors, authority, log and verifiers run their real code. Hosts, hardware failures and "
    "outages are modelled, not measured. Brackets show 95 % confidence intervals (Wilson score for "
    "proportions, order statistics for medians).";

/// "3 %", "0.4 %".
std::string percent_words(double share) {
  const double percent = 100 * share;
  const bool is_near_end = (percent > 0 && percent < 1) || (percent > 99 && percent < 100);
  return is_near_end ? fmt::format("{:.1f} %", percent) : fmt::format("{:.0f} %", percent);
}

/// "0 % (0 to 4 %)".
std::string share_words(const Share& share) {
  if (share.tries == 0) return "not tried";
  const std::string low = percent_words(share.low());
  return fmt::format("{} ({} to {})", percent_words(share.value()),
                     std::string_view(low).substr(0, low.size() - 2), percent_words(share.high()));
}

/// "18 h (12 h to 1 d 6 h)", or "mostly not within the run" if there is no median.
std::string median_words(const MedianTime& time) {
  if (time.observed + time.never == 0) return "";
  if (!time.value) return "mostly not within the run";
  if (!time.low) return to_words(*time.value);
  return fmt::format("{} ({} to {})", to_words(*time.value), to_words(*time.low),
                     time.high ? to_words(*time.high) : "beyond the run");
}

/// Who detected the attack and by which signal. Empty if nobody did.
std::string sign_words(const AttackResult& attack) {
  if (attack.sign.empty() || attack.seen_by.empty()) return attack.seen_by + attack.sign;
  return fmt::format("{}: {}", attack.seen_by, attack.sign);
}

/// "stopped", "open" if it succeeded as the threat model expects, or "PASSED" if it succeeded
/// unexpectedly.
std::string_view verdict_words(const AttackResult& attack) {
  if (attack.passed.count == 0) return "stopped";
  return attack.may_pass ? "open" : "PASSED";
}

/// A short summary of how many attacks succeeded.
std::string summary_words(const ThreatReport& report) {
  std::uint64_t tries = 0;
  std::uint64_t open = 0;
  std::uint64_t broken = 0;
  for (const AttackResult& attack : report.attacks) {
    tries += attack.passed.tries;
    if (attack.passed.count == 0) continue;
    ++(attack.may_pass ? open : broken);
  }
  const std::string end = broken == 0
                              ? "All others were stopped in every attempt."
                              : fmt::format("{} succeeded that should have been stopped.", broken);
  return fmt::format(
      "Ran {} attacks in {} attempts. {} succeeded that the threat model lists as not stopped. {}",
      report.attacks.size(), tries, open, end);
}

/// The command that reproduces the report.
std::string command_words(const ThreatReport& report) {
  return fmt::format("daymark simulate attacks --all --seed {} --gpus {}", report.seed,
                     report.chips);
}

/// States how many honest chips failed by themselves, for comparison with the false alerts.
std::string base_rate_words(const ThreatReport& report) {
  const auto attacked = std::ranges::find_if(
      report.costs, [](const HonestCost& cost) { return cost.run == attacked_run; });
  if (attacked == report.costs.end()) return {};
  return fmt::format(
      "These signals came from honest GPUs. Of the {} honest GPUs in the attacked fleet, {} failed "
      "permanently during the run, and a failed GPU looks the same as one that has stopped "
      "reporting.",
      attacked->chips, attacked->failed.count);
}

constexpr std::string_view begin_mark = "<!-- begin: daymark redteam --all -->\n";
constexpr std::string_view end_mark = "<!-- end: daymark redteam --all -->\n";

/// Escapes vertical bars, which would end a table cell.
std::string cell(std::string_view text) {
  std::string out;
  for (const char one : text)
    out += one == '|' ? "\\|" : std::string(1, one);
  return out;
}

std::string attack_rows(const ThreatReport& report, bool passed) {
  std::string out =
      "| attack | [threat model](threat-model.md) entry | succeeded | attempts | detected | after "
      "| by |\n"
      "| --- | --- | --- | --- | --- | --- | --- |\n";
  for (const AttackResult& attack : report.attacks) {
    if ((attack.passed.count > 0) != passed) continue;
    out += fmt::format(
        "| {} | [{}](threat-model.md#{}) | {} | {} | {} | {} | {} |\n", cell(attack.attack),
        attack.threat, attack.threat, share_words(attack.passed), attack.passed.tries,
        attack.noticed ? share_words(attack.noticed_share()) : "",
        attack.noticed_after ? median_words(*attack.noticed_after) : "", cell(sign_words(attack)));
  }
  return out;
}

std::string alarm_rows(const ThreatReport& report) {
  std::string out = "| signal | seen by | honest GPUs | out of |\n| --- | --- | --- | --- |\n";
  for (const FalseAlarm& alarm : report.alarms) {
    out += fmt::format("| {} | {} | {} | {} |\n", cell(alarm.sign), cell(alarm.seen_by),
                       share_words(alarm.chips), alarm.chips.tries);
  }
  return out;
}

std::string cost_rows(const ThreatReport& report) {
  std::string out =
      "| fleet | refused | suspended | broken | lapsed | requests a day | half stopped after |\n"
      "| --- | --- | --- | --- | --- | --- | --- |\n";
  for (const HonestCost& cost : report.costs) {
    out += fmt::format("| {} | {:.1f} h | {:.0f} h | {:.1f} h | {} | {:.1f} | {} |\n",
                       cell(cost.run), cost.refused_hours, cost.suspended_hours, cost.broken_hours,
                       share_words(cost.lapsed), cost.requests,
                       cost.half_stopped_after ? to_words(*cost.half_stopped_after) : "");
  }
  return out;
}

std::string unplayed_rows(const ThreatReport& report) {
  std::string out = "| attack | why it is not simulated | tested by |\n| --- | --- | --- |\n";
  for (const UnsimulatedThreat& threat : report.unplayed) {
    out += fmt::format("| [{}](threat-model.md#{}) | {} | `{}` |\n", cell(threat.attack),
                       threat.threat, cell(threat.reason), threat.test);
  }
  return out;
}

using report::escape;
using report::table_html;

/// Moves the part in brackets to a second line, as in "18 h (12 h to 20 h)".
std::string two_lines(std::string_view words) {
  const std::size_t bracket = std::min(words.find(" ("), words.size());
  std::string out(words.substr(0, bracket));
  if (bracket < words.size()) out += fmt::format("<small>{}</small>", words.substr(bracket + 1));
  for (std::size_t at = out.find(" %"); at != std::string::npos; at = out.find(" %", at))
    out.replace(at, 1, "&nbsp;");
  return out;
}

/// Draws the confidence interval as a band, and the measured rate as a line within it.
std::string interval_bar(const Share& share, std::string_view kind) {
  if (share.tries == 0) return {};
  const std::string words = fmt::format("{} of {}", share_words(share), share.tries);
  return fmt::format(R"(<span class="bar {}"><i style="left:{:.1f}%;width:{:.1f}%"></i>)"
                     R"(<b style="left:{:.1f}%"></b></span>{})",
                     kind, 100 * share.low(), 100 * (share.high() - share.low()),
                     100 * share.value(), two_lines(words));
}

std::string attack_row(const AttackResult& attack) {
  std::string out =
      fmt::format(R"(<tr class="{}"><td class="w">{}<small><code>{}</code>, on {}; passes where {})"
                  "</small></td>",
                  attack.passed.count == 0 ? "ok" : "bad", escape(attack.attack),
                  escape(attack.threat), escape(attack.ground), escape(attack.passes));
  out += fmt::format(R"(<td class="m" title="passed">{}</td>)", interval_bar(attack.passed, "p"));
  out += fmt::format(R"(<td class="m" title="noticed">{}</td>)",
                     attack.noticed ? interval_bar(attack.noticed_share(), "n") : "");
  out += fmt::format(R"(<td title="noticed after">{}</td>)",
                     attack.noticed_after ? two_lines(median_words(*attack.noticed_after)) : "");
  out += fmt::format(R"(<td title="by">{}</td>)", escape(sign_words(attack)));
  out += fmt::format("<td title=\"kept running for\">{}</td></tr>\n",
                     attack.worked_on ? two_lines(median_words(*attack.worked_on)) : "");
  return out;
}

std::string attack_table(const ThreatReport& report, bool passed) {
  std::string rows;
  for (const AttackResult& attack : report.attacks)
    if ((attack.passed.count > 0) == passed) rows += attack_row(attack);
  if (rows.empty()) return "<p>None.</p>\n";
  return table_html(
      "<th>attack</th><th>passed</th><th>noticed</th><th>after</th>"
      "<th>by</th><th>kept running for</th>",
      rows);
}

std::string alarm_table(const ThreatReport& report) {
  std::string out;
  for (const FalseAlarm& alarm : report.alarms) {
    out += fmt::format(
        "<tr><td class=\"w\">{}</td><td title=\"seen by\">{}</td><td class=\"w\">{}</td></tr>\n",
        escape(alarm.sign), escape(alarm.seen_by), interval_bar(alarm.chips, "n"));
  }
  return table_html("<th>signal</th><th>seen by</th><th>honest GPUs</th>", out);
}

std::string cost_table(const ThreatReport& report) {
  std::string out;
  for (const HonestCost& cost : report.costs) {
    out += fmt::format(R"(<tr><td class="w">{}</td><td title="hours refused">{:.1f}</td>)",
                       escape(cost.run), cost.refused_hours);
    out += fmt::format(
        R"(<td title="hours suspended">{:.0f}</td><td title="hours broken">{:.1f}</td>)",
        cost.suspended_hours, cost.broken_hours);
    out += fmt::format(R"(<td title="lapsed">{}</td><td title="requests a day">{:.1f}</td>)",
                       two_lines(share_words(cost.lapsed)), cost.requests);
    out += fmt::format("<td title=\"half stopped after\">{}</td></tr>\n",
                       cost.half_stopped_after ? to_words(*cost.half_stopped_after) : "");
  }
  return table_html(
      "<th>fleet</th><th>hours refused</th><th>suspended</th><th>broken</th>"
      "<th>lapsed</th><th>requests a day</th><th>half stopped after</th>",
      out);
}

std::string unplayed_table(const ThreatReport& report) {
  std::string out;
  for (const UnsimulatedThreat& threat : report.unplayed) {
    out += fmt::format(
        "<tr><td class=\"w\">{}<small><code>{}</code></small></td><td>{}</td><td title=\"tested "
        "by\"><code>{}</code></td></tr>\n",
        escape(threat.attack), escape(threat.threat), escape(threat.reason), escape(threat.test));
  }
  return table_html("<th>attack</th><th>why it is not simulated</th><th>tested by</th>", out);
}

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

std::string to_markdown(const ThreatReport& report) {
  std::string out = fmt::format("{}\n\nGenerated by `{}`. {}\n\n", summary_words(report),
                                command_words(report), method_words);
  out += "### Not stopped\n\n" + attack_rows(report, true);
  out += "\n### Stopped in every attempt\n\n" + attack_rows(report, false);
  out += "\n### False alerts\n\n" + base_rate_words(report) + "\n\n" + alarm_rows(report);
  out += "\n### Cost to honest operators\n\nTimes are in hours per GPU per year.\n\n" +
         cost_rows(report);
  return out + "\n### Not simulated\n\n" + unplayed_rows(report);
}

std::optional<std::string> replace_tables(std::string_view page, std::string_view tables) {
  const std::size_t begin = page.find(begin_mark);
  const std::size_t end = page.find(end_mark);
  if (begin == std::string_view::npos || end == std::string_view::npos || end < begin) return {};
  return fmt::format("{}{}\n{}\n{}", page.substr(0, begin), begin_mark, tables, page.substr(end));
}

std::string to_html(const ThreatReport& report) {
  std::string out = fmt::format("<h1>Attack results</h1>\n<p>{}</p>\n", summary_words(report));
  out += fmt::format("<p class=\"soft\">Generated by <code>{}</code>. {}</p>\n",
                     command_words(report), method_words);
  out += "<h2>Not stopped</h2>\n" + attack_table(report, true);
  out += "<h2>Stopped in every attempt</h2>\n" + attack_table(report, false);
  out += "<h2>False alerts</h2>\n<p>" + base_rate_words(report) + "</p>\n" + alarm_table(report);
  out += "<h2>Cost to honest operators</h2>\n<p>Times are in hours per GPU per year.</p>\n" +
         cost_table(report);
  out += "<h2>Not simulated</h2>\n" + unplayed_table(report);
  return report::Page{.style = report::PageStyle::threats, .title = "Attack results"}.render(out);
}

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
