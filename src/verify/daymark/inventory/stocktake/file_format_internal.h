// What the files of a stocktake have in common: how they begin, and people's words in them.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"

namespace daymark::stocktake::internal {

/// An array of `items`, the first of which is `magic`.
struct FileForm {
  std::string_view magic;
  std::size_t items;
};

/// Looks at the first bytes alone.
[[nodiscard]] bool begins_as(ByteView file, const FileForm& form);

/// Errors: errc::stocktake_form.
[[nodiscard]] Result<void> enter_file(cbor::Reader& in, const FileForm& form);
void open_file(cbor::Writer& out, const FileForm& form);

/// Without control characters: words reach terminals.
[[nodiscard]] bool is_words(std::string_view text);

/// `text` as words of at most `most` bytes: control characters are spaces, and what is too long
/// ends between two characters.
[[nodiscard]] std::string fit_words(std::string_view text, std::size_t most);

/// How long words may be, in bytes.
struct WordSize {
  std::size_t least;
  std::size_t most;
};

/// Errors: errc::stocktake_form, errc::cbor_*.
[[nodiscard]] Result<std::string> read_words(cbor::Reader& in, WordSize size, FieldId field);

}  // namespace daymark::stocktake::internal
