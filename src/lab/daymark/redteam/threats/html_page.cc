// Renders attack results as a self-contained HTML page, with successful attacks first.
#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/redteam/threats/wording_internal.h"
#include "daymark/report/svg.h"

namespace daymark::threats {

namespace {

using report::xml_text;

constexpr std::string_view threat_style = R"(<style>
:root{color-scheme:light dark;--ink:#22303c;--soft:#5c6770;--line:#dde3e8;--paper:#fbfcfd;
--card:#fff;--track:#e9edf0;--bad:#c8553d;--ok:#2a9d8f;--seen:#33618f}
@media (prefers-color-scheme:dark){:root{--ink:#e3e9ed;--soft:#a3b0b9;--line:#3a4650;
--paper:#161c21;--card:#1f272e;--track:#303b44;--bad:#e5806a;--ok:#4fc3b3;--seen:#7fb2dd}}
*{box-sizing:border-box}body{margin:0;background:var(--paper);color:var(--ink);
font:16px/1.5 system-ui,sans-serif}
main{max-width:1120px;margin:0 auto;padding:24px 20px 60px}h1{font-size:28px;margin:8px 0}
h2{font-size:21px;margin:36px 0 6px}p{max-width:78ch;margin:8px 0}.soft,small{color:var(--soft)}
small{display:block;font-size:13px}
.table{background:var(--card);border:1px solid var(--line);border-radius:10px;padding:6px 14px;
margin:12px 0}
table{border-collapse:collapse;width:100%;font-size:14px;font-variant-numeric:tabular-nums}
th,td{text-align:left;vertical-align:top;padding:8px 10px 8px 0;border-bottom:1px solid var(--line)}
th{color:var(--soft);font-weight:600}tr:last-child td{border-bottom:0}
.w{width:34%}.m{width:19%}code{font-size:13px;overflow-wrap:anywhere}
.bar{display:block;position:relative;height:10px;margin:6px 0 3px;background:var(--track);
border-radius:3px;print-color-adjust:exact}
.bar i{position:absolute;top:0;height:10px;min-width:2px;opacity:.45;background:var(--seen)}
.bar b{position:absolute;top:-2px;height:14px;width:3px;margin-left:-1px;background:var(--seen)}
.ok .p i,.ok .p b{background:var(--ok)}.bad .p i,.bad .p b{background:var(--bad)}
@media (max-width:720px){thead{display:none}table,tbody,tr,td{display:block;width:100%}
tr{padding:10px 0;border-bottom:1px solid var(--line)}tr:last-child{border:0}
td,.w,.m{border:0;padding:3px 0;width:100%}td:empty{display:none}
td[title]::before{content:attr(title) ": ";color:var(--soft)}}
</style>)";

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
                  attack.passed.count == 0 ? "ok" : "bad", xml_text(attack.attack),
                  xml_text(attack.threat), xml_text(attack.ground), xml_text(attack.passes));
  out += fmt::format(R"(<td class="m" title="passed">{}</td>)", interval_bar(attack.passed, "p"));
  out += fmt::format(R"(<td class="m" title="noticed">{}</td>)",
                     attack.noticed ? interval_bar(attack.noticed_share(), "n") : "");
  out += fmt::format(R"(<td title="noticed after">{}</td>)",
                     attack.noticed_after ? two_lines(median_words(*attack.noticed_after)) : "");
  out += fmt::format(R"(<td title="by">{}</td>)", xml_text(sign_words(attack)));
  out += fmt::format("<td title=\"kept running for\">{}</td></tr>\n",
                     attack.worked_on ? two_lines(median_words(*attack.worked_on)) : "");
  return out;
}

std::string attack_table(const ThreatReport& report, bool passed) {
  std::string rows;
  for (const AttackResult& attack : report.attacks)
    if ((attack.passed.count > 0) == passed) rows += attack_row(attack);
  if (rows.empty()) return "<p>None.</p>\n";
  return R"(<div class="table"><table><thead><tr><th>attack</th><th>passed</th><th>noticed</th>)"
         "<th>after</th><th>by</th><th>kept running for</th></tr></thead>\n<tbody>" +
         rows + "</tbody></table></div>\n";
}

std::string alarm_table(const ThreatReport& report) {
  std::string out =
      R"(<div class="table"><table><thead><tr><th>signal</th><th>seen by</th><th>honest GPUs</th>)"
      "</tr></thead>\n<tbody>";
  for (const FalseAlarm& alarm : report.alarms) {
    out += fmt::format(
        "<tr><td class=\"w\">{}</td><td title=\"seen by\">{}</td><td class=\"w\">{}</td></tr>\n",
        xml_text(alarm.sign), xml_text(alarm.seen_by), interval_bar(alarm.chips, "n"));
  }
  return out + "</tbody></table></div>\n";
}

std::string cost_table(const ThreatReport& report) {
  std::string out = R"(<div class="table"><table><thead><tr><th>fleet</th><th>hours refused</th>)"
                    "<th>suspended</th><th>broken</th><th>lapsed</th><th>requests a "
                    "day</th><th>half stopped after</th></tr></thead>\n"
                    "<tbody>";
  for (const HonestCost& cost : report.costs) {
    out += fmt::format(R"(<tr><td class="w">{}</td><td title="hours refused">{:.1f}</td>)",
                       xml_text(cost.run), cost.refused_hours);
    out += fmt::format(
        R"(<td title="hours suspended">{:.0f}</td><td title="hours broken">{:.1f}</td>)",
        cost.suspended_hours, cost.broken_hours);
    out += fmt::format(R"(<td title="lapsed">{}</td><td title="requests a day">{:.1f}</td>)",
                       two_lines(share_words(cost.lapsed)), cost.requests);
    out += fmt::format("<td title=\"half stopped after\">{}</td></tr>\n",
                       cost.half_stopped_after ? to_words(*cost.half_stopped_after) : "");
  }
  return out + "</tbody></table></div>\n";
}

std::string unplayed_table(const ThreatReport& report) {
  std::string out =
      R"(<div class="table"><table><thead><tr><th>attack</th><th>why it is not simulated</th>)"
      "<th>tested by</th></tr>"
      "</thead>\n<tbody>";
  for (const UnsimulatedThreat& threat : report.unplayed) {
    out += fmt::format(
        "<tr><td class=\"w\">{}<small><code>{}</code></small></td><td>{}</td><td title=\"tested "
        "by\"><code>{}</code></td></tr>\n",
        xml_text(threat.attack), xml_text(threat.threat), xml_text(threat.reason),
        xml_text(threat.test));
  }
  return out + "</tbody></table></div>\n";
}

}  // namespace

std::string to_html(const ThreatReport& report) {
  std::string out = fmt::format(
      "<!doctype html>\n"
      "<html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
      "content=\"width=device-width,initial-scale=1\"><title>Attack results</title>{}</head>\n"
      "<body><main>\n"
      "<h1>Attack results</h1>\n"
      "<p>{}</p>\n",
      threat_style, summary_words(report));
  out += fmt::format("<p class=\"soft\">Generated by <code>{}</code>. {}</p>\n",
                     command_words(report), method_words);
  out += "<h2>Not stopped</h2>\n" + attack_table(report, true);
  out += "<h2>Stopped in every attempt</h2>\n" + attack_table(report, false);
  out += "<h2>False alerts</h2>\n<p>" + base_rate_words(report) + "</p>\n" + alarm_table(report);
  out += "<h2>Cost to honest operators</h2>\n<p>Times are in hours per GPU per year.</p>\n" +
         cost_table(report);
  out += "<h2>Not simulated</h2>\n" + unplayed_table(report);
  return out + "</main></body></html>\n";
}

}  // namespace daymark::threats
