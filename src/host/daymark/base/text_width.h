// The width of text in terminal cells. Not available in the console's WebAssembly module.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace daymark {

/// A Chinese character or an emoji takes two cells and a combining mark takes none. Whatever
/// sanitise() would replace takes one cell.
[[nodiscard]] std::size_t display_width(std::string_view text);

/// Adds spaces after or before `text` until it is `width` cells wide. Wider text is unchanged.
[[nodiscard]] std::string pad_right(std::string_view text, std::size_t width);
[[nodiscard]] std::string pad_left(std::string_view text, std::size_t width);

}  // namespace daymark
