#include <algorithm>
#include <array>
#include <string>

#include "daymark/base/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry.h"
#include "daymark/usage/telemetry_cells_internal.h"
#include "daymark/usage/telemetry_columns_internal.h"

namespace daymark::usage::internal {

namespace {

/// A recorder's name for a quantity, in small letters, and the worth of its numbers without a unit.
struct ColumnName {
  std::string_view name;
  Quantity quantity;
  double worth = 1;
};

/// Of several names for one quantity the first counts.
constexpr std::array<ColumnName, 52> names{{
    {"t_s", time},
    {"timestamp", time},
    {"time", time},
    {"datetime", time},
    {"date", time},
    {"unix_time", time},
    {"gpu", gpu},
    {"index", gpu},
    {"gpu_id", gpu},
    {"gpu_index", gpu},
    {"uuid", gpu},
    {"gpu_uuid", gpu},
    {"pci.bus_id", gpu},
    {"power_w", power},
    {"power.draw", power},
    {"power.draw.average", power},
    {"power.draw.instant", power},
    {"power_draw", power},
    {"power_usage", power},
    {"power", power},
    {"dcgm_fi_dev_power_usage", power},
    {"gpu_util_pct", busy},
    {"utilization.gpu", busy},
    {"gpu_util", busy},
    {"gputl", busy},
    {"dcgm_fi_dev_gpu_util", busy},
    {"tensor_active", tensor},
    {"tenso", tensor},
    {"dcgm_fi_prof_pipe_tensor_active", tensor},
    {"energy_j", energy},
    {"total_energy_consumption", energy, 0.001},
    {"energy_mj", energy, 0.001},
    {"totec", energy, 0.001},
    {"dcgm_fi_dev_total_energy_consumption", energy, 0.001},
    {"sm_clock_mhz", clock},
    {"clocks.current.sm", clock},
    {"clocks.sm", clock},
    {"clocks.current.graphics", clock},
    {"clocks.gr", clock},
    {"smclk", clock},
    {"sm_clock", clock},
    {"dcgm_fi_dev_sm_clock", clock},
    {"power.draw.w", power},
    {"utilization_gpu", busy},
    {"mem_util_pct", memory},
    {"utilization.memory", memory},
    {"mcutl", memory},
    {"mem_copy_util", memory},
    {"dcgm_fi_dev_mem_copy_util", memory},
    {"name", model},
    {"gpu_name", model},
    {"modelname", model},
}};

/// Columns that Daymark's own telemetry may have besides.
constexpr std::array<std::string_view, 12> unused{
    "phase",          "temp_c",         "mem_used_mib", "mem_util_pct",
    "sm_active",      "dram_active",    "pcie_tx_mb_s", "pcie_rx_mb_s",
    "nvlink_tx_mb_s", "nvlink_rx_mb_s", "throttle",     "mem_clock_mhz"};
constexpr std::array<std::string_view, 7> own{
    "t_s", "gpu", "power_w", "gpu_util_pct", "tensor_active", "energy_j", "sm_clock_mhz"};

/// "Power.Draw [W]" is the name "power.draw" with the unit "W".
struct NamedColumn {
  std::string name;
  std::string_view unit;
};

NamedColumn named(std::string_view cell) {
  NamedColumn out;
  const std::size_t open = cell.find_first_of("[(");
  if (open != std::string_view::npos) {
    out.unit = cell.substr(open + 1);
    out.unit = out.unit.substr(0, out.unit.find_first_of("])"));
  }
  out.name = ascii_lower(trimmed(cell.substr(0, open)));
  std::ranges::replace(out.name, ' ', '_');
  return out;
}

/// Places in `names` of the best name that each quantity had so far.
using BestNames = std::array<std::size_t, quantity_count>;

void take_column(std::string_view cell, std::size_t number, BestNames& best, Header& out) {
  const NamedColumn column = named(cell);
  const auto* const found = std::ranges::find(names, column.name, &ColumnName::name);
  const auto place = static_cast<std::size_t>(found - names.begin());
  if (found == names.end() || place >= best.at(found->quantity)) return;
  best.at(found->quantity) = place;
  std::erase_if(out.columns, [&](const ColumnUse& one) { return one.quantity == found->quantity; });
  const std::optional<double> unit = worth_of(column.unit);
  out.columns.push_back(
      {found->quantity, number, column.unit.empty() || !unit ? found->worth : *unit});
}

/// A misspelt name of ours would silently weaken the account.
Result<void> check_own(const std::vector<std::string_view>& cells) {
  for (std::size_t i = 0; i < cells.size(); ++i) {
    if (cells[i].empty()) continue;  // behind a separator at the end
    const bool known = std::ranges::find(own, cells[i]) != own.end() ||
                       std::ranges::find(unused, cells[i]) != unused.end();
    const auto before = cells.begin() + static_cast<std::ptrdiff_t>(i);
    const bool twice = std::find(cells.begin(), before, cells[i]) != before;
    if (!known || twice) {
      return fail(errc::telemetry_header, field::telemetry, static_cast<std::uint32_t>(i));
    }
  }
  return ok();
}

}  // namespace

std::optional<NamedQuantity> quantity_named(std::string_view name) {
  const auto* const found = std::ranges::find(names, ascii_lower(name), &ColumnName::name);
  if (found == names.end()) return std::nullopt;
  return NamedQuantity{found->quantity, found->worth};
}

Result<std::optional<Header>> read_header(const std::vector<std::string_view>& cells) {
  Header out;
  out.is_own = std::ranges::find(cells, "t_s") != cells.end();
  if (out.is_own) DAYMARK_CHECK(check_own(cells));
  out.is_dcgmi = !cells.empty() && named(cells.front()).name == "#entity";
  BestNames best;
  best.fill(names.size());
  for (std::size_t i = 0; i < cells.size(); ++i)
    take_column(cells[i], i, best, out);
  if (out.is_dcgmi) {
    // A line says "GPU 0" where the header has one word.
    for (ColumnUse& column : out.columns)
      ++column.cell;
    out.columns.push_back({gpu, 1, 1});
    best[gpu] = best[time] = 0;
  }
  const bool complete =
      best[time] < names.size() && best[gpu] < names.size() && best[power] < names.size();
  return complete ? std::optional(std::move(out)) : std::nullopt;
}

bool is_possible(Quantity quantity, double value) {
  constexpr double span_seconds = static_cast<double>(telemetry_span_max.value) / 1000;
  constexpr std::array<double, quantity_count> most{span_seconds, telemetry_gpu_max, 10'000, 100, 1,
                                                    1e15,         100'000,           100,    0};
  return value >= 0 && value <= most.at(quantity);
}

std::optional<double>& value_in(Sample& sample, Quantity quantity) {
  switch (quantity) {
    case busy: return sample.busy;
    case tensor: return sample.tensor_active;
    case energy: return sample.energy_joules;
    case clock: return sample.clock_mhz;
    case memory: return sample.memory_busy;
    default: return sample.watts;
  }
}

double kept_value(Quantity quantity, double value) {
  return quantity == busy || quantity == memory ? value / 100 : value;
}

}  // namespace daymark::usage::internal
