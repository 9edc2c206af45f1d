// The reference prover for compute challenges, which runs on a CPU. It does what the OpenCL prover
// does: fill the memory, read it in each round, and open the rows that the last round
// selects.
#pragma once

#include <functional>
#include <vector>

#include "daymark/inventory/compute/answer.h"
#include "daymark/tlog/tree.h"

namespace daymark::compute {

/// The two operations that take a GPU's time. answer_task calls them for each row.
class Worker {
 public:
  virtual ~Worker() = default;
  /// Multiplies a row by the task's factor.
  virtual ProductRow multiply(const RowPosition& place, const Row& input) = 0;
  virtual Tag tag(const MemoryPick& place, const Row& row, const Row& keys) = 0;
};

/// Does all the work on the CPU. It keeps the factor in memory (side x side bytes).
class CpuWorker : public Worker {
 public:
  explicit CpuWorker(const Task& task);
  ProductRow multiply(const RowPosition& place, const Row& input) override;
  Tag tag(const MemoryPick& place, const Row& row, const Row& keys) override;

 private:
  std::vector<Row> factor_;
};

/// The limits of the reference prover, which amount to a few minutes and 1 GiB.
inline constexpr double reference_operations_most = 1e12;
inline constexpr std::uint64_t reference_bytes_most = std::uint64_t{1} << 30U;

[[nodiscard]] bool is_for_processors(const Task& task);

/// Called after each state and each round with the number of completed steps.
using ProverProgress = std::function<void(std::size_t)>;

/// Keeps all states in memory (chips * bytes_of_chip(task) bytes), as well as their Merkle trees.
[[nodiscard]] ComputeAnswer answer_task(const Task& task, Worker& worker,
                                        const ProverProgress& progress = {});

}  // namespace daymark::compute
