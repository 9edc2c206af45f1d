// The commitments that the GPUs make while they work, and the values derived from them: the seed of
// each round, and the rows to open at the end. The prover and the verifier share this code.
#pragma once

#include <vector>

#include "daymark/inventory/compute/arithmetic.h"
#include "daymark/inventory/compute/task.h"

namespace daymark::compute {

struct Commitments {
  /// The Merkle root over the rows of each state, ordered by GPU and then by link.
  std::vector<Digest> links;
  /// The Merkle root over the tags of all rows of a GPU, ordered by round and then by GPU.
  std::vector<Digest> rounds;
  friend bool operator==(const Commitments&, const Commitments&) = default;
};

/// Identifies a row of a state. Link 0 is the first product.
struct RowPosition {
  std::uint32_t chip = 0;
  std::uint32_t link = 0;
  std::uint32_t row = 0;
  friend bool operator==(const RowPosition&, const RowPosition&) = default;
};

struct MemoryPick {
  std::uint32_t round = 0;
  RowPosition place;
  friend bool operator==(const MemoryPick&, const MemoryPick&) = default;
};

struct Picks {
  std::vector<RowPosition> work;
  std::vector<MemoryPick> memory;
};

/// Returns the index of a state's root in Commitments::links.
[[nodiscard]] inline std::size_t index_of(const Task& task, const RowPosition& place) {
  return std::size_t{place.chip} * task.links + place.link;
}

/// Returns the seed of the first round. No GPU knows it until all have filled their memory.
[[nodiscard]] Digest first_number(const Task& task, std::span<const Digest> links);
/// Derives the seed of the next round from the roots of all GPUs in this round.
[[nodiscard]] Digest next_number(const Digest& number, std::span<const Digest> roots);
/// Returns the keys by which rows are multiplied in the round with this seed.
[[nodiscard]] Row keys_of_round(const Task& task, const Digest& number);

/// `number` is the seed that follows the last round.
[[nodiscard]] Picks draw_picks(const Task& task, const Digest& number);

}  // namespace daymark::compute
