#include "daymark/base/input/fold_width.h"

#include <optional>

namespace daymark {

namespace {

/// Returns the replacement of a character, which may be empty, or nothing if it is kept.
std::optional<std::string> plain_form_of(char32_t code) {
  constexpr char32_t full_width_offset = 0xFEE0;
  if (code >= 0xFF01 && code <= 0xFF5E)
    return std::string(1, static_cast<char>(code - full_width_offset));
  if (code == 0xA0 || (code >= 0x2000 && code <= 0x200A) || code == 0x202F || code == 0x3000)
    return " ";
  if (code == 0xAD || (code >= 0x200B && code <= 0x200F) || code == 0x2060 || code == 0xFEFF)
    return "";
  if ((code >= 0x2010 && code <= 0x2015) || code == 0x2212) return "-";
  if (code == 0x2019) return "'";
  return std::nullopt;
}

/// Decodes a character of two or three bytes, which all replaced characters are. Returns 0 for
/// anything else.
char32_t short_code_point(std::string_view text) {
  const auto byte = [&](std::size_t at) -> char32_t {
    return at < text.size() ? static_cast<unsigned char>(text[at]) : 0U;
  };
  const auto continues = [&](std::size_t at) { return (byte(at) & 0xC0U) == 0x80; };
  if (byte(0) == 0xC2 && continues(1)) return byte(1);
  if (byte(0) < 0xE2 || byte(0) > 0xEF || !continues(1) || !continues(2)) return 0;
  return (byte(0) & 0x0FU) << 12U | (byte(1) & 0x3FU) << 6U | (byte(2) & 0x3FU);
}

}  // namespace

std::string fold_width(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const char32_t code = short_code_point(text);
    if (const auto plain = code == 0 ? std::nullopt : plain_form_of(code)) {
      out += *plain;
      text.remove_prefix(code < 0x800 ? 2 : 3);
    } else {
      out += text.front();
      text.remove_prefix(1);
    }
  }
  return out;
}

}  // namespace daymark
