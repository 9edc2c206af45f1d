#include "daymark/usage/workload/similarity.h"

#include <numeric>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace daymark::workload {
namespace {

KnownRun run_of(Workload workload, Features figures) {
  KnownRun out;
  out.name = std::string(name_of(workload));
  out.workload = workload;
  out.figures = figures;
  return out;
}

const std::vector<KnownRun>& known() {
  static const std::vector<KnownRun> all{run_of(Workload::training, {0.5, 0.4}),
                                         run_of(Workload::inference, {0.8, 0.05}),
                                         run_of(Workload::other, {0.1, 0.0})};
  return all;
}

Workload answer(const Features& figures) {
  return decide(likeness_of(figures, known(), {}), 0.75);
}

TEST(Similarity, NamesTheClassOfTheRunsNearby) {
  EXPECT_EQ(answer({0.5, 0.45}), Workload::training);
  EXPECT_EQ(answer({0.75, 0.06}), Workload::inference);
  EXPECT_EQ(answer({0.12, 0.0}), Workload::other);
}

TEST(Similarity, FarFromAllOrWithoutFiguresIsUndecided) {
  EXPECT_EQ(answer({}), Workload::undecided);
  EXPECT_EQ(answer({std::nullopt, 1.0}), Workload::undecided);
  EXPECT_EQ(answer({0.65, 0.2}), Workload::undecided) << "between two classes";
  EXPECT_EQ(answer({0.5, std::nullopt}), Workload::undecided) << "memory alone misleads";
  EXPECT_EQ(decide(likeness_of({0.5, 0.4}, {}, {}), 0.75), Workload::undecided);
}

TEST(Similarity, TheClosestRunHasEveryFigure) {
  EXPECT_EQ(closest_run({0.5, 0.4}, known(), {})->name, "training");
  EXPECT_EQ(closest_run({0.79, std::nullopt}, known(), {})->name, "inference");
  EXPECT_EQ(closest_run({}, known(), {}), nullptr);
  const std::vector<KnownRun> half{run_of(Workload::training, {0.5, std::nullopt})};
  EXPECT_EQ(closest_run({0.5, 0.4}, half, {}), nullptr);
}

RC_GTEST_PROP(Similarity, AddsUpToOneAndFavoursNobodyWithoutRuns, ()) {
  const auto share = [] { return *rc::gen::inRange(0, 101) / 100.0; };
  const Features figures{share(), share()};
  const Similarity likeness = likeness_of(figures, known(), {});
  RC_ASSERT(std::abs(std::accumulate(likeness.begin(), likeness.end(), -1.0)) < 1e-9);
  for (const double value : likeness_of(figures, {}, {}))
    RC_ASSERT(std::abs(value - 1.0 / 3) < 1e-9);
}

}  // namespace
}  // namespace daymark::workload
