#include <cmath>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/usage/billing/statement.h"

namespace daymark::billing {

namespace {

using StatementJson = nlohmann::ordered_json;

double json_seconds(Millis span) {
  return static_cast<double>(span.value) / 1000;
}

template <class Value>
StatementJson or_null(bool is_known, const Value& value) {
  return is_known ? StatementJson(value) : StatementJson();
}

StatementJson gpu_time_json(const GpuTime& time) {
  return {{"allocated_seconds", json_seconds(time.allocated)},
          {"free_seconds", json_seconds(time.free)},
          {"unmetered_seconds", json_seconds(time.unmetered)}};
}

StatementJson line_json(const Line& line, const Table& table, bool has_prices) {
  constexpr double operations_counted = 1e12;
  StatementJson out{{"state", name_of(line.state)}};
  for (std::size_t i = 0; i < line.names.size(); ++i)
    out[std::string(name_of(table.columns[i]))] = line.names[i];
  const Use& use = line.use;
  const bool is_known = use.activity.known != Millis{};
  out.update({{"gpu_seconds", json_seconds(use.held)},
              {"idle_seconds", or_null(is_known, json_seconds(use.activity.idle))},
              {"utilisation", or_null(is_known, use.activity.mean())},
              {"utilisation_known_seconds", json_seconds(use.activity.known)},
              {"joules", use.joules},
              {"flop_low", static_cast<double>(use.ops_low) * operations_counted},
              {"flop_high", static_cast<double>(use.ops_high) * operations_counted},
              {"cost", or_null(has_prices, std::round(line.cost * 100) / 100)}});
  return out;
}

StatementJson fleet_json(const Statement& statement) {
  const Coverage& fleet = statement.fleet;
  return {{"name", statement.fleet_name},
          {"fingerprint", to_hex(statement.charters.back())},
          {"trial", statement.is_trial},
          {"metering_only", statement.is_metering_only},
          {"gpus", fleet.gpus},
          {"unfinished_gpus", fleet.unfinished},
          {"in_fleet_seconds", json_seconds(fleet.in_fleet)},
          {"unmetered_seconds", json_seconds(fleet.unmetered)},
          {"outside_seconds", json_seconds(fleet.outside)}};
}

StatementJson scope_json(const Scope& scope) {
  const Period& period = scope.period;
  return {{"first_day", period.date_of(0)},
          {"last_day", period.date_of(period.days() - 1)},
          {"time_zone", period.zone},
          {"start", to_rfc3339(period.range().start)},
          {"end", to_rfc3339(period.range().end)},
          {"until", to_rfc3339(scope.until)}};
}

StatementJson commitment_json(const Statement& statement) {
  return {{"head", to_hex(statement.root)},
          {"index", statement.log_index.value},
          {"logged_at", to_rfc3339(statement.logged_at)}};
}

StatementJson gap_json(const GpuGap& gap) {
  const std::string until = to_rfc3339(gap.reported_until.value_or(UnixMillis{}));
  return {{"gpu", gap.gpu},
          {"unmetered_seconds", json_seconds(gap.unmetered)},
          {"unfinished", gap.is_unfinished},
          {"reported_until", or_null(gap.reported_until.has_value(), until)}};
}

}  // namespace

std::string to_json(const Statement& statement, Language language) {
  const Period& period = statement.scope.period;
  const Table& table = statement.tables.front();
  StatementJson out{
      {"summary", summary_of(statement, language)},
      {"complete", statement.is_complete()},
      {"lacks_time_before_steps", statement.lacks_time_before_steps},
      {"period", scope_json(statement.scope)},
      {"account", or_null(statement.account.has_value(), statement.account.value_or(""))},
      {"fleet", fleet_json(statement)},
      {"log", commitment_json(statement)},
      {"gpus", statement.gpus},
      {"simulated_gpus", statement.simulated_gpus},
      {"time", gpu_time_json(statement.time)},
      {"joules", statement.use.joules},
      {"cost", or_null(statement.currency.has_value(), table.cost())},
      {"currency", or_null(statement.currency.has_value(), statement.currency.value_or(""))},
      {"lines", StatementJson::array()},
      {"days", StatementJson::array()},
      {"gaps", StatementJson::array()},
      {"notes", notes_of(statement, language)}};
  for (const Line& line : table.lines)
    out["lines"].push_back(line_json(line, table, statement.currency.has_value()));
  for (std::size_t day = 0; day < statement.days.size(); ++day) {
    out["days"].push_back({{"date", period.date_of(day)}});
    out["days"].back().update(gpu_time_json(statement.days[day]));
  }
  for (const GpuGap& gap : statement.gaps)
    out["gaps"].push_back(gap_json(gap));
  return print_json(out, 2);
}

}  // namespace daymark::billing
