#include "daymark/usage/workload/learn.h"

#include <cstdlib>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/catalog/errors.h"
#include "daymark/usage/errors.h"

namespace daymark::workload {
namespace {

LabelledRun labelled(const char* name, Workload workload, std::vector<Features> windows) {
  LabelledRun out;
  out.run.name = name;
  out.run.workload = workload;
  out.run.figures = windows.front();
  out.windows = std::move(windows);
  return out;
}

TEST(Learn, ARunIsJudgedByTheOthersAlone) {
  const Features trains{0.5, 0.4};
  const Model model = learn(
      {labelled("a", Workload::training, {trains, trains}),
       labelled("b", Workload::training, {trains}),
       labelled("c", Workload::inference, {{0.8, 0.05}}), labelled("d", Workload::idle, {{}})},
      "2026-01-02");
  ASSERT_EQ(model.unseen.size(), 4U);
  EXPECT_EQ(model.date, "2026-01-02");
  EXPECT_EQ(model.unseen[0].windows, 2U);
  EXPECT_EQ(model.unseen[0].answers[0], 1) << "b is like it";
  EXPECT_EQ(model.unseen[2].answers[1], 0) << "no other inference is known";
}

class RunsTable : public testing::Test {
 protected:
  Outcome<std::vector<LabelledRun>> read(const std::string& row) {
    EXPECT_TRUE(write_text(path_,
                           "run,class,workload,chip,source,file,memory_to_busy,"
                           "tensor_to_busy\n" +
                               row + "\n"));
    return read_runs(path_, DAYMARK_SOURCE_DIR "/data/telemetry");
  }

  Errc refusal(const std::string& row) {
    const auto runs = read(row);
    return runs ? Errc{} : runs.error().error.code;
  }

 private:
  std::string path_ = testing::TempDir() + "workload_runs.csv";
};

TEST_F(RunsTable, ARunHasAFileOrItsFigures) {
  const auto by_figures = read("a,training,what,chip,who,,0.5,0.2");
  ASSERT_TRUE(by_figures);
  EXPECT_EQ(by_figures->at(0).run.figures.memory, 0.5);
  EXPECT_EQ(by_figures->at(0).run.figures.tensor, 0.2);
  const auto by_file = read("a,training,what,chip,who,h100_nanogpt_baseline.csv,,");
  ASSERT_TRUE(by_file);
  EXPECT_GE(by_file->at(0).windows.size(), 56U) << "eight chips, seven half minutes each";
  EXPECT_FALSE(by_file->at(0).run.figures.memory);
}

TEST_F(RunsTable, OtherRowsAreRefused) {
  EXPECT_EQ(refusal("a,mining,,,,,0.5,"), errc::workload_run);
  EXPECT_EQ(refusal("a,undecided,,,,,0.5,"), errc::workload_run);
  EXPECT_EQ(refusal("a,training,,,,,,"), errc::workload_run);
  EXPECT_EQ(refusal("a,training,,,,x.csv,0.5,"), errc::workload_run);
  EXPECT_EQ(refusal("a,training,,,,,1.5,"), errc::workload_run);
  EXPECT_EQ(refusal("a,training,,,,no-such-file.csv,,"), errc::file_not_opened);
  EXPECT_EQ(refusal("a,training"), errc::csv_malformed);
}

/// The shipped model is what the shipped table gives, but for its date.
TEST(Learn, TheShippedModelCanBeMadeAgain) {
  const char* const root = std::getenv("DAYMARK_VECTORS");  // NOLINT(concurrency-mt-unsafe)
  if (root == nullptr) GTEST_SKIP() << "DAYMARK_VECTORS names no folder";
  const std::string folder = DAYMARK_SOURCE_DIR "/data/workload/";
  const Model shipped = load_model(folder + "model.json").value();
  const auto runs = read_runs(folder + "runs.csv", std::string(root) + "/telemetry");
  ASSERT_TRUE(runs);
  EXPECT_EQ(to_json(learn(*runs, shipped.date)), to_json(shipped));
}

}  // namespace
}  // namespace daymark::workload
