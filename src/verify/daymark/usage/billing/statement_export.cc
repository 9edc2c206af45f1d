// Prints statements as CSV and JSON, for spreadsheets and billing systems.
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/seconds.h"
#include "daymark/base/time.h"
#include "daymark/usage/billing/statement.h"

namespace daymark::billing {
namespace {

using CsvRow = std::vector<std::pair<std::string_view, std::string>>;

/// Appends the row's names or its cells.
void add_csv_row(const CsvRow& row, bool as_heading, std::string& out) {
  for (const auto& [name, cell] : row)
    out.append(as_heading ? name : cell).push_back(',');
  out.back() = '\r';
  out += '\n';
}

std::string decimal_cell(bool is_known, double value) {
  return is_known ? fmt::format("{:.4f}", value) : "";
}

CsvRow statement_row(const Statement& statement, const Table& table, const Line& line) {
  const Period& period = statement.scope.period;
  CsvRow out{{"first_day", period.date_of(0)},
             {"last_day", period.date_of(period.days() - 1)},
             {"time_zone", csv_cell(period.zone)},
             {"complete", statement.is_complete() ? "true" : "false"},
             {"state", std::string(name_of(line.state))}};
  for (std::size_t i = 0; i < table.columns.size(); ++i)
    out.emplace_back(name_of(table.columns[i]), csv_cell(line.names[i]));
  const Use& use = line.use;
  const bool is_known = use.activity.known != Millis{};
  const bool is_metered = line.state != State::unmetered;
  const bool has_idle = is_known && line.state == State::allocated && !line.lacks_utilisation();
  out.insert(out.end(), {{"gpu_hours", decimal_cell(true, usage::hours_in(use.held))},
                         {"idle_hours", decimal_cell(has_idle, usage::hours_in(use.activity.idle))},
                         {"utilisation", decimal_cell(is_known, use.activity.mean())},
                         {"kwh", decimal_cell(is_metered, static_cast<double>(use.joules) / 3.6e6)},
                         {"tera_operations_low", is_metered ? std::to_string(use.ops_low) : ""},
                         {"tera_operations_high", is_metered ? std::to_string(use.ops_high) : ""}});
  if (!statement.currency) return out;
  out.emplace_back("cost", fmt::format("{:.2f}", std::round(line.cost * 100) / 100));
  out.emplace_back("currency", *statement.currency);
  return out;
}

/// An empty cell is null. There are no discounts, so all four costs are the same.
CsvRow focus_row(const Statement& statement, const Table& table, const Line& line, double price) {
  std::map<Column, std::string> names;
  nlohmann::ordered_json tags = nlohmann::ordered_json::object();
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    names[table.columns[i]] = line.names[i];
    if (!line.names[i].empty()) tags[std::string(name_of(table.columns[i]))] = line.names[i];
  }
  const std::string account =
      csv_cell(names[Column::account].empty() ? "(unknown)" : names[Column::account]);
  const std::string model = csv_cell(names[Column::model]);
  const std::string provider = csv_cell(statement.fleet_name);
  const std::string hours = fmt::format("{:.9f}", usage::hours_in(line.use.held));
  const std::string cost = fmt::format("{:.9f}", line.cost);
  const std::string unit_price = fmt::format("{:.9f}", price);
  const TimeRange period = statement.scope.period.range();
  return {{"BilledCost", cost},
          {"BillingAccountId", account},
          {"BillingAccountName", account},
          {"BillingCurrency", statement.currency.value_or("")},
          {"BillingPeriodEnd", to_rfc3339_seconds(period.end)},
          {"BillingPeriodStart", to_rfc3339_seconds(period.start)},
          {"ChargeCategory", "Usage"},
          {"ChargeClass", ""},
          {"ChargeDescription", csv_cell("Allocated GPU hours on " + names[Column::model])},
          {"ChargeFrequency", "Usage-Based"},
          {"ChargePeriodEnd", to_rfc3339_seconds(statement.scope.until)},
          {"ChargePeriodStart", to_rfc3339_seconds(period.start)},
          {"ConsumedQuantity", hours},
          {"ConsumedUnit", "GPU-Hours"},
          {"ContractedCost", cost},
          {"ContractedUnitPrice", unit_price},
          {"EffectiveCost", cost},
          {"InvoiceIssuerName", provider},
          {"ListCost", cost},
          {"ListUnitPrice", unit_price},
          {"PricingCategory", "Standard"},
          {"PricingQuantity", hours},
          {"PricingUnit", "GPU-Hours"},
          {"ProviderName", provider},
          {"PublisherName", provider},
          {"ServiceCategory", "Compute"},
          {"ServiceName", "GPU time"},
          {"ServiceSubcategory", "Other (Compute)"},
          {"SkuId", model},
          {"SkuPriceId", csv_cell(fmt::format("{} at {}", names[Column::model], price))},
          {"Tags", csv_cell(print_json(tags))},
          {"x_Complete", statement.is_complete() ? "true" : "false"},
          {"x_LedgerHead", to_hex(statement.root)}};
}

Line empty_line(const Table& table) {
  return {State::allocated, std::vector<std::string>(table.columns.size()), {}};
}

}  // namespace

std::string to_csv(const Statement& statement) {
  const Table& table = statement.tables.front();
  std::string out;
  add_csv_row(statement_row(statement, table, empty_line(table)), true, out);
  for (const Line& line : table.lines)
    add_csv_row(statement_row(statement, table, line), false, out);
  return out;
}

std::vector<Column> focus_columns(std::vector<Column> columns) {
  std::erase_if(columns, [](Column one) { return one == Column::account || one == Column::model; });
  columns.insert(columns.begin(), {Column::account, Column::model});
  return columns;
}

std::string to_focus(const Statement& statement, const Table& table, const PriceList& prices) {
  std::string out;
  add_csv_row(focus_row(statement, table, empty_line(table), 0), true, out);
  for (const Line& line : table.lines) {
    if (line.state != State::allocated) continue;
    add_csv_row(focus_row(statement, table, line, prices.price_of(line.names[1]).value_or(0)),
                false, out);
  }
  return out;
}

namespace {

using StatementJson = nlohmann::ordered_json;

template <class Value>
StatementJson or_null(bool is_known, const Value& value) {
  return is_known ? StatementJson(value) : StatementJson();
}

StatementJson gpu_time_json(const GpuTime& time) {
  return {{"allocated_seconds", seconds_in(time.allocated)},
          {"free_seconds", seconds_in(time.free)},
          {"unmetered_seconds", seconds_in(time.unmetered)}};
}

StatementJson line_json(const Line& line, const Table& table, bool has_prices) {
  constexpr double operations_counted = 1e12;
  StatementJson out{{"state", name_of(line.state)}};
  for (std::size_t i = 0; i < line.names.size(); ++i)
    out[std::string(name_of(table.columns[i]))] = line.names[i];
  const Use& use = line.use;
  const bool is_known = use.activity.known != Millis{};
  out.update({{"gpu_seconds", seconds_in(use.held)},
              {"idle_seconds", or_null(is_known, seconds_in(use.activity.idle))},
              {"utilisation", or_null(is_known, use.activity.mean())},
              {"utilisation_known_seconds", seconds_in(use.activity.known)},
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
          {"in_fleet_seconds", seconds_in(fleet.in_fleet)},
          {"unmetered_seconds", seconds_in(fleet.unmetered)},
          {"outside_seconds", seconds_in(fleet.outside)}};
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
          {"unmetered_seconds", seconds_in(gap.unmetered)},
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
