// Converts the character arrays in C structs to strings.
#pragma once

#include <algorithm>
#include <array>
#include <string>

namespace daymark::device::internal {

/// Returns the text before the first NUL, or the whole array if it has none.
template <std::size_t Size>
[[nodiscard]] std::string text_in(const std::array<char, Size>& characters) {
  return {characters.begin(), std::ranges::find(characters, '\0')};
}

}  // namespace daymark::device::internal
