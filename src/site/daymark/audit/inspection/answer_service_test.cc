#include "daymark/audit/inspection/answer_service.h"

#include <gtest/gtest.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/base/file.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::inspection {
namespace {

TEST(AnswerService, PassesTheChallengeSiteAndClockToTheProgram) {
  const tlog::testing::TemporaryFolder directory;
  const AnswerServiceOptions options{"/bin/echo", "", "north", directory.path() + "/log", "clock"};
  ASSERT_TRUE(run_answer_command({"a.challenge", "a.answer"}, options, {}));
  EXPECT_EQ(read_text(options.log).value(),
            "--clock-file clock stocktake answer a.challenge --out a.answer --site north\n");
}

TEST(AnswerService, PointsToTheLogIfTheProgramFails) {
  const tlog::testing::TemporaryFolder directory;
  const AnswerServiceOptions options{"/bin/false", "", "", directory.path() + "/log", ""};
  const auto done = run_answer_command({"a.challenge", "a.answer"}, options, {});
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().error.code, errc::inspection_unanswered);
  EXPECT_EQ(done.error().subject, options.log);
}

}  // namespace
}  // namespace daymark::inspection
