// Converts UTF-16 to UTF-8. This does not use iconv, because the console's WebAssembly module
// includes it.
#pragma once

#include <bit>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace daymark {

/// U+FFFD in UTF-8. It replaces bytes that could not be decoded.
inline constexpr std::string_view replacement_character = "\xEF\xBF\xBD";
inline constexpr std::string_view utf8_byte_order_mark = "\xEF\xBB\xBF";

/// Returns the byte order if `bytes` begins with the byte order mark of UTF-16.
[[nodiscard]] inline std::optional<std::endian> utf16_byte_order(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE")) return std::endian::little;
  if (bytes.starts_with("\xFE\xFF")) return std::endian::big;
  return std::nullopt;
}

/// Returns the code unit in the two bytes at offset `at`.
[[nodiscard]] inline char32_t utf16_unit(std::string_view bytes, std::size_t at,
                                         std::endian order) {
  const char32_t first = static_cast<unsigned char>(bytes[at]);
  const char32_t second = static_cast<unsigned char>(bytes[at + 1]);
  return order == std::endian::big ? first << 8U | second : second << 8U | first;
}

inline void append_code_point(std::string& out, char32_t code) {
  if (code < 0x80) return out.push_back(static_cast<char>(code));
  unsigned trailing = 1;
  if (code >= 0x800) ++trailing;
  if (code >= 0x10000) ++trailing;
  out.push_back(static_cast<char>(0xFF80U >> trailing | code >> (6 * trailing)));
  while (trailing-- > 0)
    out.push_back(static_cast<char>(0x80U | (code >> (6 * trailing) & 0x3FU)));
}

/// Appends the characters of `bytes` to `out` and returns the number of bytes that it converted.
/// It stops at an unpaired surrogate or an incomplete character.
[[nodiscard]] inline std::size_t append_valid_utf16(std::string& out, std::string_view bytes,
                                                    std::endian order) {
  std::size_t at = 0;
  for (; at + 2 <= bytes.size(); at += 2) {
    char32_t code = utf16_unit(bytes, at, order);
    if (code >= 0xD800 && code <= 0xDFFF) {
      const char32_t low = at + 4 <= bytes.size() ? utf16_unit(bytes, at + 2, order) : 0;
      if (code > 0xDBFF || low < 0xDC00 || low > 0xDFFF) break;
      code = 0x10000 + ((code - 0xD800) << 10U | (low - 0xDC00));
      at += 2;
    }
    append_code_point(out, code);
  }
  return at;
}

/// Converts all of `bytes`. An unpaired surrogate becomes U+FFFD, and an odd last byte is ignored.
[[nodiscard]] inline std::string from_utf16(std::string_view bytes, std::endian order) {
  std::string out;
  while (true) {
    bytes.remove_prefix(append_valid_utf16(out, bytes, order));
    if (bytes.size() < 2) return out;
    out += replacement_character;
    bytes.remove_prefix(2);
  }
}

}  // namespace daymark
