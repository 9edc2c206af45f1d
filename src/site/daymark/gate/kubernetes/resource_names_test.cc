#include "daymark/gate/kubernetes/resource_names.h"

#include <gtest/gtest.h>

#include "daymark/gate/admission_errors.h"

namespace daymark::kubernetes {
namespace {

TEST(KubernetesQuantity, EachSuffixCounts) {
  const std::vector<std::pair<const char*, std::uint64_t>> good{
      {"0", 0},
      {"2", 2},
      {"16", 16},
      {"2k", 2000},
      {"1e3", 1000},
      {"1E2", 100},
      {"1Ki", 1024},
      {"500m", 1},
      {"1500m", 2},
      {"0.5", 1},
      {".5k", 500},
      {"8.0", 8},
      {"1E", 1ULL << 40U},
      {"99999999999999999999", 1ULL << 40U}};
  for (const auto& [text, number] : good) {
    const Result<std::uint64_t> read = parse_quantity(text);
    ASSERT_TRUE(read) << text;
    EXPECT_EQ(*read, number) << text;
  }
}

TEST(KubernetesQuantity, OtherTextIsRefused) {
  for (const char* bad :
       {"", "-1", "+1", "two", "2 ", " 2", "2kk", "2K", "0x10", "inf", "nan", "1,5"}) {
    const Result<std::uint64_t> read = parse_quantity(bad);
    ASSERT_FALSE(read) << bad;
    EXPECT_EQ(read.error().code, errc::admission_quantity);
  }
}

TEST(AcceleratorNames, KnownNamesArePartsOfChips) {
  const AcceleratorNames names;
  for (const char* whole :
       {"nvidia.com/gpu", "amd.com/gpu", "huawei.com/Ascend910", "huawei.com/Ascend910B3",
        "google.com/tpu", "huawei.com/npu", "volcano.sh/vgpu-number",
        "deviceclass.resource.kubernetes.io/gpu.nvidia.com", "iluvatar.ai/BI-V150-vgpu",
        "iluvatar.ai/vgpu"})
    EXPECT_EQ(names.parts_of(whole), chip_parts) << whole;
  EXPECT_EQ(7 * names.parts_of("nvidia.com/mig-1g.10gb"), chip_parts);
  EXPECT_EQ(7 * names.parts_of("nvidia.com/mig-3g.40gb"), 3 * chip_parts);
  EXPECT_EQ(GpuDemand{std::uint64_t{288} * names.parts_of("huawei.com/npu-core")}.chips(), 9U);
  EXPECT_EQ(8 * names.parts_of("amd.com/cpx_nps4"), chip_parts);
}

TEST(AcceleratorNames, OtherResourcesAreNotGpus) {
  const AcceleratorNames names;
  for (const char* other :
       {"cpu", "memory", "hugepages-2Mi", "nvidia.com/gpumem", "rdma/hca", "volcano.sh/vgpu-memory",
        "deviceclass.resource.kubernetes.io/dra.net", "", "huawei.com/Ascend910B3-memory",
        "NVIDIA.com/gpu", "example.com/npu"})
    EXPECT_EQ(names.parts_of(other), 0U) << other;
}

TEST(AcceleratorNames, SettingsTakePrecedence) {
  const AcceleratorNames names(
      {{"example.com/npu*", 2 * chip_parts}, {"nvidia.com/gpu.shared", 0}});
  EXPECT_EQ(names.parts_of("example.com/npu-large"), 2 * chip_parts);
  EXPECT_EQ(names.parts_of("nvidia.com/gpu.shared"), 0U);
  EXPECT_EQ(names.parts_of("nvidia.com/gpu"), chip_parts);
}

}  // namespace
}  // namespace daymark::kubernetes
