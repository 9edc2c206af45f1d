// A grant as the routes and the commands list it.
#pragma once

#include <nlohmann/json.hpp>

#include "daymark/authority/protocol/grants.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"

namespace daymark::authority {

[[nodiscard]] inline nlohmann::ordered_json listed_grant(const Grant& grant) {
  return {{"id", grant.id()},
          {"role", name_of(grant.scope.role)},
          {"chip", text_or_null(grant.scope.chip_text())},
          {"granted", to_rfc3339(grant.granted)},
          {"purpose", text_or_null(grant.scope.purpose ? name_of(*grant.scope.purpose) : "")},
          {"granted_by", text_or_null(grant.granted_by)}};
}

}  // namespace daymark::authority
