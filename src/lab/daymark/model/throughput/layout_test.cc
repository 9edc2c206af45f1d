#include "daymark/model/throughput/layout.h"

#include <algorithm>

#include "daymark/model/throughput/errors.h"
#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::throughput {
namespace {

std::string rule_broken(std::uint32_t chips, const Layout& layout, const std::string& model) {
  const auto whole = layout_over(chips, layout, testing_model(model));
  if (whole) return "";
  EXPECT_EQ(whole.error().error.code, errc::throughput_layout);
  return whole.error().subject + ": " + whole.error().detail;
}

TEST(Layout, SaysWhichRuleIsBroken) {
  EXPECT_EQ(rule_broken(512, {.tensor = 8}, "70b"), "");
  EXPECT_EQ(rule_broken(512, {.tensor = 0}, "70b"),
            "--tp, --pp, --ep, --interleave: each must be at least 1");
  EXPECT_EQ(rule_broken(512, {.tensor = 3}, "70b"),
            "--tp, --pp: the number of GPUs, 512, is not a multiple of 3 x 1");
  EXPECT_EQ(rule_broken(4, {.tensor = 8}, "70b"),
            "--tp, --pp: the number of GPUs, 4, is not a multiple of 8 x 1");
  EXPECT_EQ(rule_broken(512, {.tensor = 8, .data = 64}, "70b"), "");
  EXPECT_EQ(rule_broken(512, {.tensor = 8, .data = 32}, "70b"),
            "--dp: 8 x 1 x 32 does not equal the number of GPUs, 512");
  EXPECT_EQ(rule_broken(512, {.pipeline = 32, .interleave = 3}, "70b"),
            "--pp: the pipeline has 96 chunks, but Llama 3 70B has only 80 layers");
  EXPECT_EQ(rule_broken(512, {.expert = 8}, "70b"), "--ep: Llama 3 70B has no experts");
  EXPECT_EQ(rule_broken(512, {.expert = 3}, "deepseek-v3"),
            "--ep: the 256 experts of DeepSeek-V3 cannot be divided evenly among 3 GPUs");
  EXPECT_EQ(rule_broken(512, {.pipeline = 16, .expert = 64}, "deepseek-v3"),
            "--ep: 64 does not divide the 32 GPUs of a pipeline stage evenly");
}

/// Counts for each member of the first group which domain it is in.
std::uint32_t domains_by_hand(std::uint32_t domain, Group group) {
  std::vector<bool> seen(group.size * group.stride / domain + 1);
  for (std::uint32_t i = 0; i < group.size; ++i)
    seen[i * group.stride / domain] = true;
  return static_cast<std::uint32_t>(std::ranges::count(seen, true));
}

TEST(Layout, KnowsWhichNeighboursShareADomain) {
  const fabric::Fabric servers = fabric::fabric_of(testing_catalog(), "hgx-h100", 1024).value();
  for (const std::uint32_t size : {2U, 8U, 64U}) {
    for (const std::uint32_t stride : {1U, 2U, 8U, 16U}) {
      const Group group{size, stride};
      EXPECT_EQ(network_of(servers, group).domains(), domains_by_hand(8, group))
          << size << " " << stride;
    }
  }
  const fabric::Fabric whole = fabric::fabric_of(testing_catalog(), "cm384", 384).value();
  EXPECT_EQ(network_of(whole, {48, 8}).domains(), 1U);
}

}  // namespace
}  // namespace daymark::throughput
