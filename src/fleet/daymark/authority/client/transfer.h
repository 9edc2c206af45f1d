// Fetches the proof that another fleet has transferred a chip.
#pragma once

#include <optional>
#include <vector>

#include "daymark/authority/client/client.h"

namespace daymark::client {

/// Returns the chip's latest transfer order with the charter that it was signed under, ready for
/// AuthorityClient::take_in. Pass `charter` if the former fleet has amended its charter since.
/// Errors: errc::usage_wrong if there is no transfer, errc::order_charter, those of the client.
[[nodiscard]] Outcome<authority::Handover> fetch_transfer(
    const authority::AuthorityClient& former, const ChipId& chip,
    const std::optional<std::vector<Byte>>& charter);

}  // namespace daymark::client
