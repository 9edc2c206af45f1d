// The answer to a compute challenge: the GPUs' commitments and the rows that are opened.
//
//   answer = ["daymark-compute-answer-v1", challenge digest, links, rounds, [* work], [* memory]]
//   work   = [previous row, its path, product, path of the folded product]
//   memory = [row, its path, path of its tag]
//
// See docs/spec/compute.md.
#pragma once

#include <vector>

#include "daymark/inventory/compute/commitments.h"

namespace daymark::compute {

inline constexpr std::size_t answer_size_max = std::size_t{1} << 31U;

/// Shows how one row was computed in one link of the chain.
struct WorkOpening {
  Row before;  ///< Empty for the first link, whose input is derived from the seed.
  std::vector<Digest> before_path;
  ProductRow product;
  std::vector<Digest> path;  ///< The Merkle path of the folded product.
};

/// Shows that a row was in memory during one round.
struct MemoryOpening {
  Row row;
  std::vector<Digest> path;
  std::vector<Digest> tag_path;
};

struct ComputeAnswer {
  Digest task{};  ///< The digest_of the challenge.
  Commitments commitments;
  std::vector<WorkOpening> work;  ///< In the order of the picks.
  std::vector<MemoryOpening> memory;
};

/// Checks only that all sizes match `task`. Errors: errc::compute_answer_form,
/// errc::compute_other_task, errc::cbor_*.
[[nodiscard]] Result<ComputeAnswer> parse_answer(ByteView file, const Task& task);
[[nodiscard]] std::vector<Byte> print_answer(const ComputeAnswer& answer);

}  // namespace daymark::compute
