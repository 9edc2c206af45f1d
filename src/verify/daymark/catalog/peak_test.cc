#include "daymark/catalog/peak.h"

#include <gtest/gtest.h>

namespace daymark::catalog {

namespace {

TEST(Peak, AnUnknownChipGetsTheHighestPeakAndNoClock) {
  const Catalog known = load_catalog(DAYMARK_SOURCE_DIR "/data/catalog").value();
  EXPECT_EQ(find_peak(known, "h100-sxm"), 989.4);
  EXPECT_EQ(peak_or_highest(known, "NVIDIA H100 80GB HBM3").tera_ops, 989.4);
  EXPECT_EQ(peak_or_highest(known, "NVIDIA H100 80GB HBM3").clock_mhz, 1830);
  EXPECT_FALSE(find_peak(known, "abacus"));
  const PeakBound unknown = peak_or_highest(known, "abacus");
  EXPECT_EQ(unknown.clock_mhz, 0);
  for (const Chip& chip : known.chips())
    EXPECT_GE(unknown.tera_ops, chip.bf16_tflops.value_or(0)) << chip.id;
}

}  // namespace

}  // namespace daymark::catalog
