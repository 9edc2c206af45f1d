// Helpers that all stocktake file formats share: the file header and text fields.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"

namespace daymark::stocktake::internal {

/// A file is a CBOR array of `items` elements, the first of which is `magic`.
struct FileFormat {
  std::string_view magic;
  std::size_t items;
};

/// Reads only the first bytes of the file.
[[nodiscard]] bool begins_as(ByteView file, const FileFormat& form);

/// Errors: errc::stocktake_form.
[[nodiscard]] Result<void> enter_file(cbor::Reader& in, const FileFormat& form);
void open_file(cbor::Writer& out, const FileFormat& form);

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
