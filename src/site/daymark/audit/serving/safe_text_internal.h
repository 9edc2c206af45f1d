// Extracts strings from a server's responses so that they are safe to print.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "daymark/base/text.h"

namespace daymark::serving {

/// Returns the string field `name`, truncated to 200 bytes, or "" if there is none.
[[nodiscard]] inline std::string safe_text_field(const nlohmann::json& object, const char* name) {
  constexpr std::size_t most = 200;
  const auto found = object.is_object() ? object.find(name) : object.end();
  if (found == object.end() || !found->is_string()) return {};
  return sanitise(utf8_prefix(found->get_ref<const std::string&>(), most));
}

}  // namespace daymark::serving
