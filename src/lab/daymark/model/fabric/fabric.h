// The network that joins the accelerators of a system, as far as collective operations feel it.
//
//   DAYMARK_TRY(const fabric::Fabric net, fabric::fabric_of(catalog, "cm384", 384));
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/catalog/catalog.h"

namespace daymark::fabric {

/// What one accelerator sends at most, in one direction; it receives as much at the same time.
struct Port {
  double gb_per_s = 0;    ///< 10^9 bytes a second; 0: there is none, or none that matters here
  double latency_us = 0;  ///< from one accelerator to another, for the first byte
};

/// Accelerators in domains of one scale-up network each; the scale-out network joins the domains.
/// All domains are full but the last one.
struct Fabric {
  std::string system;        ///< id in the catalogue
  std::string chip;          ///< id in the catalogue
  std::uint32_t chips = 0;   ///< that take part
  std::uint32_t domain = 0;  ///< accelerators of one scale-up network, at most `chips`
  Port scale_up;
  Port scale_out;
  bool reduces_in_switch = false;  ///< its switches are known to add up what passes them

  [[nodiscard]] std::uint32_t domains() const { return (chips + domain - 1) / domain; }
};

/// As many as the largest announced cluster has.
inline constexpr std::uint32_t max_chips = 524'288;

/// `chips` accelerators of a system, in as many domains as they fill; more than one system has are
/// joined by scale-out. Errors: errc::catalog_unknown, errc::fabric_unknown where a figure that
/// the model needs is not published, errc::fabric_ranks.
[[nodiscard]] Outcome<Fabric> fabric_of(const catalog::Catalog& catalog, std::string_view system,
                                        std::uint32_t chips);

/// The ids of all systems that fabric_of knows enough of, in the order of the catalogue.
[[nodiscard]] std::vector<std::string> known_systems(const catalog::Catalog& catalog);

}  // namespace daymark::fabric
