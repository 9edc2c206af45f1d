// Remains for code that was written for version 0.2. Daymark itself calls base/text.h.
#pragma once

#include <string>
#include <string_view>

namespace daymark::egress {

/// Truncates a name to `most` bytes, and replaces control characters and invalid UTF-8 with '?'.
[[nodiscard]] std::string shown_name(std::string_view name, std::size_t most);

}  // namespace daymark::egress
