#include "daymark/model/throughput/model.h"

#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::throughput {
namespace {

constexpr std::string_view head = "model,parameters,layers,hidden\n";

std::string said_of(std::string_view rows, std::string_view columns = head) {
  const auto read = read_models(std::string(columns) + std::string(rows), "m.csv");
  return read ? "" : read.error().detail;
}

TEST(Model, FindsNamesAsPeopleWriteThem) {
  EXPECT_EQ(testing_model("llama3-70b").parameters, 70e9);
  EXPECT_EQ(testing_model("70B").layers, 80U);
  EXPECT_EQ(testing_model("DeepSeek-V3").experts, 256U);
  const auto models = read_models(std::string(head) + "a-7b,7e9,32,4096\nb-7b,7e9,32,4096\n", "m");
  ASSERT_TRUE(models);
  for (const char* name : {"7b", "70b", "", "a"}) {
    const auto found = find_model(*models, name);
    ASSERT_FALSE(found) << name;
    EXPECT_EQ(found.error().detail, "a-7b, b-7b");
  }
}

/// The published total is what embeddings, attention and experts come to.
TEST(Model, PartsAddUpToTheWhole) {
  const Model deepseek = testing_model("deepseek-v3");
  constexpr double hidden = 7168;
  constexpr double attention =
      hidden * 1536 + 1536 * 128 * 192 + hidden * 576 + 512 * 128 * 256 + 128 * 128 * hidden;
  constexpr double dense = 3 * 3 * hidden * 18432;
  const double shared_experts = 58 * deepseek.expert_parameters;
  const double words = 2 * 129280 * hidden;
  const double all = deepseek.routed_parameters() + 61 * attention + dense + shared_experts + words;
  EXPECT_NEAR(all / deepseek.parameters, 1, 0.005);
  const double active = 58 * 9 * deepseek.expert_parameters + 61 * attention + dense + words;
  EXPECT_NEAR(active / deepseek.active_parameters, 1, 0.03);
}

TEST(Model, RefusesImpossibleOnes) {
  EXPECT_EQ(said_of("a,7e9,32,4096\n"), "");
  EXPECT_EQ(said_of("a,0,32,4096\n"), "line 2, column parameters: \"0\"");
  EXPECT_EQ(said_of("a,7B,32,4096\n"), "line 2, column parameters: \"7B\"");
  EXPECT_EQ(said_of("a,7e9,32.5,4096\n"), "line 2, column layers: \"32.5\"");
  EXPECT_EQ(said_of("a,7e9,1001,4096\n"), "line 2, column layers: \"1001\"");
  EXPECT_EQ(said_of("a,7e9,32,\n"), "line 2, column hidden: \"\"");
  constexpr std::string_view routed =
      "model,parameters,layers,hidden,experts,experts_per_token,expert_parameters,expert_layers\n";
  EXPECT_EQ(said_of("a,7e9,32,4096,8,2,2e7,32\n", routed), "");
  EXPECT_EQ(said_of("a,7e9,32,4096,8,9,2e7,32\n", routed),
            "line 2, column experts_per_token: \"9\"");
  EXPECT_EQ(said_of("a,7e9,32,4096,8,2,2e7,33\n", routed), "line 2, column expert_layers: \"33\"");
  EXPECT_EQ(said_of("a,7e9,32,4096,8,2,2e8,32\n", routed),
            "line 2, column expert_parameters: \"2e8\"");
}

TEST(Model, TakesDescribedOnes) {
  EXPECT_EQ(dense_model(70e9, 80, 8192)->active_parameters, 70e9);
  EXPECT_EQ(dense_model(0, 80, 8192).error().subject, "--parameters");
  EXPECT_EQ(dense_model(70e9, 0.5, 8192).error().subject, "--layers");
  EXPECT_EQ(dense_model(70e9, 80, 0).error().subject, "--hidden");
}

}  // namespace
}  // namespace daymark::throughput
