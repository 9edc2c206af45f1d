#include "daymark/opencl/prover.h"

#include <gtest/gtest.h>

#include "daymark/base/manual_clock.h"
#include "daymark/inventory/compute/compute_testing.h"
#include "daymark/inventory/compute/errors.h"
#include "daymark/inventory/compute/timing.h"

namespace daymark::opencl {
namespace {

/// script/bootstrap installs PoCL, so there is always a device.
Device first_opencl_device() {
  return find_devices().value().at(0);
}

void expect_reference_answer(const compute::Task& task, const Device& device) {
  auto prover = DeviceProver::create(task, std::vector(task.chips, device));
  ASSERT_TRUE(prover) << prover.error().detail;
  ManualClock clock;
  clock.set_step_per_tick(Millis{250});
  const double openings = static_cast<double>(task.work_probes + task.memory_probes) / task.chips;
  EXPECT_DOUBLE_EQ(prover->measure(clock).value(), 0.25 * (task.links + task.rounds + openings));
  const compute::ComputeAnswer answer = prover->answer().value();
  compute::CpuWorker worker(task);
  EXPECT_EQ(compute::print_answer(answer), compute::print_answer(answer_task(task, worker)));
  EXPECT_EQ(compute::testing::fate(task, answer), Errc{});
}

TEST(OpenClDevice, MatchesTheReferenceWithRowsShorterThanAHashBlock) {
  expect_reference_answer(compute::testing::small_task(), first_opencl_device());
}

TEST(OpenClDevice, MatchesTheReferenceWithStatesInSeveralBuffers) {
  compute::Task task = compute::testing::small_task(2);
  task.side = 256;
  task.links = 7;
  task.work_probes = task.memory_probes = 32;
  Device device = first_opencl_device();
  device.buffer_bytes_max = 3 * 256 * 256 + 1;
  expect_reference_answer(task, device);
}

TEST(OpenClDevice, ReportsABufferThatIsTooLarge) {
  compute::Task task;
  task.side = 512;
  Device device = first_opencl_device();
  device.buffer_bytes_max = 512 * 512 - 1;
  const auto answer = DeviceProver::create(task, {device}).value().answer();
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().error.code, errc::compute_memory);
}

TEST(OpenClDevice, ReportsTheCompilersMessage) {
  const auto status = Queue(first_opencl_device(), "abacus x;").status();
  ASSERT_FALSE(status);
  EXPECT_TRUE(status.error().detail.contains("abacus")) << status.error().detail;
}

TEST(OpenClChoice, ReportsAMissingLibrary) {
  for (const char* name : {"libabsent.so", "libm.so.6"})
    EXPECT_EQ(find_devices(name).error().error.code, errc::compute_no_opencl);
}

TEST(OpenClChoice, TakesGpusUnlessNumbersAreGiven) {
  const compute::Task task = compute::testing::small_task();
  std::vector<Device> found(4);
  for (std::size_t i = 0; i < found.size(); ++i)
    found[i] = {nullptr, &found[i], std::to_string(i), i > 0, compute::device_bytes_needed(task)};
  EXPECT_EQ(choose_devices(task, found, {}).value().back().name, "2");
  EXPECT_EQ(choose_devices(task, found, {3, 0}).value().back().name, "0");
  EXPECT_EQ(choose_devices(task, found, {1, 1}).error().error.code, errc::compute_memory);
  EXPECT_EQ(choose_devices(task, found, {1, 2, 4}).error().error.code, errc::compute_size);
  found.resize(2);
  EXPECT_EQ(choose_devices(task, found, {}).error().detail,
            "Devices needed: 2. Devices found: 0, 1.");
}

}  // namespace
}  // namespace daymark::opencl
