#include "daymark/model/fabric/wiring.h"

#include <string>

#include "daymark/model/fabric/errors.h"
#include "daymark/model/fabric/fabric.h"

namespace daymark::fabric {

namespace {

constexpr double max_uplinks_per_chip = 1000;

/// The rows of parts.csv for one system.
class Parts {
 public:
  Parts(const catalog::Catalog& catalog, std::string_view system)
      : catalog_(catalog), system_(system) {}

  [[nodiscard]] bool has(std::string_view name) const {
    return catalog_.part(system_, name).has_value();
  }

  [[nodiscard]] double figure(std::string_view name) const {
    return catalog_.part(system_, name).value_or(0);
  }

  [[nodiscard]] std::uint32_t count(std::string_view name) const {
    return static_cast<std::uint32_t>(figure(name));
  }

  /// Describes any inconsistency in the parts. Every lane must have a port at its other end.
  [[nodiscard]] std::string fault() const;

 private:
  const catalog::Catalog& catalog_;
  std::string_view system_;
};

std::string Parts::fault() const {
  for (const char* const name :
       {"nodes", "chips_per_node", "cpus_per_node", "l1_per_node", "l1_uplinks", "sub_planes",
        "l2_ports", "l2_per_sub_plane", "lanes_per_chip", "lane_gb_per_s_one_way",
        "cpu_gb_per_s_one_way"}) {
    if (!has(name)) return std::string(name) + " is not known";
    if (figure(name) < 1 || figure(name) > max_chips) return std::string(name) + " is out of range";
  }
  const double chips = figure("nodes") * figure("chips_per_node");
  const catalog::System* const whole = catalog_.find_system(system_);
  if (whole == nullptr || whole->scaleup_domain != chips)
    return "nodes x chips_per_node does not equal scaleup_domain";
  if (figure("sub_planes") != figure("l1_per_node")) return "l1_per_node does not equal sub_planes";
  if (figure("l1_uplinks") != figure("l2_per_sub_plane"))
    return "l1_uplinks does not equal l2_per_sub_plane";
  if (figure("l2_ports") != figure("nodes")) return "l2_ports does not equal nodes";
  if (count("lanes_per_chip") % count("l1_per_node") != 0)
    return "lanes_per_chip is not a multiple of l1_per_node";
  const double uplinks = figure("nodes") * figure("l1_per_node") * figure("l1_uplinks");
  return uplinks > chips * max_uplinks_per_chip ? "l1_uplinks is out of range" : "";
}

}  // namespace

Outcome<std::optional<Wiring>> wiring_of(const catalog::Catalog& catalog, std::string_view system) {
  const Parts parts(catalog, system);
  if (!parts.has("lanes_per_chip")) return std::nullopt;
  const std::string fault = parts.fault();
  if (!fault.empty())
    return refuse(errc::fabric_unknown, std::string(system), "parts.csv: " + fault);
  return Wiring{.nodes = parts.count("nodes"),
                .chips_per_node = parts.count("chips_per_node"),
                .cpus_per_node = parts.count("cpus_per_node"),
                .lanes_per_chip = parts.count("lanes_per_chip"),
                .planes = parts.count("l1_per_node"),
                .l2_per_plane = parts.count("l2_per_sub_plane"),
                .lane_gb_per_s = parts.figure("lane_gb_per_s_one_way"),
                .cpu_gb_per_s = parts.figure("cpu_gb_per_s_one_way")};
}

}  // namespace daymark::fabric
