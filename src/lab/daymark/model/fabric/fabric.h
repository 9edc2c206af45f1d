// The network between the GPUs of a system, in the detail that matters to collective operations.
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

/// A GPU's full-duplex connection to a network.
struct Port {
  double gb_per_s = 0;    ///< One way, in 10^9 bytes per second. 0 if the port is absent or unused.
  double latency_us = 0;  ///< Time for the first byte to reach another GPU.
};

/// GPUs are grouped into domains, each with its own scale-up network. The scale-out network
/// connects the domains. Every domain except the last is full.
struct Fabric {
  std::string system;        ///< ID in the catalogue.
  std::string chip;          ///< ID in the catalogue.
  std::uint32_t chips = 0;   ///< GPUs that take part.
  std::uint32_t domain = 0;  ///< GPUs per scale-up network, at most `chips`.
  Port scale_up;
  Port scale_out;
  bool reduces_in_switch = false;  ///< The switches are known to support in-switch reduction.

  [[nodiscard]] std::uint32_t domains() const { return (chips + domain - 1) / domain; }
};

/// The size of the largest announced cluster.
inline constexpr std::uint32_t max_chips = 524'288;

/// Returns the fabric for `chips` GPUs of a system. If they need more than one system, the
/// scale-out network connects the systems. Errors: errc::catalog_unknown, errc::fabric_ranks, and
/// errc::fabric_unknown if a specification that the model needs is not published.
[[nodiscard]] Outcome<Fabric> fabric_of(const catalog::Catalog& catalog, std::string_view system,
                                        std::uint32_t chips);

/// Returns the IDs of the systems that fabric_of() can model, in catalogue order.
[[nodiscard]] std::vector<std::string> known_systems(const catalog::Catalog& catalog);

}  // namespace daymark::fabric
