// daymark unseal --request: has the host's chip attest a new key, for the owner of the data.
#pragma once

#include <string>

#include "common/authority_access.h"
#include "common/governor_access.h"
#include "seal/files.h"
#include "common/session.h"

namespace daymark::cli {

struct UnsealRequestOptions {
  std::string sealed;
  std::string out;  ///< default: beside the sealed data, ending in .request
  std::string challenge;
  std::string tpm_document;
  GovernorAccess governor;
  AuthorityAccess authority;
};

/// A request whose secret key waits for the answer.
struct ReadyRequest {
  std::vector<Byte> file;
  crypto::ExchangePublicKey key;
};

/// Errors: those of the governor, of the authority and of make_request_key; then no key is left.
[[nodiscard]] Outcome<ReadyRequest> make_request(const UnsealRequestOptions& options,
                                                 const SealedFile& sealed);

/// Writes a request to a file, and says whether the policy in the sealed data is met.
[[nodiscard]] Outcome<Exit> request_release(const UnsealRequestOptions& options,
                                            const Session& session);

}  // namespace daymark::cli
