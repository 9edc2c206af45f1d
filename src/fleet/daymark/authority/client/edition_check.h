// Whether a fleet's governors are ready for a later edition of the charter.
#pragma once

#include "daymark/authority/client/client.h"
#include "daymark/order/edition.h"

namespace daymark::client {

/// Checks that the latest attestation of every GPU that is not released says that its governor
/// knows the edition. Any other governor would refuse the amendment and every licence after it.
/// Errors: errc::usage_wrong naming such GPUs; those of the client.
[[nodiscard]] Outcome<void> check_governors_know(const authority::AuthorityClient& server,
                                                 order::Edition edition);

}  // namespace daymark::client
