#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/manual_clock.h"
#include "daymark/crypto/random.h"
#include "daymark/node/metering_internal.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::node {
namespace {

TEST(Metering, CountsASimulatedGpuFromTheStartOfTheService) {
  const tlog::testing::TemporaryFolder directory;
  const std::string recording = directory.path() + "/telemetry.csv";
  std::string samples = "t_s,gpu,power_w,gpu_util_pct\n";
  for (int second = 0; second <= 180; ++second)
    samples += std::to_string(second) + ",0,300,100\n";
  ASSERT_TRUE(write_file(recording, bytes_of(samples)));

  ServiceOptions options;
  options.folder = directory.path();
  options.chips = {{"gpu0", "H20", "GPU-a", recording, 0}};
  options.account = [](const installation::GovernedChip& /*chip*/) {
    usage::AccountOptions out;
    out.peak_tera_ops = 148;
    return Outcome<usage::AccountOptions>(out);
  };
  const UnixMillis start = UnixMillis{} + days(20'000);
  UnixMillis now = start;
  ManualClock clock{&now};
  crypto::SystemRandom random;
  Metering metering(options, [] {});
  ASSERT_TRUE(metering.open({&clock, &random, nullptr}));
  const auto read = metering.reading(0, clock);
  ASSERT_TRUE(read);

  now = start + minutes(2);
  const auto first = (*read)({});
  ASSERT_TRUE(first);
  ASSERT_EQ(first->size(), 2U);
  EXPECT_EQ(first->front().start, start);
  EXPECT_EQ(first->back().end, now);
}

}  // namespace
}  // namespace daymark::node
