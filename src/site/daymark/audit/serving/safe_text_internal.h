// Extracts strings from a server's responses so that they are safe to print.
#pragma once

#include <string>

#include "daymark/base/json.h"
#include "daymark/base/text.h"

namespace daymark::serving {

/// Returns the string field `name`, truncated to 200 bytes, or "" if there is none.
[[nodiscard]] inline std::string safe_text_field(const nlohmann::json& object, const char* name) {
  constexpr std::size_t most = 200;
  return sanitise(utf8_prefix(text_field(object, name), most));
}

}  // namespace daymark::serving
