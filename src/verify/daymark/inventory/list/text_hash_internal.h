// A hash that identifies a row without keeping its text.
#pragma once

#include <cstdint>
#include <string_view>

namespace daymark::census {

/// FNV-1a. In the console std::hash has only 32 bits, with which the rows of a long list collide.
[[nodiscard]] constexpr std::uint64_t text_hash(std::string_view text) {
  std::uint64_t out = 0xCBF29CE484222325;
  for (const char c : text)
    out = (out ^ static_cast<unsigned char>(c)) * 0x100000001B3;
  return out;
}

}  // namespace daymark::census
