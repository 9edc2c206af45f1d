#include "daymark/sealing/policy_file.h"

#include <optional>
#include <utility>

#include "daymark/base/file.h"

namespace daymark::sealing {

ZoneOf zones_from(std::string borders_file) {
  using Resolved = Outcome<std::optional<geo::Zone>>;
  return [file = std::move(borders_file)](const ReleasePolicy& policy) -> Resolved {
    if (!policy.zone || !policy.zone->is_ranged()) return std::nullopt;
    DAYMARK_TRY(const geo::Borders borders, geo::load_borders(file));
    DAYMARK_TRY(geo::Zone zone, zone_of(*policy.zone, borders));
    return zone;
  };
}

Outcome<std::string> read_policy_file(const std::string& file, const ZoneOf& zones) {
  DAYMARK_TRY(std::string text, read_text(file, policy_size_max));
  auto policy = parse_policy(text);
  if (!policy) {
    policy.error().subject = file + ": " + policy.error().subject;
    return std::unexpected(policy.error());
  }
  DAYMARK_CHECK(zones(*policy));
  return text;
}

}  // namespace daymark::sealing
