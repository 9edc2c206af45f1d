// Fetches an authority's record of one chip and verifies that each of its orders is in the log.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/authority/client/client.h"

namespace daymark::client {

struct ChipHistory {
  /// The answer to GET /chips/ID. Each item of "orders" gets a field "proof", which is "proven" or
  /// the reason why the order is not.
  nlohmann::json record;
  std::map<std::string, governor::OrderParts> messages;  ///< The orders and their proofs, by hash.
};

/// With `trusted_charter`, only orders under that charter can be proven. Without it, the charters
/// that the authority reports are used. Errors: errc::json_malformed, those of the client and of
/// parse_charter.
[[nodiscard]] Outcome<ChipHistory> fetch_chip_history(
    const authority::AuthorityClient& server, const ChipId& chip,
    const std::optional<std::vector<Byte>>& trusted_charter);

}  // namespace daymark::client
