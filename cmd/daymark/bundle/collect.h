// The bundle of one chip, out of an authority's records, for commands that send it along.
#pragma once

#include <string>
#include <vector>

#include "common/authority_access.h"

#include "daymark/base/ids.h"

namespace daymark::cli {

/// Ends with `attestation`, which the chip made a moment ago. Without a URL the authority is that
/// of `daymark up`. Errors: those of client_of and of asking; whether it proves anything the
/// verifier says.
[[nodiscard]] Outcome<std::vector<Byte>> collect_bundle(const AuthorityAccess& authority,
                                                        const ChipId& chip,
                                                        std::vector<Byte> attestation);

}  // namespace daymark::cli
