// DNS messages that carry challenges and answers. The ldns library reads and writes them.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/result.h"

namespace daymark::probes {

inline constexpr std::size_t dns_query_size_max = 512;
/// A reply is at most this many times as large as its query.
inline constexpr std::size_t dns_amplification_max = 3;

/// Call this first. Errors: errc::feature_not_built in a build without ldns, in which the other
/// functions accept no message.
[[nodiscard]] Outcome<void> check_dns_support();

/// The challenge in a query, or an empty string if the query asks for something else.
/// Errors: errc::probe_dns_message.
[[nodiscard]] Result<std::string> challenge_in_query(ByteView query);

/// The first string of the first TXT record in a reply. It is empty if there is none, or if the
/// reply is malformed. The reply's question is ignored, because the responder wrote it.
[[nodiscard]] std::string answer_in_reply(ByteView reply);

/// Replies to a challenge with the text from `answer`, which has at most 255 bytes, and to any
/// other query with REFUSED. The result is empty if nothing should be sent, as for a malformed
/// message or another reply.
[[nodiscard]] std::vector<Byte> reply_to(
    ByteView query, const std::function<std::string(std::string_view)>& answer);

}  // namespace daymark::probes
