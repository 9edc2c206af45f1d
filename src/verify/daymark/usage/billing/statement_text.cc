// Statements in words and as tables for people.
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/usage/billing/phrases_internal.h"
#include "daymark/usage/billing/statement.h"

namespace daymark::billing {

namespace {

using usage::hours_in;

/// Less than this is printed as 0.00 hours.
constexpr Millis visible_time = seconds(18);

std::string gap_sentence(const GpuGap& gap, const Statement& statement, Language language) {
  const double unmetered = hours_in(gap.unmetered);
  if (!gap.is_unfinished) return phrase::gap.format(language, gap.gpu, unmetered);
  if (!gap.reported_until) return phrase::gap_silent.format(language, gap.gpu, unmetered);
  if (*gap.reported_until >= statement.scope.until)
    return phrase::gap_lacks_day.format(language, gap.gpu, unmetered);
  const UnixMillis second{gap.reported_until->value / 1000 * 1000};
  return phrase::gap_ends_early.format(language, gap.gpu, unmetered, to_rfc3339(second));
}

/// The largest gaps come first. While a period lasts, every GPU's summaries end early.
void add_gap_notes(const Statement& statement, Language language, std::vector<std::string>& out) {
  constexpr std::size_t gaps_max = 20;
  std::vector<const GpuGap*> gaps;
  for (const GpuGap& gap : statement.gaps) {
    if (gap.unmetered >= visible_time || (gap.is_unfinished && statement.has_ended()))
      gaps.push_back(&gap);
  }
  std::ranges::stable_sort(gaps, std::greater{}, [](const GpuGap* gap) {
    return std::pair(gap->is_unfinished, gap->unmetered);
  });
  for (std::size_t i = 0; i < std::min(gaps.size(), gaps_max); ++i)
    out.push_back(gap_sentence(*gaps[i], statement, language));
  if (gaps.size() > gaps_max)
    out.push_back(phrase::more_gaps.format(language, gaps.size() - gaps_max));
}

std::vector<std::string> heading_cells(const Statement& statement, const Table& table,
                                       Language language) {
  constexpr std::array titles{phrase::account_column,  phrase::user_column,
                              phrase::job_column,      phrase::partition_column,
                              phrase::program_column,  phrase::namespace_column,
                              phrase::workload_column, phrase::model_column,
                              phrase::host_column,     phrase::gpu_column};
  std::vector<std::string> out{phrase::state_column.format(language)};
  for (const Column column : table.columns)
    out.push_back(titles.at(static_cast<std::size_t>(column)).format(language));
  out.insert(out.end(),
             {phrase::hours_column.format(language), phrase::idle_column.format(language),
              phrase::utilisation_column.format(language), "kWh"});
  if (statement.currency) out.push_back(phrase::cost_column.format(language, *statement.currency));
  return out;
}

std::string kilowatt_hours_cell(const Use& use) {
  return fmt::format("{:.2f}", static_cast<double>(use.joules) / 3.6e6);
}

std::vector<std::string> line_cells(const Line& line, const Table& table, Language language) {
  constexpr std::array states{phrase::allocated, phrase::free, phrase::unmetered};
  std::vector<std::string> out{states.at(static_cast<std::size_t>(line.state)).format(language)};
  const bool is_job = line.state == State::allocated;
  for (std::size_t i = 0; i < line.names.size(); ++i) {
    const bool is_unknown = line.names[i].empty() && (is_job || describes_gpu(table.columns[i]));
    out.push_back(is_unknown ? phrase::unknown.format(language) : line.names[i]);
  }
  const Activity& activity = line.use.activity;
  const bool is_known = activity.known != Millis{};
  out.push_back(fmt::format("{:.2f}", hours_in(line.use.held)));
  out.push_back(is_known && is_job ? fmt::format("{}{:.2f}", line.lacks_utilisation() ? "≥ " : "",
                                                 hours_in(activity.idle))
                                   : "");
  out.push_back(is_known ? fmt::format("{:.0f}%", activity.mean() * 100) : "");
  out.push_back(line.state == State::unmetered ? "" : kilowatt_hours_cell(line.use));
  return out;
}

}  // namespace

std::string summary_of(const Statement& statement, Language language) {
  const Period& period = statement.scope.period;
  const Coverage& fleet = statement.fleet;
  const std::string first = period.date_of(0);
  const std::string last = period.date_of(period.days() - 1);
  std::string out =
      statement.account
          ? phrase::covers_account.format(language, *statement.account, statement.gpus, fleet.gpus,
                                          first, last, period.zone)
          : phrase::covers_fleet.format(language, fleet.gpus, first, last, period.zone);
  const auto add = [&](const Phrase& text, const auto&... values) {
    out += phrase::sentence_gap.format(language) + text.format(language, values...);
  };
  if (fleet.unmetered == Millis{}) {
    add(phrase::all_metered);
  } else if (fleet.unmetered < visible_time) {
    add(phrase::some_unmetered, phrase::almost_none, hours_in(fleet.in_fleet));
  } else {
    add(phrase::some_unmetered, fmt::format("{:.2f}", hours_in(fleet.unmetered)),
        hours_in(fleet.in_fleet));
  }
  if (!statement.has_ended()) {
    add(phrase::not_ended, to_rfc3339(statement.scope.until));
  } else if (fleet.unfinished != 0) {
    add(phrase::unfinished, fleet.unfinished);
  }
  if (statement.lacks_time_before_steps) add(phrase::before_steps);
  return out;
}

std::vector<std::string> notes_of(const Statement& statement, Language language) {
  constexpr std::size_t root_digits = 16;
  std::vector<std::string> out;
  const auto add = [&](const Phrase& text, const auto&... values) {
    out.push_back(text.format(language, values...));
  };
  if (const GpuTime& time = statement.time; !statement.account) {
    add(phrase::time_division, hours_in(time.in_fleet()), hours_in(time.allocated),
        hours_in(time.free), hours_in(time.unmetered));
  }
  add_gap_notes(statement, language, out);
  const auto shown =
      static_cast<std::uint64_t>(std::ranges::count(statement.gaps, true, &GpuGap::is_unfinished));
  if (statement.has_ended() && statement.fleet.unfinished > shown)
    add(phrase::others_unfinished, statement.fleet.unfinished - shown);
  if (statement.fleet.outside >= visible_time)
    add(phrase::outside, hours_in(statement.fleet.outside));
  add(phrase::sharing);
  if (statement.simulated_gpus != 0) add(phrase::simulated, statement.simulated_gpus);
  if (statement.gpus_without_orders != 0)
    add(phrase::without_orders, statement.gpus_without_orders);
  if (statement.exported_gpus != 0) add(phrase::exported, statement.exported_gpus);
  if (statement.unsigned_jobs != 0) add(phrase::unsigned_jobs, statement.unsigned_jobs);
  for (const auto& [model, price] : statement.prices)
    add(phrase::price, model, price, statement.currency.value_or(""));
  if (statement.currency) add(phrase::prices);
  if (statement.account) add(phrase::exclusive);
  add(phrase::committed, to_hex(statement.root).substr(0, root_digits), statement.log_index.value,
      to_rfc3339(statement.logged_at));
  add(phrase::fleet, statement.fleet_name, to_hex(statement.charters.back()));
  if (statement.charters.size() > 1)
    add(phrase::first_fingerprint, to_hex(statement.charters.front()));
  if (statement.is_trial) add(phrase::trial);
  if (statement.is_metering_only) add(phrase::metering_only);
  return out;
}

std::vector<std::vector<std::string>> cells_of(const Statement& statement, const Table& table,
                                               Language language) {
  std::vector<std::vector<std::string>> out{heading_cells(statement, table, language)};
  for (const Line& line : table.lines) {
    out.push_back(line_cells(line, table, language));
    if (!statement.currency) continue;
    out.back().push_back(line.state == State::allocated
                             ? fmt::format("{:.2f}", std::round(line.cost * 100) / 100)
                             : "");
  }
  std::vector<std::string>& total = out.emplace_back(table.columns.size() + 1);
  total.front() = phrase::total.format(language);
  total.insert(total.end(), {fmt::format("{:.2f}", hours_in(statement.time.in_fleet())), "", "",
                             kilowatt_hours_cell(statement.use)});
  if (statement.currency) total.push_back(fmt::format("{:.2f}", table.cost()));
  return out;
}

std::string to_text(const Statement& statement, Language language) {
  constexpr std::size_t number_columns = 5;
  const Table& first = statement.tables.front();
  std::vector<TextColumn> columns(first.columns.size() + 1);
  columns.insert(columns.end(), number_columns, {Align::right});
  TextTable table(std::move(columns));
  std::vector<std::vector<std::string>> rows = cells_of(statement, first, language);
  for (std::string& title : rows.front())
    title = ascii_upper(title);
  for (std::vector<std::string>& row : rows)
    table.add_row(std::move(row));
  std::string out = summary_of(statement, language) + "\n\n" + table.str() + "\n";
  for (const std::string& note : notes_of(statement, language))
    out += note + "\n";
  return out;
}

}  // namespace daymark::billing
