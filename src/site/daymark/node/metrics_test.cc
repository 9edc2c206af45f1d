#include "daymark/node/metrics.h"

#include <gtest/gtest.h>

#include "daymark/device/errors.h"

namespace daymark::node {
namespace {

class MetricsTest : public ::testing::Test {
 protected:
  MetricsTest() {
    agent::ChipReading reading;
    reading.identity.uuid = "GPU-a";
    reading.identity.vendor = "nvidia";
    reading.identity.pci = "00000000:3B:00.0";
    reading.identity.model = "H\"20\"\n";
    reading.sample.watts = 412.5;
    reading.sample.busy = 0.97;
    reading.condition.memory_used = std::uint64_t{3} << 20U;
    reading.number = 4;
    chips[0].reading = reading;
  }

  std::vector<ChipMetrics> chips{{"gpu0", {}}, {"gpu1", {}}};
};

TEST_F(MetricsTest, HaveTheNamesAndUnitsOfDcgmsExporter) {
  const std::string page = accelerator_metrics(chips, "node7");
  const std::string labels =
      R"({gpu="4",UUID="GPU-a",pci_bus_id="00000000:3B:00.0",device="nvidia4",)"
      R"(modelName="H\"20\" ",Hostname="node7"})";
  EXPECT_TRUE(page.contains("\nDCGM_FI_DEV_POWER_USAGE" + labels + " 412.5\n")) << page;
  EXPECT_TRUE(page.contains("\nDCGM_FI_DEV_GPU_UTIL" + labels + " 97\n"));
  EXPECT_TRUE(page.contains("\nDCGM_FI_DEV_FB_USED" + labels + " 3\n"));
  EXPECT_FALSE(page.contains("DCGM_FI_DEV_SM_CLOCK")) << "absent, not zero";
}

TEST_F(MetricsTest, AreRepeatedForEachJob) {
  chips[0].jobs = {{"7", "a\"b", "", ""}, {"", "web", "web-0", "web"}, {"7", "a\"b", "", ""}};
  const std::string page = accelerator_metrics(chips, "node7");
  const std::string slurm = R"(Hostname="node7",hpc_job="7",account="a\"b"} 97)";
  EXPECT_TRUE(page.contains(slurm)) << page;
  EXPECT_EQ(page.find(slurm), page.rfind(slurm));
  EXPECT_TRUE(page.contains(R"(Hostname="node7",account="web",pod="web-0",namespace="web"} 97)"));
  EXPECT_FALSE(page.contains(R"(Hostname="node7"} 97)"));
}

TEST_F(MetricsTest, ReportAGpuThatDoesNotRespond) {
  const std::string page = accelerator_metrics(chips, "node7");
  EXPECT_TRUE(page.contains("\ndaymark_accelerator_answers{name=\"gpu0\"} 1\n"));
  EXPECT_TRUE(page.contains("\ndaymark_accelerator_answers{name=\"gpu1\"} 0\n"));
}

TEST_F(MetricsTest, SayWhyAGpuIsNotMetered) {
  chips[1].metering = refuse(errc::device_hanging, "GPU 1");
  const std::string page = accelerator_metrics(chips, "node7");
  EXPECT_TRUE(
      page.contains("\ndaymark_gpu_metering_problem{name=\"gpu1\",reason=\"hanging\"} 1\n"));
  EXPECT_FALSE(page.contains("daymark_gpu_metering_problem{name=\"gpu0\""));
}

}  // namespace
}  // namespace daymark::node
