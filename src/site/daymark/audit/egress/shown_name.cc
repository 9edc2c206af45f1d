#include "daymark/audit/egress/shown_name.h"

#include <algorithm>

#include "daymark/base/bytes.h"
#include "daymark/cbor/head_internal.h"

namespace daymark::egress {

namespace {

bool is_control(char c) {
  const auto code = static_cast<Byte>(c);
  return code < 0x20 || code == 0x7F;
}

bool is_beyond_ascii(char c) {
  return static_cast<Byte>(c) >= 0x80;
}

/// U+0080 to U+009F are commands to a terminal as well.
bool has_wide_control(std::string_view text) {
  for (std::size_t at = text.find('\xC2'); at < text.size(); at = text.find('\xC2', at + 1)) {
    if (at + 1 < text.size() && static_cast<Byte>(text[at + 1]) < 0xA0) return true;
  }
  return false;
}

/// Without a character that was cut at the end, as the kernel cuts names of processes.
std::string whole_characters(std::string_view text) {
  constexpr std::size_t cut_most = 3;
  std::string_view shorter = text;
  for (std::size_t cut = 0; cut <= cut_most && !shorter.empty(); ++cut) {
    if (cbor::internal::is_utf8(bytes_of(shorter))) return std::string(shorter);
    if (!is_beyond_ascii(shorter.back())) break;
    shorter.remove_suffix(1);
  }
  return std::string(text);
}

}  // namespace

std::string shown_name(std::string_view name, std::size_t most) {
  std::string out = whole_characters(name.substr(0, most));
  std::ranges::replace_if(out, is_control, '?');
  if (!cbor::internal::is_utf8(bytes_of(out)) || has_wide_control(out)) {
    std::ranges::replace_if(out, is_beyond_ascii, '?');
  }
  return out;
}

}  // namespace daymark::egress
