#include "daymark/model/throughput/serve.h"

#include <array>

#include "daymark/base/errors.h"
#include "daymark/model/throughput/errors.h"
#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::throughput {
namespace {

Serving serving_on(const std::string& system, std::uint32_t chips, const ServeWork& work) {
  return serving_of(testing_training(system, chips, "deepseek-v3"), {.expert = 0}, work).value();
}

/// Published rates of DeepSeek-R1, for each accelerator.
struct PublishedRate {
  const char* system;
  std::uint32_t chips;
  Format format;
  double requests;
  double context;
  double drafted;
  double tokens_per_s;
};

/// arXiv:2506.12708v2, Tables 4 and 5; the cache holds the prompt and half of the answer.
constexpr std::array<PublishedRate, 7> published_decode{{
    {"cm384", 160, Format::int8, 96, 4224, 1, 1943},
    {"cm384", 160, Format::int8, 112, 2176, 1, 2360},
    {"cm384", 160, Format::int8, 128, 1536, 1, 2733},
    {"cm384", 160, Format::int8, 24, 4224, 1, 974},
    {"cm384", 160, Format::int8, 8, 4224, 1, 538},
    {"hgx-h800", 128, Format::fp8, 128, 4096, 0, 2325},
    {"hgx-h100", 72, Format::fp8, 128, 4000, 1, 2172},
}};

/// A roofline is a bound: real servers stay below it, but not far.
TEST(Serve, BoundsPublishedDecodeRates) {
  for (const PublishedRate& one : published_decode) {
    const ServeWork work{.requests = one.requests,
                         .context = one.context,
                         .format = one.format,
                         .drafted = one.drafted};
    const Serving serving = serving_on(one.system, one.chips, work);
    EXPECT_LT(one.tokens_per_s, serving.decode.most_tokens_per_s) << one.system;
    const double share = one.tokens_per_s / serving.decode.tokens_per_s;
    EXPECT_GT(share, 0.6) << one.system << " " << one.requests;
    EXPECT_LT(share, 1.1) << one.system << " " << one.requests;
  }
}

/// The same table 3: 16384 tokens at once, prompts of 4096, experts well balanced.
TEST(Serve, BoundsPublishedPrefillRates) {
  ServeWork work{.requests = 1, .format = Format::int8, .overlap = 1};
  const ServePass ascend = serving_on("cm384", 16, work).prefill;
  EXPECT_NEAR(6688 / ascend.tokens_per_s, 0.75, 0.25);
  work.format = Format::fp8;
  const ServePass hopper = serving_on("hgx-h800", 32, work).prefill;
  EXPECT_NEAR(7839 / hopper.tokens_per_s, 0.75, 0.25);
}

/// One server, one dense model: 70e9 bytes of weights over 8 memories of 3.35 TB/s.
TEST(Serve, ReadsWeightsOnceForEachToken) {
  const Training server = testing_training("hgx-h100", 8, "70b");
  const ServeWork work{.requests = 1.0 / 8,
                       .context = 1,
                       .format = Format::fp8,
                       .memory_share = 1,
                       .compute_share = 1};
  const auto serving = serving_of(server, {.tensor = 8}, work);
  ASSERT_TRUE(serving) << serving.error().detail;
  EXPECT_NEAR(serving->decode.memory_s, 70e9 / 8 / 3.35e12, 1e-6);
  EXPECT_GT(serving->decode.tensor_s, 0);
  EXPECT_EQ(serving->decode.expert_s, 0);
  EXPECT_NEAR(serving->token_s * serving->decode.tokens_per_s, 1.0 / 8, 1e-12);
}

TEST(Serve, RefusesWhatDoesNotFit) {
  const Training server = testing_training("hgx-h100", 8, "70b");
  const auto many = serving_of(server, {.tensor = 8}, {.requests = 1000});
  ASSERT_FALSE(many);
  EXPECT_EQ(many.error().error.code, errc::throughput_memory);
  EXPECT_EQ(many.error().detail,
            "each GPU needs weights 8.8 + cache 1342.2 = 1350.9 GB but has 80 GB; lower --requests "
            "or --context, or raise --tp or --gpus");
  EXPECT_EQ(serving_of(server, {.tensor = 3}, {}).error().error.code, errc::throughput_layout);
  EXPECT_EQ(serving_of(server, {.expert = 8}, {}).error().error.code, errc::throughput_layout);
  EXPECT_EQ(serving_of(server, {}, {.requests = 0}).error().error.code, errc::usage_wrong);
  Training described = server;
  described.model = dense_model(7e9, 32, 4096).value();
  EXPECT_EQ(serving_of(described, {}, {}).error().error.code, errc::throughput_unknown);
}

}  // namespace
}  // namespace daymark::throughput
