#include "daymark/catalog/compare.h"

#include <algorithm>
#include <array>

#include "daymark/catalog/names.h"

namespace daymark::catalog {

namespace {

/// A system total, with the names of the same quantity per chip and per watt.
struct Quantity {
  Figure System::* total;
  const char* what;
  const char* total_name;
  const char* total_unit;
  const char* chip_name;
  const char* chip_unit;
  const char* watt_name;
  const char* watt_unit;
};

// "what" matches the name in check_system. Units per chip are a thousandth of a system's. Units per
// watt are a millionth, because a system's power is in kilowatts.
constexpr std::array<Quantity, 4> quantities{
    {{&System::bf16_pflops, "dense BF16", "dense_bf16_pflops", "PFLOPS",
      "dense_bf16_tflops_per_chip", "TFLOPS", "dense_bf16_gflops_per_watt", "GFLOPS"},
     {&System::mem_tb, "memory", "memory_tb", "TB", "memory_gb_per_chip", "GB",
      "memory_mb_per_watt", "MB"},
     {&System::mem_tb_per_s, "memory bandwidth", "memory_tb_per_s", "TB/s",
      "memory_gb_per_s_per_chip", "GB/s", "memory_mb_per_s_per_watt", "MB/s"},
     {&System::scaleup_tb_per_s, "scale-up bandwidth, both ways", "scaleup_tb_per_s_both_ways",
      "TB/s", "scaleup_gb_per_s_both_ways_per_chip", "GB/s", "scaleup_mb_per_s_both_ways_per_watt",
      "MB/s"}}};

constexpr double thousand = 1000;

Figure divided(const Figure& figure, const Figure& by) {
  if (!figure || !by || *by == 0) return std::nullopt;
  return *figure * thousand / *by;
}

TotalCheck check_of(const SystemCheck& system, const char* what) {
  const auto found = std::ranges::find(system.totals, what, &TotalCheck::what);
  return found == system.totals.end() ? TotalCheck{} : *found;
}

/// Makes a row of values that are not recomputed. `figure` returns each system's value.
template <class Of>
ComparedFigure plain(const char* name, const char* what, const char* unit,
                     const std::vector<const System*>& systems, const Of& of) {
  ComparedFigure out{name, what, unit, {}};
  for (const System* const system : systems)
    out.values.push_back({of(*system)});
  return out;
}

void compare_quantity(const Quantity& quantity, const std::vector<SystemCheck>& checks,
                      Comparison& out) {
  ComparedFigure total{quantity.total_name, quantity.what, quantity.total_unit, {}};
  ComparedFigure chip{quantity.chip_name, quantity.what, quantity.chip_unit, {}};
  ComparedFigure watt{quantity.watt_name, quantity.what, quantity.watt_unit, {}};
  for (const SystemCheck& check : checks) {
    const ComparedValue value{check.system->*quantity.total, check_of(check, quantity.what)};
    chip.values.push_back({divided(value.figure(), check.system->chips)});
    watt.values.push_back({divided(value.figure(), check.system->power_kw)});
    total.values.push_back(value);
  }
  out.totals.push_back(std::move(total));
  out.per_chip.push_back(std::move(chip));
  out.per_watt.push_back(std::move(watt));
}

System as_system(const Chip& chip) {
  const auto scaled = [](const Figure& figure) { return times(figure, thousand); };
  System out;
  out.id = out.chip_id = chip.id;
  out.name = full_name(chip);
  out.chips = 1;
  out.bf16_pflops = scaled(chip.bf16_tflops);
  out.mem_tb = scaled(chip.mem_gb);
  out.mem_tb_per_s = scaled(chip.mem_gb_per_s);
  out.scaleup_tb_per_s = scaled(chip.scaleup_gb_per_s);
  out.power_kw = scaled(chip.tdp_w);
  out.from = chip.from;
  return out;
}

/// A chip has no parts to check. `out` owns the one-chip system that represents it.
Outcome<SystemCheck> check_entry(const Catalog& catalog, std::string_view name, Comparison& out) {
  DAYMARK_TRY(const NamedEntry entry, named_entry(catalog, name));
  if (entry.chip == nullptr) return check_system(catalog, entry.system->id);
  out.single_chips.push_back(std::make_shared<const System>(as_system(*entry.chip)));
  return SystemCheck{out.single_chips.back().get(), entry.chip, {}};
}

}  // namespace

bool ComparedFigure::is_disputed() const {
  return std::ranges::any_of(values, [](const ComparedValue& value) {
    return value.check.agreement == Agreement::deviates;
  });
}

Outcome<Comparison> compare_systems(const Catalog& catalog, std::span<const std::string> ids) {
  std::vector<SystemCheck> checks;
  Comparison out;
  for (const std::string& id : ids) {
    DAYMARK_TRY(checks.emplace_back(), check_entry(catalog, id, out));
    out.systems.push_back(checks.back().system);
  }
  out.totals.push_back(
      plain("chips", "chips", "", out.systems, [](const System& system) { return system.chips; }));
  for (const Quantity& quantity : quantities)
    compare_quantity(quantity, checks, out);
  out.totals.push_back(plain("power_kw", "power", "kW", out.systems,
                             [](const System& system) { return system.power_kw; }));
  out.per_chip.push_back(
      plain("power_w_per_chip", "power", "W", out.systems,
            [](const System& system) { return divided(system.power_kw, system.chips); }));
  return out;
}

Figure times(const Figure& figure, const Figure& reference) {
  if (!figure || !reference || *reference == 0) return std::nullopt;
  return *figure / *reference;
}

}  // namespace daymark::catalog
