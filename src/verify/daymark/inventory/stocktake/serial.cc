#include <array>

#include "daymark/base/input/unicode_nfc.h"
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::stocktake {

namespace {

constexpr std::string_view serial_purpose = "daymark stocktake serial v1";

/// Spaces, dashes and invisible marks, in addition to the range that cut_plain handles.
constexpr std::array<std::string_view, 5> blanks{"\u00A0", "\u00AD", "\u2212", "\u3000", "\uFEFF"};

/// Returns the ASCII equivalent of a full-width character at the start of `text`, or 0.
char narrow(std::string_view text) {
  const bool is_wide = text.starts_with("\xEF\xBC") || text.starts_with("\xEF\xBD");
  if (!is_wide || text.size() < 3) return '\0';
  const unsigned row = text[1] == '\xBC' ? 0x20U : 0x60U;
  const unsigned code = row + (static_cast<Byte>(text[2]) & 0x3FU);
  return code > ' ' && code < 0x7F ? static_cast<char>(code) : '\0';
}

/// Removes and returns one character, or one byte of a character that needs no conversion. Any
/// separator is returned as a space.
char cut_plain(std::string_view& text) {
  if (const char plain = narrow(text); plain != '\0') {
    text.remove_prefix(3);
    return plain;
  }
  // U+2000 to U+203F are spaces, dashes, quotation marks and direction marks.
  if (text.starts_with("\xE2\x80") && text.size() > 2) {
    text.remove_prefix(3);
    return ' ';
  }
  for (const std::string_view blank : blanks) {
    if (!text.starts_with(blank)) continue;
    text.remove_prefix(blank.size());
    return ' ';
  }
  const char first = text.front();
  text.remove_prefix(1);
  return first;
}

bool is_separator(char c) {
  return c == ' ' || (c >= '\t' && c <= '\r') || c == '-';
}

}  // namespace

Digest hash_serial(const Digest& salt, std::string_view serial) {
  const std::array<ByteView, 2> parts{ByteView(salt), bytes_of(serial)};
  return crypto::tagged_hash(serial_purpose, parts);
}

Digest scheduled_nonce(const Digest& salt) {
  return crypto::tagged_hash("daymark stocktake scheduled v1", std::array{ByteView(salt)});
}

std::string normal_serial(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const char c = cut_plain(text);
    if (is_separator(c) || (c == '0' && out.empty())) continue;
    out += ascii_upper(c);
  }
  return out;
}

std::string normal_site(std::string_view name) {
  return normal_serial(to_nfc(name));
}

}  // namespace daymark::stocktake
