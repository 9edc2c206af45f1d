#include "daymark/model/fabric/fabric.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/catalog/errors.h"
#include "daymark/model/fabric/errors.h"

namespace daymark::fabric {

namespace {

constexpr double gbit_per_gbyte = 8;

/// Looks up the specifications of one system, and remembers the name of the first missing one.
class Specifications {
 public:
  Specifications(const catalog::Catalog& catalog, const catalog::System& system)
      : catalog_(catalog), system_(system) {}

  double need(const catalog::Figure& figure, std::string_view name) {
    if (!figure && missing_.empty()) missing_ = name;
    return figure.value_or(0);
  }

  double part(std::string_view name) { return need(catalog_.part(system_.id, name), name); }

  [[nodiscard]] const std::string& missing() const { return missing_; }

 private:
  const catalog::Catalog& catalog_;
  const catalog::System& system_;
  std::string missing_;
};

/// GPUs in one node can have a lower latency to each other than to the rest of their domain.
double scale_up_latency_us(const catalog::Catalog& catalog, const Fabric& fabric, double far_us) {
  const double node = catalog.part(fabric.system, "chips_per_node").value_or(0);
  if (fabric.chips > node) return far_us;
  return catalog.part(fabric.system, "node_latency_us").value_or(far_us);
}

/// Returns the fabric, or the name of the missing specification.
std::expected<Fabric, std::string> assemble(const catalog::Catalog& catalog,
                                            const catalog::System& system, std::uint32_t chips) {
  const catalog::Chip* const chip = catalog.find_chip(system.chip_id);
  if (chip == nullptr) return std::unexpected("chip_id");
  Specifications figures(catalog, system);
  const double domain = figures.need(system.scaleup_domain, "scaleup_domain");
  if (domain < 1) return std::unexpected("scaleup_domain");
  Fabric out;
  out.system = system.id;
  out.chip = chip->id;
  out.chips = chips;
  out.domain = static_cast<std::uint32_t>(std::min<double>(domain, chips));
  out.scale_up.gb_per_s = figures.need(chip->scaleup_gb_per_s, "scaleup_gb_per_s_both_ways") / 2;
  out.scale_up.latency_us = scale_up_latency_us(catalog, out, figures.part("scaleup_latency_us"));
  out.reduces_in_switch = catalog.part(system.id, "reduces_in_switch").value_or(0) > 0;
  if (out.domains() > 1) {
    const double gbit = figures.need(chip->scaleout_gbit_per_s, "scaleout_gbit_per_s_one_way");
    out.scale_out = {gbit / gbit_per_gbyte, figures.part("scaleout_latency_us")};
  }
  if (!figures.missing().empty()) return std::unexpected(figures.missing());
  return out;
}

std::vector<std::string> systems_with(const catalog::Catalog& catalog, std::uint32_t chips) {
  std::vector<std::string> out;
  for (const catalog::System& system : catalog.systems())
    if (assemble(catalog, system, chips)) out.push_back(system.id);
  return out;
}

}  // namespace

Outcome<Fabric> fabric_of(const catalog::Catalog& catalog, std::string_view system,
                          std::uint32_t chips) {
  if (chips == 0 || chips > max_chips) {
    return refuse(errc::fabric_ranks, std::string(system),
                  fmt::format("{} GPUs were requested, but the number must be between 1 and {}",
                              chips, max_chips));
  }
  const catalog::System* const found = catalog.find_system(system);
  if (found == nullptr) {
    return refuse(
        errc::catalog_unknown, std::string(system),
        fmt::format("the known systems are {}", fmt::join(systems_with(catalog, chips), ", ")));
  }
  auto fabric = assemble(catalog, *found, chips);
  if (fabric) return *std::move(fabric);
  return refuse(errc::fabric_unknown, std::string(system),
                fmt::format("{} is not known; the systems that can be modelled are {}",
                            fabric.error(), fmt::join(systems_with(catalog, chips), ", ")));
}

std::vector<std::string> known_systems(const catalog::Catalog& catalog) {
  return systems_with(catalog, 1);
}

}  // namespace daymark::fabric
