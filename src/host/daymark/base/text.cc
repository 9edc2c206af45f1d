#include "daymark/base/text.h"

#include <algorithm>
#include <array>
#include <bit>
#include <optional>

namespace daymark {

namespace {

struct Utf8Character {
  char32_t code;
  std::size_t size;
};

bool is_utf8_continuation(char c) {
  return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U;
}

/// Decodes the first character of a text that is not empty. This does not use utf8proc, because
/// the console's WebAssembly module includes this file and Debian has no utf8proc for that target.
std::optional<Utf8Character> first_character(std::string_view text) {
  const auto lead = static_cast<unsigned char>(text.front());
  if (lead < 0x80) return Utf8Character{lead, 1};
  const auto size = static_cast<std::size_t>(std::countl_one(lead));
  if (size < 2 || size > 4 || size > text.size()) return std::nullopt;
  char32_t code = lead & (0x7FU >> size);
  for (const char c : text.substr(1, size - 1)) {
    if (!is_utf8_continuation(c)) return std::nullopt;
    code = code << 6U | (static_cast<unsigned char>(c) & 0x3FU);
  }
  constexpr std::array<char32_t, 3> smallest_of_size{0x80, 0x800, 0x10000};
  const bool is_surrogate = code >= 0xD800 && code <= 0xDFFF;
  if (code < smallest_of_size[size - 2] || code > 0x10FFFF || is_surrogate) return std::nullopt;
  return Utf8Character{code, size};
}

bool is_safe_character(char32_t code, std::string_view keep) {
  if (code < 0x20 || code == 0x7F) return keep.contains(static_cast<char>(code));
  const bool is_c1 = code >= 0x80 && code <= 0x9F;
  const bool is_separator = code == 0x2028 || code == 0x2029;
  // These are the characters with the Unicode property Bidi_Control.
  const bool is_bidi = code == 0x061C || code == 0x200E || code == 0x200F ||
                       (code >= 0x202A && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069);
  return !is_c1 && !is_separator && !is_bidi;
}

}  // namespace

std::string ascii_lower(std::string_view text) {
  std::string out(text);
  for (char& c : out)
    c = ascii_lower(c);
  return out;
}

std::string ascii_upper(std::string_view text) {
  std::string out(text);
  for (char& c : out)
    c = ascii_upper(c);
  return out;
}

bool equals_ignore_case(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, [](char x, char y) { return ascii_lower(x) == ascii_lower(y); });
}

bool starts_with_ignore_case(std::string_view text, std::string_view prefix) {
  return equals_ignore_case(text.substr(0, prefix.size()), prefix);
}

std::string_view trim(std::string_view text, std::string_view characters) {
  text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
  return trim_right(text, characters);
}

std::string_view trim_right(std::string_view text, std::string_view characters) {
  return text.substr(0, text.find_last_not_of(characters) + 1);
}

bool is_printable_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

bool is_valid_utf8(std::string_view text) {
  while (!text.empty()) {
    const auto character = first_character(text);
    if (!character) return false;
    text.remove_prefix(character->size);
  }
  return true;
}

std::string_view utf8_prefix(std::string_view text, std::size_t max_bytes) {
  if (text.size() < max_bytes) return text;
  text = text.substr(0, max_bytes);
  // An incomplete character has at most three bytes.
  for (std::size_t present = 1; present <= std::min<std::size_t>(3, max_bytes); ++present) {
    const char c = text[max_bytes - present];
    if (is_utf8_continuation(c)) continue;
    const auto needed = static_cast<std::size_t>(std::countl_one(static_cast<unsigned char>(c)));
    return present < needed ? text.substr(0, max_bytes - present) : text;
  }
  return text;
}

std::string sanitise(std::string_view text, SanitiseOptions options) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const auto character = first_character(text);
    const std::size_t size = character ? character->size : 1;
    if (character && is_safe_character(character->code, options.keep)) {
      out += text.substr(0, size);
    } else {
      out += options.replacement;
    }
    text.remove_prefix(size);
  }
  return out;
}

bool is_safe_text(std::string_view text, std::string_view keep) {
  return sanitise(text, {.keep = keep}) == text;
}

}  // namespace daymark
