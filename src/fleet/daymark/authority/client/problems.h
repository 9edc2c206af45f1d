// Fetches an authority's problems, and reports a signer's refusal to it.
#pragma once

#include <string_view>

#include "daymark/authority/client/client.h"
#include "daymark/authority/protocol/problem_report.h"

namespace daymark::authority {

/// Queries the authority. Every role except a join token may do so; a host gets no details of other
/// GPUs. Errors: those of AuthorityClient::get and parse_problems.
[[nodiscard]] Outcome<ProblemReport> fetch_problems(const AuthorityClient& client);

/// Reports that `party` will not sign the open draft with this root. The reason is shortened to
/// refusal_reason_max bytes. Errors: those of AuthorityClient::post.
[[nodiscard]] Outcome<void> report_refusal(const AuthorityClient& client, const Digest& root,
                                           std::string_view party, std::string_view reason);

}  // namespace daymark::authority
