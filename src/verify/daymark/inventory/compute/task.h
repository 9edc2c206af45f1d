// A compute challenge: work that only so many real chips can do in time, for those that sign
// nothing. The seed fixes it all.
//
// Each chip fills its memory with the states of a chain: matrices of bytes, `side` x `side`, each
// the folded product of the one before (arithmetic.h). Then it reads the whole of it, round after
// round: the number of a round comes from the one before, and with it the tag of every row. At the
// end the last round says which rows are opened. docs/spec/inventory.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::compute {

/// Sums of `side` products of bytes fit into 32 bits.
inline constexpr std::uint32_t side_least = 32;
inline constexpr std::uint32_t side_most = 65'536;
inline constexpr std::uint32_t chips_most = 1024;
inline constexpr std::uint32_t links_most = 65'536;
inline constexpr std::uint32_t rounds_most = 65'536;
inline constexpr std::uint32_t probes_most = 4096;
inline constexpr std::size_t model_size_most = 64;

struct Task {
  Digest seed{};      ///< drawn for this challenge
  std::string model;  ///< what the chips are said to be: an entry of the catalogue, or empty
  std::uint32_t chips = 1;
  std::uint32_t side = side_least;  ///< a power of two
  std::uint32_t links = 1;          ///< states that one chip keeps
  std::uint32_t rounds = 1;
  std::uint32_t work_probes = 1;    ///< products that are opened at the end
  std::uint32_t memory_probes = 1;  ///< tags of rows
  friend bool operator==(const Task&, const Task&) = default;
};

/// Bytes that one chip keeps.
[[nodiscard]] std::uint64_t bytes_of_chip(const Task& task);
/// Multiplications and additions until all chips have filled their memory.
[[nodiscard]] double operations_of(const Task& task);

/// Errors: errc::compute_form with the field, errc::cbor_*.
[[nodiscard]] Result<Task> parse_task(ByteView file);
[[nodiscard]] std::vector<Byte> print_task(const Task& task);
/// Names a challenge: SHA-256 of its file.
[[nodiscard]] Digest digest_of(const Task& task);

}  // namespace daymark::compute
