// Sends POST /names, which carries everything that a host reports about itself.
#pragma once

#include <span>

#include <nlohmann/json_fwd.hpp>

#include "daymark/node/installation/context.h"

namespace daymark::installation {

/// As report_names, and adds the fields of the JSON object `fields` to each request.
[[nodiscard]] Outcome<bool> report_host(const authority::AuthorityClient& server,
                                        std::span<const ContextChip> chips,
                                        const nlohmann::json& fields);

}  // namespace daymark::installation
