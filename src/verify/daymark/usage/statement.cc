#include "daymark/usage/statement.h"

#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/json.h"
#include "daymark/base/seconds.h"
#include "daymark/base/text.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/usage/statement_columns.h"
#include "daymark/usage/statement_tally_internal.h"

namespace daymark::usage {
namespace {

using Records = std::span<const ledger::UsageRecord>;

/// True if the ledger consists of exactly these records.
bool is_whole_ledger(Records records, const ledger::Head& head) {
  // The GPU has already checked that each record is plausible, and only it knows its peak.
  constexpr ledger::Peak any{{std::numeric_limits<std::uint64_t>::max()}};
  ledger::SumTree tree(any);
  const bool all = std::ranges::all_of(
      records, [&](const ledger::UsageRecord& record) { return tree.append(record).has_value(); });
  return all && tree.head() == head;
}

}  // namespace

bool Statement::is_proven() const {
  return std::ranges::all_of(chips, [](const ChipCoverage& chip) {
    return chip.is_proven && chip.is_complete && !chip.up_to;
  });
}

Result<Statement> state_usage(std::span<const ChipRecords> chips, const StatementOptions& options,
                              const JobLabels& labels) {
  internal::Tally tally(options, labels);
  std::vector<ChipCoverage> coverage;
  for (const ChipRecords& chip : chips) {
    const std::uint64_t counted = chip.ledger.size.value;
    const Records attested =
        Records(chip.records).first(std::min<std::size_t>(chip.records.size(), counted));
    DAYMARK_CHECK(tally.add(chip.name, attested, chip.activity));
    const bool is_whole = is_whole_ledger(attested, chip.ledger);
    coverage.push_back(
        {chip.name, counted, attested.size(), chip.ledger.totals, is_whole, is_whole});
    const TimeRange range = internal::recorded_range(chip, true, month_named(options.month));
    coverage.back().time = internal::divide_time(attested, range);
  }
  DAYMARK_TRY(Statement out, std::move(tally).finish());
  out.chips = std::move(coverage);
  out.time = internal::total_time(out.chips);
  return out;
}

namespace {

using nlohmann::ordered_json;

constexpr double operations_counted = 1e12;

ordered_json sums_json(const ledger::Sums& use) {
  return {{"chip_seconds", static_cast<double>(use.chip_millis.value) / 1000},
          {"joules", use.joules.value},
          {"flop_low", static_cast<double>(use.ops_low.value) * operations_counted},
          {"flop_high", static_cast<double>(use.ops_high.value) * operations_counted}};
}

ordered_json time_json(const std::optional<GpuTime>& time) {
  if (!time) return {};
  return {{"in_fleet_seconds", seconds_in(time->in_fleet())},
          {"allocated_seconds", seconds_in(time->allocated)},
          {"free_seconds", seconds_in(time->free)},
          {"unmetered_seconds", seconds_in(time->unmetered)}};
}

bool has_activity(const StatementLine& line) {
  return line.activity.known != Millis{};
}

ordered_json item_json(const StatementLine& line) {
  ordered_json out;
  for (const StatementColumn& column : statement_columns())
    out[std::string(column.name)] = line.*column.text;
  out["records"] = line.records;
  out.update(sums_json(line.use));
  out["utilisation"] = has_activity(line) ? ordered_json(line.activity.mean()) : ordered_json();
  out["idle_seconds"] =
      has_activity(line) ? ordered_json(seconds_in(line.activity.idle)) : ordered_json();
  return out;
}

ordered_json item_json(const ChipCoverage& chip) {
  return {{"chip", chip.name},
          {"counted", chip.counted},
          {"kept", chip.kept},
          {"proven", chip.is_proven},
          {"complete", chip.is_complete},
          {"totals", sums_json(chip.totals)},
          {"up_to", chip.up_to ? ordered_json(to_rfc3339(*chip.up_to)) : ordered_json()},
          {"time", time_json(chip.time)}};
}

ordered_json item_json(const StatementOpening& opening) {
  const RecordedOpening& what = opening.what;
  ordered_json out{{"chip", opening.chip}, {"time", to_rfc3339(what.from)}};
  if (what.until == UnixMillis{}) return out;
  out.update({{"until", to_rfc3339(what.until)}, {"user", what.user}, {"reason", what.reason}});
  return out;
}

/// Without a label, the signed record still shows that there was an attempt, and when.
ordered_json item_json(const StatementRefusal& refusal) {
  const RefusedAttempt& what = refusal.what;
  ordered_json out{{"chip", refusal.chip}, {"time", to_rfc3339(what.when)}};
  if (what.device.empty()) return out;
  out.update({{"device", what.device},
              {"times", what.times},
              {"user", what.user},
              {"process", what.process},
              {"program", what.program},
              {"group", what.group}});
  return out;
}

template <class Items>
ordered_json items_json(const Items& items) {
  ordered_json out = ordered_json::array();
  for (const auto& item : items)
    out.push_back(item_json(item));
  return out;
}

/// Returns the text that people see for a cell, which explains an empty one and `not_known`.
std::string shown(const std::string& text) {
  if (text.empty()) return "(no job)";
  return text == not_known ? "(unknown)" : text;
}

std::vector<std::string> with_sums(std::vector<std::string> cells, const ledger::Sums& use) {
  cells.insert(cells.end(),
               {fmt::format("{:.2f}", hours_of(use)), fmt::format("{:.3f}", kilowatt_hours_of(use)),
                std::to_string(use.ops_low.value), std::to_string(use.ops_high.value)});
  return cells;
}

std::string usage_table(const Statement& statement) {
  const auto groups = columns_asked(statement.options);
  std::vector<TextColumn> columns(groups.size());
  columns.insert(columns.end(),
                 {{Align::right, 10}, {Align::right, 9}, {Align::right, 13}, {Align::right, 13}});
  const bool shows_activity = std::ranges::any_of(statement.lines, has_activity);
  if (shows_activity) columns.insert(columns.end(), 2, {Align::right, 11});
  TextTable table(std::move(columns));
  std::vector<std::string> cells(groups.size());
  std::ranges::transform(groups, cells.begin(),
                         [](const StatementColumn& group) { return ascii_upper(group.name); });
  cells.insert(cells.end(), {"HOURS", "KWH", "TERA-OPS LOW", "HIGH"});
  if (shows_activity) cells.insert(cells.end(), {"UTILISATION", "IDLE HOURS"});
  table.add_row(cells);
  cells.resize(groups.size());
  for (const StatementLine& line : statement.lines) {
    std::ranges::transform(groups, cells.begin(), [&line](const StatementColumn& group) {
      return shown(line.*group.text);
    });
    std::vector<std::string> row = with_sums(cells, line.use);
    if (has_activity(line)) {
      row.insert(row.end(), {fmt::format("{:.0f}%", line.activity.mean() * 100),
                             fmt::format("{:.2f}", hours_in(line.activity.idle))});
    }
    table.add_row(row);
  }
  cells.assign(groups.size(), "");
  if (!cells.empty()) cells.front() = "total";
  table.add_row(with_sums(cells, statement.total));
  return table.str();
}

std::string words_of(const ChipCoverage& chip) {
  if (chip.is_proven && chip.is_complete && chip.up_to) {
    return fmt::format(
        "{}: the signature covers {} records, but only up to {}, because the month had not "
        "ended.\n",
        chip.name, chip.kept, to_rfc3339(*chip.up_to));
  }
  if (chip.is_proven && chip.counted == 0) return chip.name + " has no records yet.\n";
  if (chip.is_proven && chip.kept == chip.counted)
    return fmt::format("{}: the signature covers every record ({}).\n", chip.name, chip.kept);
  if (chip.is_proven) {
    return fmt::format("{}: the signature covers these {} records, out of {} in total. {}\n",
                       chip.name, chip.kept, chip.counted,
                       chip.is_complete ? "None of the others belongs in this report."
                                        : "The others are not included.");
  }
  return fmt::format(
      "{}: not proven: {} of its {} records are available; a record is missing or was changed. Its "
      "signed total is {:.2f} hours.\n",
      chip.name, chip.kept, chip.counted, hours_of(chip.totals));
}

std::string words_of(const StatementRefusal& refusal) {
  const RefusedAttempt& what = refusal.what;
  std::string out = fmt::format("  {} {}: ", to_rfc3339(what.when), refusal.chip);
  if (what.device.empty()) return out + "no details are available for this attempt\n";
  out += sanitise(what.program);
  if (!what.user.empty()) out += " run by " + sanitise(what.user);
  if (what.process != 0) out += fmt::format(" (process {})", what.process);
  out += fmt::format(", device {}, ", what.device);
  out += what.times == 1 ? "once" : fmt::format("{} times", what.times);
  if (!what.group.empty()) out += ", in cgroup " + sanitise(what.group);
  return out + "\n";
}

/// The newest comes last, as in a log.
std::string refusals_text(const Statement& statement) {
  constexpr std::size_t most = 20;
  const std::size_t count = statement.refusals.size();
  if (count == 0) return {};
  const std::size_t first = count > most ? count - most : 0;
  std::string out = fmt::format(
      "Refused attempts to open a GPU: {}{}\n", count,
      first == 0 ? "" : fmt::format(" (showing the last {}; use --json to list all)", most));
  for (std::size_t i = first; i < count; ++i)
    out += words_of(statement.refusals[i]);
  return out;
}

std::string openings_text(const Statement& statement) {
  if (statement.openings.empty()) return {};
  std::string out = "Emergency openings of the gate:\n";
  // Each GPU of a host has a record of the same opening.
  std::map<std::pair<UnixMillis, std::string>, std::string> gpus;
  for (const auto& [chip, what] : statement.openings) {
    std::string words = "no details are available for this opening";
    if (what.until != UnixMillis{}) {
      words = fmt::format("{}until {} at the latest: {}",
                          what.user.empty() ? "" : "by " + sanitise(what.user) + " ",
                          to_rfc3339(what.until), sanitise(what.reason));
    }
    std::string& names = gpus[{what.from, words}];
    names += (names.empty() ? "" : ", ") + chip;
  }
  for (const auto& [opening, names] : gpus)
    out += fmt::format("  {} {}: {}\n", to_rfc3339(opening.first), names, opening.second);
  return out;
}

std::string csv_line(const StatementLine& line) {
  return fmt::format("{},{},{},{},{:.4f},{:.4f},{},{},{},{},{}", line.month, csv_cell(line.chip),
                     csv_cell(line.job), line.records, hours_of(line.use),
                     kilowatt_hours_of(line.use), line.use.ops_low.value, line.use.ops_high.value,
                     csv_cell(line.user), csv_cell(line.account), csv_cell(line.partition));
}

}  // namespace

std::string to_json(const Statement& statement) {
  const ordered_json out{{"proven", statement.is_proven()},
                         {"lines", items_json(statement.lines)},
                         {"total", sums_json(statement.total)},
                         {"time", time_json(statement.time)},
                         {"chips", items_json(statement.chips)},
                         {"lacks_time_before_steps", statement.lacks_time_before_steps},
                         {"refused", items_json(statement.refusals)},
                         {"gate_openings", items_json(statement.openings)}};
  return print_json(out, 2);
}

std::string to_text(const Statement& statement) {
  std::string out = usage_table(statement);
  if (const std::optional<GpuTime>& time = statement.time) {
    out += fmt::format(
        "Of {:.2f} GPU hours, {:.2f} were allocated, {:.2f} free and {:.2f} unmetered.\n",
        hours_in(time->in_fleet()), hours_in(time->allocated), hours_in(time->free),
        hours_in(time->unmetered));
  }
  for (const ChipCoverage& chip : statement.chips)
    out += words_of(chip);
  if (statement.lacks_time_before_steps) {
    out +=
        "Slurm ran without PrologFlags=Contain, so the time before a job's first step on this node "
        "is missing from its hours.\n";
  }
  return out + refusals_text(statement) + openings_text(statement);
}

std::string to_csv(const Statement& statement) {
  std::string out =
      "month,chip,job,records,chip_hours,kwh,tera_operations_low,tera_operations_high,user,account,"
      "partition";
  const StatementOptions& options = statement.options;
  if (options.by_program) out += ",program";
  if (options.by_host) out += ",host";
  for (const StatementLine& line : statement.lines) {
    out += "\r\n" + csv_line(line);
    if (options.by_program) out += "," + csv_cell(line.program);
    if (options.by_host) out += "," + csv_cell(line.host);
  }
  return out + "\r\n";
}

}  // namespace daymark::usage
