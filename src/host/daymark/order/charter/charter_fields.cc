#include <cmath>

#include "daymark/order/charter/charter_fields_internal.h"

namespace daymark::order::internal {

Outcome<std::int32_t> read_degrees(const JsonNode& node, double most) {
  DAYMARK_TRY(const double degrees, node.real(-most, most));
  return static_cast<std::int32_t>(std::llround(degrees * 1e7));
}

Outcome<Edition> read_edition(const JsonNode& charter) {
  const auto field = charter.find("edition");
  if (!field) return Edition::first;
  DAYMARK_TRY(const std::uint32_t number,
              field->number(1, static_cast<std::uint32_t>(newest_edition)));
  return static_cast<Edition>(number);
}

Outcome<bool> read_trial(const JsonNode& charter, Edition edition) {
  const auto field = charter.find("trial");
  if (!field) return false;
  if (edition == Edition::first) return field->must_be("left out in the first edition");
  return field->boolean();
}

}  // namespace daymark::order::internal
