// Decodes evidence that was saved as text.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/encode.h"

namespace daymark::evidence {

/// Removes a byte order mark. UTF-16, which PowerShell writes for redirected output, is converted
/// if it contains only ASCII. Other content is returned unchanged.
[[nodiscard]] std::string plain_text(ByteView content);

/// Either alphabet, with or without padding, in one line or many.
/// Errors: errc::base64_malformed.
[[nodiscard]] Result<std::vector<Byte>> from_any_base64(std::string_view text);

/// In one line or many, with "0x" before it or colons between bytes. Errors: errc::hex_malformed.
[[nodiscard]] Result<std::vector<Byte>> from_any_hex(std::string_view text);

/// Decodes hexadecimal or base64 text. Returns nothing for other content.
[[nodiscard]] std::optional<std::vector<Byte>> bytes_in_text(ByteView content);

}  // namespace daymark::evidence
