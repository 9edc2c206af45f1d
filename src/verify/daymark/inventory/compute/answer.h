// The answer to a compute challenge: what the chips committed to, and the rows that are opened.
//
//   answer = ["daymark-compute-answer-v1", challenge digest, links, rounds, [* work], [* memory]]
//   work   = [row before, its path, product, path of the folded product]
//   memory = [row, its path, path of its tag]
//
// docs/spec/inventory.md.
#pragma once

#include <vector>

#include "daymark/inventory/compute/commitments.h"

namespace daymark::compute {

inline constexpr std::size_t answer_size_max = std::size_t{1} << 31U;

/// One row through one link.
struct WorkOpening {
  Row before;  ///< empty for the first link, whose row the seed gives
  std::vector<Digest> before_path;
  ProductRow product;
  std::vector<Digest> path;  ///< of the folded product
};

/// A row that was in memory in one round.
struct MemoryOpening {
  Row row;
  std::vector<Digest> path;
  std::vector<Digest> tag_path;
};

struct ComputeAnswer {
  Digest task{};  ///< digest_of the challenge
  Commitments commitments;
  std::vector<WorkOpening> work;  ///< in the order of the picks
  std::vector<MemoryOpening> memory;
};

/// Everything as long as `task` has it; nothing else is checked. Errors: errc::compute_answer_form,
/// errc::compute_other_task, errc::cbor_*.
[[nodiscard]] Result<ComputeAnswer> parse_answer(ByteView file, const Task& task);
[[nodiscard]] std::vector<Byte> print_answer(const ComputeAnswer& answer);

}  // namespace daymark::compute
