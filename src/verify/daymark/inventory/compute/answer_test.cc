#include <gtest/gtest.h>

#include "daymark/inventory/compute/compute_testing.h"
#include "daymark/inventory/compute/errors.h"

namespace daymark::compute {
namespace {

TEST(ComputeAnswer, IsReadBackAsItWasWritten) {
  const Task task = testing::small_task();
  CpuWorker worker(task);
  const std::vector<Byte> file = print_answer(answer_task(task, worker));
  const auto read = parse_answer(file, task);
  ASSERT_TRUE(read);
  EXPECT_EQ(print_answer(*read), file);
  EXPECT_EQ(testing::fate(task, *read), Errc{});
}

TEST(ComputeAnswer, IsForOneChallenge) {
  const Task task = testing::small_task();
  CpuWorker worker(task);
  const std::vector<Byte> file = print_answer(answer_task(task, worker));
  EXPECT_EQ(parse_answer(file, testing::small_task(2)).error().code, errc::compute_other_task);
  EXPECT_EQ(parse_answer(print_task(task), task).error().code, errc::compute_answer_form);
  for (std::size_t size = 0; size < file.size(); size += 97)
    EXPECT_FALSE(parse_answer(ByteView(file).first(size), task)) << size;
}

}  // namespace
}  // namespace daymark::compute
