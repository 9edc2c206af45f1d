#include "daymark/model/impact/compute_inputs.h"

#include <gtest/gtest.h>

#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::impact {
namespace {

TEST(ComputeInputs, ConvertsTheCatalogueToBaseUnits) {
  const catalog::Catalog& known = throughput::testing_catalog();
  const ChipLimits limits = find_chip_limits(known, "h100-sxm", "fp8").value();
  EXPECT_NEAR(limits.flop_per_s, 1979e12, 1e12);
  EXPECT_NEAR(limits.bytes_per_s.value_or(0), 3.35e12, 1e10);
  EXPECT_EQ(find_chip_limits(known, "abacus", "fp8").error().subject, "--gpu-model");
}

TEST(ComputeInputs, CountsGapsInTelemetryAsBusy) {
  usage::Account account;
  account.chips.resize(2);
  account.chips[0].span = hours(3);
  account.chips[0].busy = hours(1);
  account.chips[1].span = account.chips[1].unknown = hours(1);
  account.total.joules.value = 7'200'000;
  ComputeBoundOptions options;
  apply_telemetry(account, options);
  EXPECT_EQ(options.chips, 2);
  EXPECT_EQ(options.time, hours(3));
  EXPECT_EQ(options.busy, 0.5);
  EXPECT_EQ(options.energy_kwh, 2);
}

}  // namespace
}  // namespace daymark::impact
