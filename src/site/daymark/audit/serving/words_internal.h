// Extracts strings from a server's responses so that they are safe to print.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "daymark/audit/egress/shown_name.h"

namespace daymark::serving {

/// Returns the string field `name`, truncated to 200 bytes, or "" if there is none.
[[nodiscard]] inline std::string words_in(const nlohmann::json& object, const char* name) {
  constexpr std::size_t most = 200;
  const auto found = object.is_object() ? object.find(name) : object.end();
  if (found == object.end() || !found->is_string()) return {};
  return egress::shown_name(found->get_ref<const std::string&>(), most);
}

}  // namespace daymark::serving
