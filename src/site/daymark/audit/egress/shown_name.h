// Names that others chose, as a record may hold them.
#pragma once

#include <string>
#include <string_view>

namespace daymark::egress {

/// At most `most` bytes of UTF-8; a question mark in place of what would steer a terminal, and of
/// everything beyond ASCII where the whole is no UTF-8.
[[nodiscard]] std::string shown_name(std::string_view name, std::size_t most);

}  // namespace daymark::egress
