#include <algorithm>
#include <array>
#include <string>

#include "daymark/base/text.h"
#include "daymark/usage/telemetry/telemetry.h"
#include "daymark/usage/telemetry/telemetry_columns_internal.h"

namespace daymark::usage::internal {

namespace {

/// A recorder's name for a quantity, in lower case, and the factor for numbers without a unit.
struct MeasurementName {
  std::string_view name;
  Quantity quantity;
  double worth = 1;
};

/// If a table has several names for one quantity, the earliest in this list is preferred.
constexpr auto measurement_names = std::to_array<MeasurementName>({
    // clang-format off
    {"power_w", power}, {"power.draw", power}, {"power.draw.average", power},
    {"power.draw.instant", power}, {"power.draw.w", power}, {"power_draw", power},
    {"power_usage", power}, {"power", power}, {"dcgm_fi_dev_power_usage", power},
    {"dcgm_fi_dev_power_usage_instant", power}, {"dcgm_fi_dev_board_power_watts", power},
    {"pwr", power}, {"socket_power", power}, {"current_socket_power", power},
    {"average_socket_power", power}, {"current_socket_graphics_package_power", power},
    {"average_graphics_package_power", power}, {"avgpwr", power}, {"npu_chip_info_power", power},
    {"gpu_power", power}, {"gpu_power_usage", power}, {"power_consumption", power},
    {"功率", power}, {"功耗", power},
    {"gpu_util_pct", busy}, {"utilization.gpu", busy}, {"gpu_util", busy}, {"gputl", busy},
    {"dcgm_fi_dev_gpu_util", busy}, {"utilization_gpu", busy}, {"gpu_utilization", busy},
    {"gpu_utilisation", busy}, {"gpu_use", busy}, {"gfx_activity", busy}, {"gfx_util", busy},
    {"gfx_usage", busy}, {"gfx", busy}, {"sm", busy}, {"ai_core", busy}, {"aicore", busy},
    {"npu_util", busy}, {"npu_chip_info_utilization", busy}, {"utilization", busy},
    {"utilisation", busy}, {"util", busy}, {"gpu利用率", busy}, {"利用率", busy},
    {"dcgm_fi_dev_gpu_util_ratio", busy}, {"gract", busy, 100},
    {"dcgm_fi_prof_gr_engine_active", busy, 100},
    {"dcgm_fi_prof_gr_engine_util_ratio", busy, 100},
    {"tensor_active", tensor}, {"tenso", tensor}, {"dcgm_fi_prof_pipe_tensor_active", tensor},
    {"dcgm_fi_prof_tensor_util_ratio", tensor},
    {"energy_j", energy}, {"total_energy_consumption", energy, 0.001},
    {"energy_mj", energy, 0.001}, {"totec", energy, 0.001},
    {"dcgm_fi_dev_total_energy_consumption", energy, 0.001},
    {"dcgm_fi_dev_gpu_energy_joules_total", energy},
    {"sm_clock_mhz", clock}, {"clocks.current.sm", clock}, {"clocks.sm", clock},
    {"clocks.current.graphics", clock}, {"clocks.gr", clock}, {"smclk", clock},
    {"sm_clock", clock}, {"dcgm_fi_dev_sm_clock", clock},
    {"dcgm_fi_dev_sm_clock_hertz", clock, 1e-6}, {"pclk", clock},
    {"mem_util_pct", memory}, {"utilization.memory", memory}, {"mcutl", memory},
    {"mem_copy_util", memory}, {"dcgm_fi_dev_mem_copy_util", memory},
    {"dcgm_fi_dev_memory_util_ratio", memory, 100}, {"umc_activity", memory},
    {"memory_bw", memory}, {"mem", memory}, {"mem_util", memory}, {"drama", memory, 100},
    {"dcgm_fi_prof_dram_active", memory, 100},
    // clang-format on
});

struct RoleName {
  std::string_view name;
  ColumnRole role;
};

constexpr auto role_names = std::to_array<RoleName>({
    // clang-format off
    {"t_s", ColumnRole::time}, {"timestamp", ColumnRole::time}, {"time", ColumnRole::time},
    {"datetime", ColumnRole::time}, {"date_time", ColumnRole::time},
    {"unix_time", ColumnRole::time}, {"时间", ColumnRole::time}, {"時間", ColumnRole::time},
    {"时间戳", ColumnRole::time}, {"時間戳記", ColumnRole::time},
    {"date", ColumnRole::date}, {"日期", ColumnRole::date},
    {"gpu", ColumnRole::index}, {"entity", ColumnRole::index}, {"gpu_idx", ColumnRole::index},
    {"gpu_id", ColumnRole::index}, {"gpu_index", ColumnRole::index},
    {"index", ColumnRole::index}, {"npuid", ColumnRole::index}, {"npu", ColumnRole::index},
    {"npu_id", ColumnRole::index}, {"device_id", ColumnRole::index},
    {"device", ColumnRole::index}, {"card", ColumnRole::index},
    {"chipid", ColumnRole::chip}, {"chip_id", ColumnRole::chip}, {"chip", ColumnRole::chip},
    {"uuid", ColumnRole::uuid}, {"gpu_uuid", ColumnRole::uuid},
    {"pci.bus_id", ColumnRole::address}, {"gpu_bus_id", ColumnRole::address},
    {"pci_bus_id", ColumnRole::address}, {"bus_id", ColumnRole::address},
    {"bdf", ColumnRole::address}, {"serial", ColumnRole::address},
    {"gpu_serial", ColumnRole::address},
    {"hostname", ColumnRole::host}, {"host", ColumnRole::host}, {"host_name", ColumnRole::host},
    {"node_name", ColumnRole::host}, {"nodename", ColumnRole::host}, {"node", ColumnRole::host},
    {"kubernetes_node", ColumnRole::host}, {"server", ColumnRole::host},
    {"machine", ColumnRole::host}, {"instance", ColumnRole::host}, {"主机", ColumnRole::host},
    {"主機", ColumnRole::host}, {"主机名", ColumnRole::host},
    {"主機名稱", ColumnRole::host}, {"节点", ColumnRole::host},
    {"節點", ColumnRole::host},
    {"server_name", ColumnRole::host}, {"node_id", ColumnRole::host},
    {"host_ip", ColumnRole::host}, {"ip", ColumnRole::host},
    {"gpu_i_id", ColumnRole::partition}, {"xcp", ColumnRole::partition},
    {"name", ColumnRole::model}, {"gpu_name", ColumnRole::model},
    {"modelname", ColumnRole::model}, {"model_name", ColumnRole::model},
    {"card_series", ColumnRole::model}, {"dvnam", ColumnRole::model},
    {"__name__", ColumnRole::series}, {"metric", ColumnRole::series},
    {"series", ColumnRole::series},
    {"value", ColumnRole::value},
    // clang-format on
});

constexpr auto own_column_names = std::to_array<std::string_view>({"t_s",
                                                                   "gpu",
                                                                   "power_w",
                                                                   "gpu_util_pct",
                                                                   "tensor_active",
                                                                   "energy_j",
                                                                   "sm_clock_mhz",
                                                                   "phase",
                                                                   "temp_c",
                                                                   "mem_used_mib",
                                                                   "mem_util_pct",
                                                                   "sm_active",
                                                                   "dram_active",
                                                                   "pcie_tx_mb_s",
                                                                   "pcie_rx_mb_s",
                                                                   "nvlink_tx_mb_s",
                                                                   "nvlink_rx_mb_s",
                                                                   "throttle",
                                                                   "mem_clock_mhz",
                                                                   "hostname",
                                                                   "host",
                                                                   "uuid"});

/// "Power.Draw [W]" is the name "power.draw" with the unit "W".
struct NamedColumn {
  std::string name;
  std::string_view unit;
};

NamedColumn split_column_name(std::string_view cell) {
  NamedColumn out;
  const std::size_t open = cell.find_first_of("[(%");
  if (open != std::string_view::npos) {
    out.unit = cell.substr(cell[open] == '%' ? open : open + 1);
    out.unit = trim(out.unit.substr(0, out.unit.find_first_of("])")));
  }
  out.name = ascii_lower(trim(cell.substr(0, open), " \t\r\n#_"));
  if (cell == "__name__") out.name = cell;
  std::ranges::replace_if(out.name, [](char c) { return c == ' ' || c == '-' || c == '\n'; }, '_');
  // rocm-smi has both "GPU" and "GPU%".
  if (out.name == "gpu" && out.unit == "%") out.name = "gpu_use";
  for (const std::string_view remark : {"avg", "average", "socket"}) {
    if (equals_ignore_case(out.unit, remark)) out.unit = {};
  }
  return out;
}

/// A name may end with its unit, as in "power_kw". The factor is 0 if the unit does not fit.
std::optional<ColumnUse> find_measurement(const NamedColumn& column) {
  const auto find = [](std::string_view name) {
    if (name == "energy") name = "energy_j";
    return std::ranges::find(measurement_names, name, &MeasurementName::name);
  };
  std::string_view unit = column.unit;
  const auto* found = find(column.name);
  if (const std::size_t last = column.name.rfind('_');
      found == measurement_names.end() && last != std::string::npos) {
    unit = std::string_view(column.name).substr(last + 1);
    const std::string stem = column.name.substr(0, last);
    found = find(stem);
    if (found != measurement_names.end() && !unit_factor(found->quantity, unit)) return {};
  }
  if (found == measurement_names.end()) return std::nullopt;
  const double worth = unit.empty() ? found->worth : unit_factor(found->quantity, unit).value_or(0);
  return ColumnUse{found->quantity, 0, worth,
                   static_cast<std::size_t>(found - measurement_names.begin()),
                   unit.empty() && found->name == "dcgm_fi_dev_gpu_util_ratio"};
}

TableFormat table_format_of(const std::vector<NamedColumn>& columns) {
  const auto has = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::any_of(columns, [&](const NamedColumn& column) {
      return std::ranges::find(names, column.name) != names.end();
    });
  };
  if (has({"t_s"})) return TableFormat::own;
  if (has({"entity", "gputl", "gract", "tenso"})) return TableFormat::dcgmi;
  if (has({"npuid", "aicore"})) return TableFormat::npu_smi;
  if (has({"pwr", "gtemp"}) || (has({"sm"}) && has({"enc"}))) return TableFormat::nvidia_dmon;
  if (has({"pwrcap", "average_graphics_package_power", "current_socket_graphics_package_power"}))
    return TableFormat::rocm_smi;
  if (has({"gfx", "gfx_util", "gfx_activity", "gfx_clk", "socket_power", "xcp", "gpu_t"}))
    return TableFormat::amd_smi;
  if (has({"power.draw", "power.draw.average", "power.draw.instant", "utilization.gpu"}))
    return TableFormat::nvidia_query;
  return TableFormat::other;
}

void take_measurement(const NamedColumn& column, std::size_t cell, Header& out) {
  // Elsewhere these short names may mean a clock or the amount of memory in use.
  const bool is_short = column.name == "sm" || column.name == "mem" || column.name == "mem_util";
  const bool is_amd = out.format == TableFormat::amd_smi;
  if (is_short && !is_amd && out.format != TableFormat::nvidia_dmon) return;
  std::optional<ColumnUse> use = find_measurement(column);
  if (!use) return;
  use->cell = cell;
  if (use->unit_worth == 0) return out.wrong_units.push_back(*use);
  if (is_amd && use->quantity == energy && column.unit.empty()) use->unit_worth = 1;
  const auto rival = std::ranges::find(out.columns, use->quantity, &ColumnUse::quantity);
  if (rival == out.columns.end()) return out.columns.push_back(*use);
  // A repeated name may belong to another device.
  if (use->rank == rival->rank) return;
  if (use->rank < rival->rank) std::swap(*rival, *use);
  out.fallbacks.insert(std::ranges::upper_bound(out.fallbacks, use->rank, {}, &ColumnUse::rank),
                       *use);
}

void take_roles(std::vector<NamedColumn>& columns, Header& out) {
  for (NamedColumn& column : columns) {
    for (const std::string_view unit : {"s", "ms", "us", "ns"}) {
      const std::string suffix = "_" + std::string(unit);
      if (column.name == "time" + suffix || column.name == "timestamp" + suffix)
        column = {"timestamp", unit};
    }
  }
  for (const auto& [name, role] : role_names) {
    // rocm-smi's node is the driver's number for the GPU, and its IDs name the model.
    if (out.format == TableFormat::rocm_smi && (name == "node" || name.ends_with("_id"))) continue;
    std::optional<std::size_t>& cell = out.roles.at(static_cast<std::size_t>(role));
    const auto found = std::ranges::find(columns, name, &NamedColumn::name);
    if (!cell && found != columns.end()) cell = static_cast<std::size_t>(found - columns.begin());
  }
  std::optional<std::size_t>& time_cell = out.roles.at(static_cast<std::size_t>(ColumnRole::time));
  if (!time_cell) std::swap(time_cell, out.roles.at(static_cast<std::size_t>(ColumnRole::date)));
  if (time_cell) out.seconds_per_time_unit = unit_factor(time, columns[*time_cell].unit);
}

/// A misspelt name in Daymark's own format would silently weaken the account.
std::optional<std::size_t> first_misspelt(const std::vector<NamedColumn>& columns) {
  for (auto column = columns.begin(); column != columns.end(); ++column) {
    if (column->name.empty()) continue;
    const bool is_known =
        std::ranges::find(own_column_names, column->name) != own_column_names.end();
    if (!is_known || std::ranges::find(columns, column->name, &NamedColumn::name) != column)
      return static_cast<std::size_t>(column - columns.begin());
  }
  return std::nullopt;
}

}  // namespace

