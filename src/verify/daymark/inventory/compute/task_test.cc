#include <gtest/gtest.h>

#include "daymark/inventory/compute/compute_testing.h"
#include "daymark/inventory/compute/errors.h"

namespace daymark::compute {
namespace {

TEST(Task, IsReadBackAsItWasWritten) {
  const Task task = testing::small_task();
  EXPECT_EQ(parse_task(print_task(task)).value(), task);
  EXPECT_EQ(bytes_of_chip(task), 3U * 32 * 32);
  EXPECT_EQ(operations_of(task), 2.0 * 32 * 32 * 32 * 3 * 2);
}

TEST(Task, RejectsInvalidDimensions) {
  const auto with = [](auto change) {
    Task task = testing::small_task();
    change(task);
    return !parse_task(print_task(task)).has_value();
  };
  EXPECT_TRUE(with([](Task& task) { task.side = 48; }));
  EXPECT_TRUE(with([](Task& task) { task.side = 16; }));
  EXPECT_TRUE(with([](Task& task) { task.side = 2 * side_most; }));
  EXPECT_TRUE(with([](Task& task) { task.chips = 0; }));
  EXPECT_TRUE(with([](Task& task) { task.links = links_most + 1; }));
  EXPECT_TRUE(with([](Task& task) { task.rounds = 0; }));
  EXPECT_TRUE(with([](Task& task) { task.memory_probes = probes_most + 1; }));
  EXPECT_TRUE(with([](Task& task) { task.model = "h100\x1B[2J"; }));
  EXPECT_FALSE(with([](Task& task) { task.model.clear(); }));
}

TEST(Task, RefusesOtherFiles) {
  const std::vector<Byte> file = print_task(testing::small_task());
  EXPECT_EQ(parse_task({}).error().code, errc::compute_form);
  EXPECT_EQ(parse_task(bytes_of(std::string_view("seed"))).error().code, errc::compute_form);
  for (std::size_t size = 0; size < file.size(); ++size)
    EXPECT_FALSE(parse_task(ByteView(file).first(size))) << size;
}

}  // namespace
}  // namespace daymark::compute
