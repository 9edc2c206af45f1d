// Case folding, trimming and sanitising of text. Nothing here depends on the locale.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace daymark {

/// Case folding changes only the letters A to Z, as protocols require. Other bytes are kept.
[[nodiscard]] constexpr char ascii_lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

[[nodiscard]] constexpr char ascii_upper(char c) {
  return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
}

[[nodiscard]] std::string ascii_lower(std::string_view text);
[[nodiscard]] std::string ascii_upper(std::string_view text);
[[nodiscard]] bool equals_ignore_case(std::string_view a, std::string_view b);
[[nodiscard]] bool starts_with_ignore_case(std::string_view text, std::string_view prefix);

inline constexpr std::string_view ascii_whitespace = " \t\r\n";

/// Returns the part of `text` that remains when `characters` are removed from both ends.
[[nodiscard]] std::string_view trim(std::string_view text,
                                    std::string_view characters = ascii_whitespace);
[[nodiscard]] std::string_view trim_right(std::string_view text,
                                          std::string_view characters = ascii_whitespace);

/// True if every byte is between the space and '~'.
[[nodiscard]] bool is_printable_ascii(std::string_view text);

/// Overlong forms, surrogates and code points above U+10FFFF are invalid (RFC 3629).
[[nodiscard]] bool is_valid_utf8(std::string_view text);

/// Returns at most `max_bytes` from the start of `text`, without splitting a UTF-8 character.
/// This also works if the text has already been cut to `max_bytes`, as the kernel cuts names.
[[nodiscard]] std::string_view utf8_prefix(std::string_view text, std::size_t max_bytes);

struct SanitiseOptions {
  char replacement = '?';
  std::string_view keep = {};  ///< ASCII control characters to let through, such as "\n\t".
};

/// Makes untrusted text safe to print. Replaces each control character (C0, DEL and C1), each
/// bidirectional control, each Unicode line or paragraph separator and each byte that is not valid
/// UTF-8. The result is valid UTF-8 and is never longer than `text`.
[[nodiscard]] std::string sanitise(std::string_view text, SanitiseOptions options = {});

/// True if sanitise() would replace nothing.
[[nodiscard]] bool is_safe_text(std::string_view text, std::string_view keep = {});

}  // namespace daymark
