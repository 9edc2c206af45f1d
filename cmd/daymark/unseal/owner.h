// The owner of sealed data, asked over HTTP (daymark seal serve).
#pragma once

#include "unseal/request.h"

namespace daymark::cli {

/// A grant that lies in no file, with the request that it answers.
struct AskedGrant {
  std::vector<Byte> grant;
  crypto::ExchangePublicKey request;  ///< whose secret key is of no use afterwards
};

/// Makes a request and hands it in. Errors: those of make_request; those of HTTP; what the owner
/// refused, about the clause of the policy.
[[nodiscard]] Outcome<AskedGrant> ask_owner(const UnsealRequestOptions& options,
                                            const AuthorityAccess& owner);

}  // namespace daymark::cli
