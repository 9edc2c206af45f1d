// daymark order show HASH and daymark order appeal: the commands about a submitted order.
#pragma once

#include "common/authority_access.h"
#include "common/commands.h"

namespace daymark::cli {

/// Prints what the order does, and its history. `order` is its hash or the first digits of that.
[[nodiscard]] Outcome<Exit> show_timeline(const std::string& order, const AuthorityAccess& access,
                                          const Session& session);

}  // namespace daymark::cli
