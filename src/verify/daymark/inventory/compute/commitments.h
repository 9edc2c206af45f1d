// What the chips commit to while they work, and what follows from it: the number of each round, and
// at the end the rows that are opened. Prover and verifier both draw them here.
#pragma once

#include <vector>

#include "daymark/inventory/compute/arithmetic.h"
#include "daymark/inventory/compute/task.h"

namespace daymark::compute {

struct Commitments {
  /// Roots over the rows of each state, chip after chip.
  std::vector<Digest> links;
  /// Roots over the tags of all rows of a chip, round after round, and in it chip after chip.
  std::vector<Digest> rounds;
  friend bool operator==(const Commitments&, const Commitments&) = default;
};

/// The row of a state: `link` 0 is the first product.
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

/// Where the root of a state stands in Commitments::links.
[[nodiscard]] inline std::size_t index_of(const Task& task, const RowPosition& place) {
  return std::size_t{place.chip} * task.links + place.link;
}

/// The first round's number: no chip knows it before all have filled their memory.
[[nodiscard]] Digest first_number(const Task& task, std::span<const Digest> links);
/// The number behind a round, from the roots of all its chips.
[[nodiscard]] Digest next_number(const Digest& number, std::span<const Digest> roots);
/// What a row is multiplied by in the round with this number.
[[nodiscard]] Row keys_of_round(const Task& task, const Digest& number);

/// By the number behind the last round.
[[nodiscard]] Picks draw_picks(const Task& task, const Digest& number);

}  // namespace daymark::compute
