// The arithmetic of a compute challenge. Bytes are multiplied, summed in 32 bits and folded back to
// bytes. This is exact, so tensor cores give the same bits as a CPU.
//
//   input   = state row XOR mask(root of the state)   a link can't start before the last one ends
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

/// The number of key columns in a round. The probability of guessing the tag of a row that is not
/// in memory is below 2^-100.
inline constexpr std::size_t tag_width = 8;
using Tag = std::array<std::int32_t, tag_width>;

/// Generates `size` bytes with SHA-256 in counter mode. Each block is SHA-256(number || counter),
/// where the counter has 8 bytes and is big-endian.
[[nodiscard]] Row expand(const Digest& number, std::size_t size);

/// Derives a separate seed for each purpose and position.
[[nodiscard]] Digest number_for(std::string_view purpose, const Digest& seed,
                                std::initializer_list<std::uint64_t> places);

/// These return the seeds that factor_row and start_row expand.
[[nodiscard]] Digest factor_row_seed(const Digest& seed, std::uint64_t row);
[[nodiscard]] Digest start_row_seed(const Digest& seed, std::uint64_t chip, std::uint64_t row);

/// Returns a row of the matrix by which every link multiplies.
[[nodiscard]] Row factor_row(const Digest& seed, std::uint32_t side, std::uint64_t row);
/// Returns a row of the initial state.
[[nodiscard]] Row start_row(const Digest& seed, std::uint32_t side, std::uint64_t chip,
                            std::uint64_t row);
/// Returns the value that is used in place of the initial state's Merkle root.
[[nodiscard]] Digest start_root(const Digest& seed, std::uint64_t chip);

/// Returns the input of the next link. `mask` is expand(root of the state, side).
[[nodiscard]] Row masked(const Row& state, const Row& mask);

/// Returns the high byte of sum * 0x9E3779B1, which depends on every bit of the sum.
[[nodiscard]] constexpr std::int8_t fold(std::int32_t sum) {
  return static_cast<std::int8_t>((static_cast<std::uint32_t>(sum) * 0x9E3779B1U) >> 24U);
}

[[nodiscard]] Row folded(const ProductRow& product);

/// Multiplies a row by `keys`, which has tag_width consecutive values for each byte of the row.
[[nodiscard]] Tag tag_of(const Row& row, const Row& keys);

/// These return the bytes that are hashed as Merkle leaves. Numbers are little-endian.
[[nodiscard]] ByteView bytes_in(const Row& row);
[[nodiscard]] ByteArray<4 * tag_width> bytes_of_tag(const Tag& tag);

}  // namespace daymark::compute
