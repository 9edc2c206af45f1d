// Small challenges, and workers that cheat.
#pragma once

#include "daymark/crypto/random.h"
#include "daymark/inventory/compute/check.h"
#include "daymark/inventory/compute/prover.h"

namespace daymark::compute::testing {

/// Two GPUs with three states of 32 x 32 each, read in two rounds.
inline Task small_task(std::uint64_t seed = 1) {
  Task out;
  crypto::SeededRandom(seed).fill(out.seed);
  out.model = "h100-sxm";
  out.chips = 2;
  out.side = 32;
  out.links = 3;
  out.rounds = 2;
  out.work_probes = 8;
  out.memory_probes = 8;
  return out;
}

/// Returns a constant instead of the product for a share of all rows.
class LazyWorker final : public CpuWorker {
 public:
  LazyWorker(const Task& task, double share)
      : CpuWorker(task), random_(task.seed[0] + 1U), share_(share), task_(task) {
    while (skipped_.size() < std::size_t{task.chips} * task.links * task.side)
      skipped_.push_back(random_.draw<1>()[0] < share_ * 256);
  }

  ProductRow multiply(const RowPosition& place, const Row& input) override {
    const bool is_skipped = skipped_[index_of(task_, place) * task_.side + place.row];
    return is_skipped ? ProductRow(input.size(), 7) : CpuWorker::multiply(place, input);
  }

 private:
  crypto::SeededRandom random_;
  double share_;
  Task task_;
  std::vector<bool> skipped_;
};

/// Does not keep the first `forgotten` states of each GPU in memory.
class SmallMemory final : public CpuWorker {
 public:
  SmallMemory(const Task& task, std::uint32_t forgotten) : CpuWorker(task), forgotten_(forgotten) {}

  Tag tag(const MemoryPick& pick, const Row& row, const Row& keys) override {
    return pick.place.link < forgotten_ ? Tag{} : CpuWorker::tag(pick, row, keys);
  }

 private:
  std::uint32_t forgotten_;
};

/// Returns the error code, or 0 for a valid answer.
inline Errc fate(const Task& task, const ComputeAnswer& answer, std::uint64_t seed = 9) {
  crypto::SeededRandom random(seed);
  const auto checked = check_answer(task, answer, random);
  return checked ? Errc{} : checked.error().code;
}

}  // namespace daymark::compute::testing
