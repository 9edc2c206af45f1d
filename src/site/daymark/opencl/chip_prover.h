// One GPU's part of a compute challenge, on an OpenCL device.
#pragma once

#include <vector>

#include "daymark/inventory/compute/answer.h"
#include "daymark/opencl/runtime.h"

namespace daymark::opencl {

/// Returns the text of kernels.cl.
[[nodiscard]] const char* kernel_source();

/// The states stay on the device. The host keeps each state's Merkle tree and, for every round, the
/// root of each state's tags, so opening a tag repeats one state's part of one round.
///
/// Call fill for each link in order, then read for each round, and then open. A step may be
/// repeated. Results are valid only while the queue's status is good. Not thread-safe.
class ChipProver {
 public:
  /// The queue must run kernel_source() and outlive this object.
  ChipProver(Queue& queue, compute::Task task, std::uint32_t chip);

  /// Computes a state and returns its root.
  Digest fill(std::uint32_t link);
  /// Tags all rows with the keys of this nonce, and returns the root of the tags.
  Digest read(std::uint32_t round, const Digest& nonce);

  compute::WorkOpening open(const compute::RowPosition& place);
  compute::MemoryOpening open(const compute::MemoryPick& pick);

 private:
  struct State {
    Handle buffer;
    std::uint64_t offset = 0;  ///< In chunks of 16 bytes.
    std::vector<Digest> tree;  ///< Node 1 is the root, and node i has the children 2i and 2i + 1.
  };

  struct Round {
    Digest nonce{};
    std::vector<Digest> state_roots;
  };

  enum class Layout : std::uint8_t { rows, columns };

  void expand(std::span<const Digest> seeds, const Handle& out, std::uint64_t vectors,
              Layout layout);
  /// Builds the trees of `count` states in tree_. Their leaves start at node count * side, and
  /// their roots at node `count`.
  void hash_nodes(std::uint64_t count);
  /// Builds the trees over the tags of one state or of all states.
  void hash_tags(const Digest& nonce, std::span<const State> states);
  compute::Row read_row(const State& state, std::uint32_t row);

  Queue& queue_;
  compute::Task task_;
  std::uint64_t side_;
  std::uint64_t states_per_buffer_;
  Handle factor_;
  Handle tree_;
  Handle input_;               ///< Seeds or a row from the host.
  Handle scratch_;             ///< The mask, the keys, or a row for the host.
  std::vector<State> states_;  ///< The initial state, and then the result of each link.
  std::vector<Round> rounds_;
};

}  // namespace daymark::opencl
