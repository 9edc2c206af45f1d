// Converts text files to UTF-8, whichever encoding they were saved in.
#pragma once

#include <istream>
#include <memory>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"

namespace daymark {

struct TextEncoding {
  std::string name = "UTF-8";
  /// True if the encoding was inferred from the content, so that the user should be told. It is
  /// false for ASCII, valid UTF-8, a byte order mark and an encoding that was requested.
  bool is_assumed = false;
};

struct DecodedText {
  std::string text;  ///< Valid UTF-8 without a byte order mark.
  TextEncoding encoding;
};

/// `requested` is the value of --encoding. If it is empty, the encoding is detected. UTF-8 is not
/// copied if `bytes` is moved in. The failures have no subject.
[[nodiscard]] Outcome<DecodedText> decode_text(std::string bytes, std::string_view requested = {});

/// True if `text` contains U+FFFD, which replaces bytes that could not be decoded.
[[nodiscard]] inline bool has_undecodable_bytes(std::string_view text) {
  return text.contains("\xEF\xBF\xBD");
}

/// The same conversion for input that is too large for memory. A byte that is invalid in the
/// encoding becomes U+FFFD, so that a reader can skip that line. Not thread-safe.
class DecodingStream : public std::istream {
 public:
  /// `input` must outlive the result.
  [[nodiscard]] static Outcome<std::unique_ptr<DecodingStream>> open(
      std::istream& input, std::string_view requested = {});

  /// This can change once, when the first byte outside ASCII is read.
  [[nodiscard]] virtual const TextEncoding& encoding() const = 0;

 protected:
  DecodingStream() : std::istream(nullptr) {}
};

}  // namespace daymark
