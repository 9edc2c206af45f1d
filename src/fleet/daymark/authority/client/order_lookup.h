// Finds submitted orders at the authority. Its answers are not verified.
#pragma once

#include <string_view>

#include "daymark/authority/client.h"

namespace daymark::client {

/// Whether the text is an order's hash, or at least four of its leading digits.
[[nodiscard]] bool is_hash_prefix(std::string_view text);

/// Completes a hash, and returns a whole one without asking the authority. Errors:
/// errc::usage_wrong unless exactly one order matches; those of the client.
[[nodiscard]] Outcome<Digest> find_order(const authority::AuthorityClient& server,
                                         std::string_view prefix);

/// When the order takes effect, or 0 if it is not logged yet. Errors: errc::authority_not_found if
/// it was never submitted; those of the client.
[[nodiscard]] Outcome<UnixMillis> fetch_binding_time(const authority::AuthorityClient& server,
                                                     const Digest& order);

}  // namespace daymark::client
