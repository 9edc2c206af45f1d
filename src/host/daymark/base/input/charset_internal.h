// The encodings that encoding.h supports: their names, their conversion and their detection.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"

namespace daymark::internal {

enum class Charset : std::uint8_t {
  utf8,
  utf16_little,
  utf16_big,
  utf32_little,
  utf32_big,
  gb18030,
  big5,
  big5_hkscs,
  shift_jis,
  windows_1252,
};

/// The name that users see.
[[nodiscard]] std::string_view charset_name(Charset charset);

/// Ignores letter case and punctuation. "UTF-16" without a byte order is little-endian.
[[nodiscard]] std::optional<Charset> find_charset(std::string_view name);

/// The number of bytes at the start of `bytes` that are ASCII, or valid UTF-8.
[[nodiscard]] std::size_t ascii_length(std::string_view bytes);
[[nodiscard]] std::size_t valid_utf8_length(std::string_view bytes);

/// Converts one encoding to UTF-8. Not thread-safe.
class CharsetConverter {
 public:
  /// The longest character of any supported encoding, in bytes.
  static constexpr std::size_t character_max = 4;

  /// Converts UTF-8, which means that it validates it.
  CharsetConverter() = default;

  /// Errors: errc::encoding_unavailable.
  [[nodiscard]] static Outcome<CharsetConverter> open(Charset charset);

  /// Appends characters up to the first invalid or incomplete one, and returns the number of bytes
  /// that it converted.
  [[nodiscard]] std::size_t append_valid(std::string& out, std::string_view bytes);

  /// Like append_valid(), but replaces invalid bytes with U+FFFD. Unless `is_end` is true, it
  /// leaves a character that may be incomplete for the next call.
  std::size_t append(std::string& out, std::string_view bytes, bool is_end);

 private:
  struct Closer {
    void operator()(void* descriptor) const;
  };

  [[nodiscard]] std::size_t append_by_iconv(std::string& out, std::string_view bytes);

  Charset charset_ = Charset::utf8;
  std::unique_ptr<void, Closer> descriptor_;
};

/// Recognises UTF-16 that has no byte order mark, from the start of a file.
[[nodiscard]] std::optional<Charset> detect_utf16(std::string_view bytes);

/// Judges the start of a file that is not UTF-16 or UTF-32. Isolated damage is not binary.
[[nodiscard]] bool looks_binary(std::string_view bytes);

/// Returns the most likely encoding of bytes that are not valid UTF-8. That can still be UTF-8,
/// with some damage. Errors: errc::encoding_unavailable.
[[nodiscard]] Outcome<Charset> guess_charset(std::string_view bytes);

}  // namespace daymark::internal
