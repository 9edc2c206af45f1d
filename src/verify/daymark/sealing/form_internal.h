// The common beginning of this module's file formats.
#pragma once

#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"

namespace daymark::sealing::internal {

/// An array of `items`, the first of which is `magic`.
struct FileForm {
  std::string_view magic;
  std::size_t items;
};

/// Checks only the first bytes.
[[nodiscard]] bool begins_as(ByteView file, const FileForm& form);

/// Errors: errc::sealing_form.
[[nodiscard]] Result<void> enter_file(cbor::Reader& in, const FileForm& form);
void open_file(cbor::Writer& out, const FileForm& form);

}  // namespace daymark::sealing::internal
