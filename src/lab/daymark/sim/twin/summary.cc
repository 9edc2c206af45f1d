#include "daymark/sim/twin/summary.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/base/text_table.h"
#include "daymark/sim/twin/timeline.h"

namespace daymark::twin {

namespace {

/// Returns the upper median, or 0 if there are no values.
Millis median(std::vector<Millis> values) {
  if (values.empty()) return {};
  const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
  std::ranges::nth_element(values, middle);
  return *middle;
}

BehaviourSummary summary_of(const std::string& conduct,
                            const std::vector<const ChipOutcome*>& chips) {
  BehaviourSummary out;
  out.conduct = conduct;
  out.chips = chips.size();
  std::vector<Millis> worked;
  std::vector<Millis> noticed;
  std::array<std::uint64_t, sign_count> signs{};
  for (const ChipOutcome* const chip : chips) {
    if (chip->was_wrong) worked.push_back(chip->worked_after);
    out.stopped += chip->was_wrong && chip->stopped ? 1U : 0U;
    if (!chip->noticed) continue;
    noticed.push_back(chip->noticed_after);
    ++signs.at(static_cast<std::size_t>(chip->sign));
  }
  out.wrong = worked.size();
  out.noticed = noticed.size();
  if (!worked.empty()) out.worked_most = std::ranges::max(worked);
  out.worked_median = median(std::move(worked));
  out.noticed_median = median(std::move(noticed));
  out.usual_sign = static_cast<Sign>(std::ranges::max_element(signs) - signs.begin());
  return out;
}

std::string hours_of(Millis span) {
  return fmt::format("{:.1f} h", in_hours(span));
}

std::string share_of(double part, double whole) {
  return fmt::format("{:.2f} %", whole > 0 ? 100 * part / whole : 0);
}

std::string honest_text(const HonestOutcome& honest) {
  const std::string out = fmt::format(
      "Compliant GPUs: {}, running {} of the time.\n"
      "  powered off (broken, restarting or being moved): {}; blocked by a rule: {}\n"
      "  licence lapsed: {}; failed permanently: {}; suspended by an order: {}\n",
      honest.chips, share_of(honest.worked_hours, honest.hours),
      share_of(honest.broken_hours, honest.hours), share_of(honest.refused_hours, honest.hours),
      honest.lapsed, honest.failed, honest.suspended);
  std::string alarms;
  for (std::size_t i = 0; i < sign_count; ++i) {
    if (honest.alarms[i] == 0) continue;
    alarms += fmt::format("{}{} {}", alarms.empty() ? "" : ", ", name_of(static_cast<Sign>(i)),
                          honest.alarms[i]);
  }
  return out + fmt::format("  false alerts: {}\n", alarms.empty() ? "none" : alarms);
}

std::string others_text(const std::vector<ChipOutcome>& others) {
  if (others.empty()) return {};
  TextTable table({{Align::left, 23},
                   {Align::right, 6},
                   {Align::right},
                   {Align::right, 8},
                   {Align::right, 10}});
  table.add_line("");
  table.add_row(
      {"Stolen or misused", "GPUs", "kept running: median, max", "noticed", "after", "mostly by"});
  for (const BehaviourSummary& one : summarize(others)) {
    const std::string worked =
        one.wrong == 0 ? "-" : hours_of(one.worked_median) + ", " + hours_of(one.worked_most);
    const bool noticed = one.noticed != 0;
    table.add_row({one.conduct, std::to_string(one.chips), worked, std::to_string(one.noticed),
                   noticed ? hours_of(one.noticed_median) : "-",
                   std::string(noticed ? name_of(one.usual_sign) : "-")});
  }
  return table.str();
}

std::string load_text(const FleetOutcome& outcome) {
  LoadPoint most;
  for (const LoadPoint& point : outcome.load) {
    most.requests = std::max(most.requests, point.requests);
    most.leaves = std::max(most.leaves, point.leaves);
    most.sessions = std::max(most.sessions, point.sessions);
  }
  return fmt::format(
      "\n"
      "Peak server load per {}: {} requests, {} leaves, {} beacon sessions.\n"
      "  log entries: {}; messages to governors: {}\n",
      hours_of(outcome.plan.step), most.requests, most.leaves, most.sessions, outcome.log_entries,
      outcome.governor_messages);
}

std::string rules_text(const std::vector<Violation>& breaches, const std::string& replay) {
  if (breaches.empty()) return "\nNo guarantee was violated.\n";
  constexpr std::size_t shown_most = 10;
  std::string out = fmt::format("\nGUARANTEES VIOLATED: {}\n", breaches.size());
  for (const Violation& one : std::span(breaches).first(std::min(shown_most, breaches.size()))) {
    out += fmt::format("  {} by GPU {} after {}: {}\n    to replay: {} --only {}\n",
                       name_of(one.rule), one.chip, hours_of(one.at), one.detail, replay, one.chip);
  }
  return out;
}

}  // namespace

std::vector<BehaviourSummary> summarize(const std::vector<ChipOutcome>& others) {
  std::map<std::string, std::vector<const ChipOutcome*>> by_behaviour;
  for (const ChipOutcome& chip : others)
    by_behaviour[chip.conduct].push_back(&chip);
  std::vector<BehaviourSummary> out;
  out.reserve(by_behaviour.size());
  for (const auto& [conduct, chips] : by_behaviour)
    out.push_back(summary_of(conduct, chips));
  return out;
}

std::string to_text(const FleetOutcome& outcome, const std::string& replay) {
  const TwinPlan& plan = outcome.plan;
  const std::string signatures = outcome.ideal_signatures ? "ideal" : "real";
  const std::string fleet =
      plan.only ? fmt::format("The site of GPU {} in a fleet of {} GPUs", *plan.only, plan.chips)
                : fmt::format("{} GPUs", plan.chips);
  return fmt::format(
             "{} for {:.1f} days, seed {}; real governors and authorities, {} signatures.\n", fleet,
             in_hours(plan.span) / 24, plan.seed, signatures) +
         honest_text(outcome.honest) + others_text(outcome.others) + load_text(outcome) +
         rules_text(outcome.breaches, replay);
}

report::Plot load_plot(const FleetOutcome& outcome) {
  const std::array<std::pair<const char*, std::uint64_t LoadPoint::*>, 4> drawn{
      {{"GPUs running", &LoadPoint::working},
       {"renewal requests", &LoadPoint::requests},
       {"leaves written", &LoadPoint::leaves},
       {"beacon sessions", &LoadPoint::sessions}}};
  report::Plot out;
  out.title = fmt::format("{} GPUs, seed {}", outcome.plan.chips, outcome.plan.seed);
  out.x.title = "hours";
  out.y.title = fmt::format("per {}", hours_of(outcome.plan.step));
  out.y.is_logarithmic = true;
  for (const auto& [name, member] : drawn) {
    report::PlotLine line;
    line.name = name;
    for (const LoadPoint& point : outcome.load)
      line.points.push_back({in_hours(point.at), static_cast<double>(point.*member)});
    out.lines.push_back(std::move(line));
  }
  return out;
}

}  // namespace daymark::twin
