// Injects faults into answers, and checks that they are found with the stated probability.
#include "daymark/inventory/compute/check.h"

#include <cmath>

#include <gtest/gtest.h>

#include "daymark/base/hex.h"
#include "daymark/inventory/compute/compute_testing.h"
#include "daymark/inventory/compute/errors.h"

namespace daymark::compute {
namespace {

using testing::fate;
using testing::small_task;

ComputeAnswer honest(const Task& task) {
  CpuWorker worker(task);
  return answer_task(task, worker);
}

TEST(CheckAnswer, AcceptsCorrectWork) {
  for (std::uint64_t seed = 1; seed < 6; ++seed)
    EXPECT_EQ(fate(small_task(seed), honest(small_task(seed)), seed), Errc{});
}

/// A direct implementation of the definition, without the prover or Merkle trees.
TEST(CheckAnswer, TheReferenceMultipliesMatrices) {
  const Task task = small_task();
  const ComputeAnswer answer = honest(task);
  std::vector<Row> state;
  for (std::uint32_t row = 0; row < task.side; ++row)
    state.push_back(start_row(task.seed, task.side, 1, row));
  const Row mask = expand(start_root(task.seed, 1), task.side);
  tlog::Tree tree;
  for (const Row& row : state) {
    Row next;
    for (std::uint32_t column = 0; column < task.side; ++column) {
      std::int32_t sum = 0;
      for (std::uint32_t i = 0; i < task.side; ++i)
        sum += (row[i] ^ mask[i]) * factor_row(task.seed, task.side, i)[column];
      next.push_back(fold(sum));
    }
    tree.append(bytes_in(next));
  }
  EXPECT_EQ(answer.commitments.links[task.links], tree.head().root) << "the second chip's first";
}

/// These values come from a separate Python implementation of docs/spec/compute.md, which lists
/// them.
TEST(CheckAnswer, TheReferenceGivesTheNumbersOfTheDocument) {
  Task task;
  task.model = "test";
  task.links = 2;
  task.rounds = 2;
  const ComputeAnswer answer = honest(task);
  const auto hex = [](const std::vector<Digest>& roots) {
    std::vector<std::string> out;
    for (const Digest& root : roots)
      out.push_back(to_hex(root));
    return out;
  };
  EXPECT_EQ(hex(answer.commitments.links),
            (std::vector<std::string>{
                "73746e3dbcc9d8525d44c8fbf336ad614e6839b9164c68872a835a3b8336b290",
                "300014d9d94e88552a2de13ed313ef1b7e4a0f6bbe4a056f5b9e416d394e17aa"}));
  EXPECT_EQ(hex(answer.commitments.rounds),
            (std::vector<std::string>{
                "e76a8c48bef9d0ba53ccb9cf600f27df69f70e92f942ccbe0ac316579a2c462c",
                "adec7b87223e90c780f70ed969ddb090d4db8b0aafd8734571785ec5b08ff41f"}));
  const Picks picks = draw_picks(
      task, from_hex_fixed<32>("8473ee33a8d5e74763b66053fb5a88eb39b3c2ac21066180c448c98176359226")
                .value());
  EXPECT_EQ(picks.work.front(), (RowPosition{0, 0, 30}));
  EXPECT_EQ(picks.memory.front(), (MemoryPick{1, {0, 0, 31}}));
}

TEST(CheckAnswer, AcceptsLongChains) {
  Task task = small_task();
  task.links = 40;
  EXPECT_EQ(fate(task, honest(task)), Errc{});
}

TEST(CheckAnswer, FindsOneWrongElementInWhatIsOpened) {
  const Task task = small_task();
  const ComputeAnswer answer = honest(task);
  for (std::size_t i = 0; i < task.work_probes; ++i) {
    ComputeAnswer wrong = answer;
    ++wrong.work[i].product[3];
    const Errc found = fate(task, wrong);
    // If the folded byte is unchanged, the product check finds the fault.
    EXPECT_TRUE(found == errc::compute_row || found == errc::compute_product) << i;
  }
  ComputeAnswer wrong = answer;
  wrong.memory[0].row[0] ^= 1;
  EXPECT_EQ(fate(task, wrong), errc::compute_row);
}

TEST(CheckAnswer, FindsALinkThatWasSkipped) {
  Task task = small_task();
  task.work_probes = 64;

  class Skips final : public CpuWorker {
   public:
    using CpuWorker::CpuWorker;

    ProductRow multiply(const RowPosition& place, const Row& input) override {
      if (place.link != 1) return CpuWorker::multiply(place, input);
      return {input.begin(), input.end()};
    }
  };

  Skips worker(task);
  EXPECT_EQ(fate(task, answer_task(task, worker)), errc::compute_product);
}

TEST(CheckAnswer, FindsAnAnswerThatWasMadeBefore) {
  const Task task = small_task();
  ComputeAnswer recorded = honest(small_task(2));
  recorded.task = digest_of(task);
  EXPECT_NE(fate(task, recorded), Errc{});
}

/// Returns the share of challenges for which the answer of `cheat` is accepted.
template <class Cheat>
double share_passed(Task task, const Cheat& cheat) {
  constexpr int challenges = 300;
  int passed = 0;
  for (int i = 0; i < challenges; ++i) {
    task = small_task(static_cast<std::uint64_t>(i) + 100);
    task.work_probes = 4;
    task.memory_probes = 4;
    if (fate(task, cheat(task)) == Errc{}) ++passed;
  }
  return static_cast<double>(passed) / challenges;
}

TEST(CheckAnswer, FindsMissingWorkAsOftenAsPromised) {
  const double passed = share_passed(small_task(), [](const Task& task) {
    testing::LazyWorker worker(task, 0.25);
    return answer_task(task, worker);
  });
  // 0.316 of 300; 5 standard deviations are 0.134.
  EXPECT_NEAR(passed, chance_unseen(0.25, 4), 0.134);
}

TEST(CheckAnswer, FindsMissingMemoryAsOftenAsPromised) {
  const double passed = share_passed(small_task(), [](const Task& task) {
    testing::SmallMemory worker(task, 1);
    return answer_task(task, worker);
  });
  // A third is missing: 0.198 of 300.
  EXPECT_NEAR(passed, chance_unseen(1.0 / 3, 4), 0.115);
}

TEST(CheckAnswer, SaysWhatMayStayUnseen) {
  EXPECT_NEAR(share_unseen(4096), 0.0101, 0.0001);
  EXPECT_NEAR(chance_unseen(share_unseen(256), 256), std::exp2(-60), std::exp2(-70));
}

TEST(Prover, LeavesLargeChallengesToAccelerators) {
  Task task = small_task();
  EXPECT_TRUE(is_for_processors(task));
  task.side = 16'384;
  task.links = 300;
  EXPECT_FALSE(is_for_processors(task));
}

}  // namespace
}  // namespace daymark::compute
