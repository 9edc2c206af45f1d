// Amendments that a command drafts, signs and submits in one go.
#pragma once

#include <span>
#include <string>

#include "common/authority_access.h"

#include "daymark/base/time.h"
#include "daymark/order/charter.h"

namespace daymark::cli {

/// Who signs: key files or pkcs11: URIs.
using KeyNames = std::span<const std::string>;

/// The next charter under the one that is in force. The time at which it binds (RFC 3339). Errors:
/// those of draft_from and of the keys, errc::authority_refused where they are no quorum.
[[nodiscard]] Outcome<std::string> submit_amendment(const AuthorityAccess& authority,
                                                    const order::Charter& current, ByteView next,
                                                    KeyNames keys, Clock& clock);

}  // namespace daymark::cli
