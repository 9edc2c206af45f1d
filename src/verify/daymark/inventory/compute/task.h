// A compute challenge counts GPUs that can't sign. It is work that only the claimed number of GPUs
// can finish in time, and is determined entirely by a seed.
//
// This module is experimental. Its OpenCL prover has never run on a GPU.
//
// Each GPU fills its memory with a chain of states. A state is a `side` x `side` matrix of bytes,
// and is the folded product of the previous state (arithmetic.h). The GPU then reads all states in
// each of several rounds and computes a tag for every row. Each round's seed depends on the
// previous round, and the last round selects the rows to open. See docs/spec/compute.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::compute {

/// The limit on `side` ensures that a sum of `side` byte products fits in 32 bits.
inline constexpr std::uint32_t side_least = 32;
inline constexpr std::uint32_t side_most = 65'536;
inline constexpr std::uint32_t chips_most = 1024;
inline constexpr std::uint32_t links_most = 65'536;
inline constexpr std::uint32_t rounds_most = 65'536;
inline constexpr std::uint32_t probes_most = 4096;
inline constexpr std::size_t model_size_most = 64;

struct Task {
  Digest seed{};      ///< Drawn at random for this challenge.
  std::string model;  ///< The claimed model's ID in the catalogue, or empty.
  std::uint32_t chips = 1;
  std::uint32_t side = side_least;  ///< A power of two.
  std::uint32_t links = 1;          ///< The number of states that each GPU keeps.
  std::uint32_t rounds = 1;
  std::uint32_t work_probes = 1;    ///< The number of products that are opened.
  std::uint32_t memory_probes = 1;  ///< The number of row tags that are opened.
  friend bool operator==(const Task&, const Task&) = default;
};

/// Returns the number of bytes that each GPU keeps in memory.
[[nodiscard]] std::uint64_t bytes_of_chip(const Task& task);
/// Returns the multiplications and additions that all GPUs need to fill their memory.
[[nodiscard]] double operations_of(const Task& task);

/// Errors: errc::compute_form with the field, errc::cbor_*.
[[nodiscard]] Result<Task> parse_task(ByteView file);
[[nodiscard]] std::vector<Byte> print_task(const Task& task);
/// Returns the SHA-256 of the challenge file, which identifies the challenge.
[[nodiscard]] Digest digest_of(const Task& task);

}  // namespace daymark::compute
