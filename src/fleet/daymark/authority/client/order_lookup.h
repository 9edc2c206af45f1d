// Finds submitted orders at the authority. Its answers are not verified.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/authority/client/client.h"

namespace daymark::client {

/// Whether the text is an order's hash, or at least four of its leading digits.
[[nodiscard]] bool is_hash_prefix(std::string_view text);

/// Completes a hash, and returns a whole one without asking the authority. Errors:
/// errc::usage_wrong unless exactly one order matches; those of the client.
[[nodiscard]] Outcome<Digest> find_order(const authority::AuthorityClient& server,
                                         std::string_view prefix);

struct SubmittedOrder {
  UnixMillis binds_at;        ///< 0 if it is not logged yet.
  std::vector<ChipId> chips;  ///< Empty for the whole fleet.
  std::string appeal;         ///< The hash of the appeal against it, if there is one.
  UnixMillis appeal_end;      ///< When that appeal ends the suspension, unless it is confirmed.
  bool is_confirmed = false;
  bool is_suspension = false;  ///< False for a confirmation.
  bool takes_effect = false;
  bool ends_earlier_for_some = false;
  UnixMillis end;         ///< 0 if it has none.
  UnixMillis latest_end;  ///< Later than `end` if that is a forecast from the yearly limit.
  std::optional<Digest> confirmed_order;  ///< For a confirmation, the suspension.
};

/// Reads a response of GET /orders/HASH. Fields that are missing or malformed stay empty.
[[nodiscard]] SubmittedOrder parse_submitted_order(const nlohmann::json& view);

/// Errors: errc::authority_not_found if it was never submitted; those of the client.
[[nodiscard]] Outcome<SubmittedOrder> fetch_submitted_order(
    const authority::AuthorityClient& server, const Digest& order);

/// Names the first few GPUs, or else "the whole fleet". Without a server it gives their IDs.
[[nodiscard]] std::string targets_text(const authority::AuthorityClient* server,
                                       std::span<const ChipId> chips);

}  // namespace daymark::client
