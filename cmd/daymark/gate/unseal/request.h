// daymark gate unseal --request: writes a request for the key to sealed data.
#pragma once

#include <string>

#include "common/authority_access.h"
#include "common/governor_access.h"
#include "common/session.h"

#include "daymark/gate/unseal/request.h"

namespace daymark::cli {

struct UnsealRequestOptions {
  std::string sealed;
  std::string out;  ///< Default: next to the sealed data, ending in .request.
  std::string challenge;
  std::string tpm_document;
  GovernorAccess governor;
  AuthorityAccess authority;
};

/// The keys of this user's pending requests.
[[nodiscard]] unseal::RequestKeys home_request_keys();

/// Calls unseal::make_request with the governor and the authority that the options select.
[[nodiscard]] Outcome<unseal::PendingRequest> request_from_options(
    const UnsealRequestOptions& options, const sealing::FoundHeader& sealed);

/// Writes a request file, and reports whether it meets the policy in the sealed data.
[[nodiscard]] Outcome<Exit> request_release(const UnsealRequestOptions& options,
                                            const Session& session);

}  // namespace daymark::cli
