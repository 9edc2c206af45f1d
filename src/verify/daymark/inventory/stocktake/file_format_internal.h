// The text fields that all stocktake file formats share.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/result.h"
#include "daymark/cbor/reader.h"

namespace daymark::stocktake::internal {

/// True if the text has no control characters. This is a rule of the stored formats, so it must not
/// become as strict as is_safe_text.
[[nodiscard]] bool is_plain_text(std::string_view text);

/// Replaces control characters with spaces and truncates the text to at most `most` bytes, at a
/// character boundary.
[[nodiscard]] std::string fit_text(std::string_view text, std::size_t most);

/// The allowed length of a text, in bytes.
struct TextSize {
  std::size_t least;
  std::size_t most;
};

/// Errors: errc::stocktake_form, errc::cbor_*.
[[nodiscard]] Result<std::string> read_plain_text(cbor::Reader& in, TextSize size, FieldId field);

}  // namespace daymark::stocktake::internal
