// The arithmetic of a compute challenge, exact, so that tensor cores give the same bits as a
// processor: bytes times bytes, summed in 32 bits, and folded back to bytes.
//
//   input   = state row XOR mask(root of the state)   no link begins before the last one ended
//   product = input x factor                          int8 x int8 -> int32
//   state'  = fold(product)
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <vector>

#include "daymark/base/bytes.h"

namespace daymark::compute {

using Row = std::vector<std::int8_t>;
using ProductRow = std::vector<std::int32_t>;

/// Columns of keys in a round. A row that is not there is guessed with a chance below 2^-100.
inline constexpr std::size_t tag_width = 8;
using Tag = std::array<std::int32_t, tag_width>;

/// Bytes of SHA-256 in counter mode: SHA-256(number || counter as 8 bytes, big-endian) …
[[nodiscard]] Row expand(const Digest& number, std::size_t size);

/// A number of its own for each purpose and place.
[[nodiscard]] Digest number_for(std::string_view purpose, const Digest& seed,
                                std::initializer_list<std::uint64_t> places);

/// A row of the matrix by which every link multiplies.
[[nodiscard]] Row factor_row(const Digest& seed, std::uint32_t side, std::uint64_t row);
/// A row of the state before the first link.
[[nodiscard]] Row start_row(const Digest& seed, std::uint32_t side, std::uint64_t chip,
                            std::uint64_t row);
/// Stands for the root of that state.
[[nodiscard]] Digest start_root(const Digest& seed, std::uint64_t chip);

/// What is multiplied in the link behind the state with this root: `mask` is expand(root, side).
[[nodiscard]] Row masked(const Row& state, const Row& mask);

/// The high byte of the number times 0x9E3779B1: every bit of the sum moves it.
[[nodiscard]] constexpr std::int8_t fold(std::int32_t sum) {
  return static_cast<std::int8_t>((static_cast<std::uint32_t>(sum) * 0x9E3779B1U) >> 24U);
}

[[nodiscard]] Row folded(const ProductRow& product);

/// Row times keys, of which `keys` has tag_width beside one another for each byte of the row.
[[nodiscard]] Tag tag_of(const Row& row, const Row& keys);

/// As leaves of trees hash them; numbers are little-endian.
[[nodiscard]] ByteView bytes_in(const Row& row);
[[nodiscard]] ByteArray<4 * tag_width> bytes_of_tag(const Tag& tag);

}  // namespace daymark::compute
