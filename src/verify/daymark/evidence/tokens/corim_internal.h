// What reading and verifying a CoRIM share.
#pragma once

#include <optional>

#include "daymark/evidence/tokens/corim.h"

namespace daymark::evidence {

/// Reads validity-map: {? 0 not-before, 1 not-after}. Without the map, there is no limit. Errors:
/// errc::corim_form.
[[nodiscard]] Result<CorimValidity> read_corim_validity(const std::optional<CborItem>& map);

/// Whether the protected header says that the content is a CoRIM, whatever the content looks like.
[[nodiscard]] bool is_corim_message(const CoseMessage& message);

}  // namespace daymark::evidence
