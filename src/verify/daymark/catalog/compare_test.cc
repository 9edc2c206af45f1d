#include "daymark/catalog/compare.h"

#include <algorithm>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/catalog/errors.h"

namespace daymark::catalog {
namespace {

const Catalog& compared_catalog() {
  static const Catalog catalog = load_catalog(DAYMARK_SOURCE_DIR "/data/catalog").value();
  return catalog;
}

nlohmann::json figures_of(const std::vector<std::string>& ids) {
  return nlohmann::json::parse(
      to_json(compare_systems(compared_catalog(), ids).value()))["figures"];
}

TEST(Compare, GivesThePublishedMultiples) {
  // As printed: 1.7 times the FLOPS, +107 % link, +113 % and 3.6 times the memory, 3.9 times power.
  const auto figures = figures_of({"cm384", "nvl72"});
  const auto multiple = [&](const char* name) {
    return figures[name]["cm384"]["times_reference"].get<double>();
  };
  EXPECT_NEAR(multiple("dense_bf16_pflops"), 1.667, 0.001);
  EXPECT_NEAR(multiple("scaleup_tb_per_s_both_ways"), 2.07, 0.01);
  EXPECT_NEAR(multiple("memory_tb_per_s"), 2.13, 0.01);
  EXPECT_NEAR(multiple("memory_tb"), 3.67, 0.01);
  EXPECT_NEAR(multiple("power_kw"), 3.86, 0.01);
  EXPECT_NEAR(1 / multiple("dense_bf16_gflops_per_watt"), 2.31, 0.01);
  EXPECT_EQ(figures["dense_bf16_pflops"]["nvl72"]["times_reference"], 1);
  EXPECT_NEAR(figures["power_w_per_chip"]["nvl72"]["value"].get<double>(), 145'000.0 / 72, 0.01);
}

TEST(Compare, ShowsBothNumbersWhereTheyDiffer) {
  const auto figures = figures_of({"CM384", "nvl72"});
  const auto& flops = figures["dense_bf16_pflops"]["cm384"];
  EXPECT_EQ(flops["published"], 300);
  EXPECT_EQ(flops["from_parts"], 288.768);
  EXPECT_EQ(flops["others"][0]["value"], 299.52);
  const auto& link = figures["scaleup_tb_per_s_both_ways"]["cm384"];
  EXPECT_EQ(link["from_parts"], 301.056);
  EXPECT_EQ(link["others"][0]["value"], 268.8);
  EXPECT_FALSE(link["others"][0]["source"].get<std::string>().empty());
  const std::vector<std::string> ids{"cm384", "nvl72"};
  const std::string text = to_text(compare_systems(compared_catalog(), ids).value());
  for (const char* part :
       {"288.8", "299.5", "268.8", "301.1", "1.039 times", "differ from the sum of the parts"})
    EXPECT_TRUE(text.contains(part)) << part;
  const std::vector<std::string> rack{"nvl72"};
  EXPECT_FALSE(to_text(compare_systems(compared_catalog(), rack).value()).contains("not what"));
}

TEST(Compare, KeepsTheUnknownUnknown) {
  const auto figures = figures_of({"atlas950-pod", "cm384-paper"});
  EXPECT_TRUE(figures["dense_bf16_pflops"]["atlas950-pod"]["value"].is_null());
  EXPECT_TRUE(figures["dense_bf16_pflops"]["atlas950-pod"]["times_reference"].is_null());
  EXPECT_TRUE(figures["dense_bf16_gflops_per_watt"]["cm384-paper"]["value"].is_null());
  // What is not published but follows from the parts: 8192 chips of 4 TB/s.
  EXPECT_EQ(figures["memory_tb_per_s"]["atlas950-pod"]["value"], 32768);
  EXPECT_TRUE(figures["memory_tb_per_s"]["atlas950-pod"]["published"].is_null());
  const std::vector<std::string> strange{"cm384", "cm385"};
  EXPECT_EQ(compare_systems(compared_catalog(), strange).error().error.code, errc::catalog_unknown);
}

}  // namespace
}  // namespace daymark::catalog
