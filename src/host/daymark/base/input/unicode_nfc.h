// Unicode normalisation. Not available in the console's WebAssembly module.
#pragma once

#include <string>
#include <string_view>

namespace daymark {

/// Returns `text` in normalisation form C, so that "u" followed by a combining diaeresis equals
/// "ü". Text that is not valid UTF-8 is unchanged.
[[nodiscard]] std::string to_nfc(std::string_view text);

}  // namespace daymark