std::optional<ColumnUse> measurement_named(std::string_view cell) {
  const std::optional<ColumnUse> out = find_measurement(split_column_name(cell));
  return out && out->unit_worth != 0 ? out : std::nullopt;
}

bool Header::has(Quantity quantity) const {
  return std::ranges::find(columns, quantity, &ColumnUse::quantity) != columns.end();
}

Header read_header(const std::vector<std::string_view>& cells) {
  std::vector<NamedColumn> columns;
  std::ranges::transform(cells, std::back_inserter(columns), split_column_name);
  Header out;
  out.format = table_format_of(columns);
  if (out.format == TableFormat::own) out.misspelt = first_misspelt(columns);
  for (std::size_t cell = 0; cell < columns.size(); ++cell)
    take_measurement(columns[cell], cell, out);
  take_roles(columns, out);
  return out;
}

std::string_view name_of(TableFormat format) {
  constexpr auto names =
      std::to_array<std::string_view>({"table", "Daymark CSV", "nvidia-smi CSV", "nvidia-smi dmon",
                                       "dcgmi dmon", "amd-smi", "rocm-smi", "npu-smi"});
  return names.at(static_cast<std::size_t>(format));
}

std::string_view name_of(ColumnRole role) {
  constexpr std::array<std::string_view, column_role_count> names{
      "time", "date",      "gpu",   "chip",   "uuid", "address",
      "host", "partition", "model", "series", "value"};
  return names.at(static_cast<std::size_t>(role));
}

std::string_view name_of(Quantity quantity) {
  constexpr std::array<std::string_view, quantity_count> names{"time",
                                                               "gpu",
                                                               "power",
                                                               "utilisation",
                                                               "tensor activity",
                                                               "energy",
                                                               "clock",
                                                               "memory utilisation",
                                                               "model"};
  return names.at(quantity);
}

Dimension dimension_of(Quantity quantity) {
  switch (quantity) {
    case time: return Dimension::time;
    case power: return Dimension::power;
    case energy: return Dimension::energy;
    case clock: return Dimension::frequency;
    default: return Dimension::percentage;
  }
}

std::optional<double> unit_factor(Quantity quantity, std::string_view unit) {
  const std::optional<double> out = unit_factor(dimension_of(quantity), unit);
  return out && quantity == tensor ? *out / 100 : out;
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
