// Answers a compute challenge: the reference, on a processor. It fills the memory, reads it round
// after round and opens what the last round asks for, as a program for accelerators has to.
#pragma once

#include <functional>
#include <vector>

#include "daymark/inventory/compute/answer.h"
#include "daymark/tlog/tree.h"

namespace daymark::compute {

/// The two things that cost an accelerator its time. Prover::answer calls them row by row.
class Worker {
 public:
  virtual ~Worker() = default;
  /// The row times the factor of the task.
  virtual ProductRow multiply(const RowPosition& place, const Row& input) = 0;
  virtual Tag tag(const MemoryPick& place, const Row& row, const Row& keys) = 0;
};

/// Does all of it. Keeps the factor, side x side bytes.
class CpuWorker : public Worker {
 public:
  explicit CpuWorker(const Task& task);
  ProductRow multiply(const RowPosition& place, const Row& input) override;
  Tag tag(const MemoryPick& place, const Row& row, const Row& keys) override;

 private:
  std::vector<Row> factor_;
};

/// The most that the reference takes on: a few minutes, and 1 GiB.
inline constexpr double reference_operations_most = 1e12;
inline constexpr std::uint64_t reference_bytes_most = std::uint64_t{1} << 30U;

[[nodiscard]] bool is_for_processors(const Task& task);

/// Told after each state and each round: how many are done.
using ProverProgress = std::function<void(std::size_t)>;

/// Keeps all states, chips * bytes_of_chip(task), and their trees.
[[nodiscard]] ComputeAnswer answer_task(const Task& task, Worker& worker,
                                        const ProverProgress& progress = {});

}  // namespace daymark::compute
