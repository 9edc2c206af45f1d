// Failures that the mocks in tests/probes do not produce.
#include "daymark/probes/api_client.h"

#include <atomic>
#include <thread>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/crypto/random.h"
#include "daymark/net/http/http_server.h"

namespace daymark::probes {
namespace {

using ::testing::HasSubstr;

class ApiClientTest : public ::testing::Test {
 protected:
  void TearDown() override { server.stop(); }

  /// The server gives these responses in turn, and then repeats the last one.
  NetworkAccess serve(std::vector<net::HttpResponse> script) {
    responses = std::move(script);
    serving = std::jthread([this] { server.run(); });
    const auto pause = [this](Millis span) {
      pauses.push_back(span.value);
      return is_patient;
    };
    return {server.url(), "secret-key", pause, [](const std::string&) {}};
  }

  std::vector<net::HttpResponse> responses;
  std::atomic<std::size_t> requests = 0;
  std::vector<std::int64_t> pauses;
  bool is_patient = true;
  net::HttpServer server = net::HttpServer::listen({}, [this](const net::HttpRequest&) {
                             return responses.at(std::min(requests++, responses.size() - 1));
                           }).value();
  std::jthread serving;
};

TEST_F(ApiClientTest, AGetIsRepeatedWithGrowingPausesAndThenGivenUp) {
  const ApiClient api(serve({net::text_response(503, "<html>down")}), "Key");
  EXPECT_THAT(describe(api.get("/").error()), HasSubstr("HTTP status 503: <html>down"));
  EXPECT_EQ(pauses, (std::vector<std::int64_t>{1000, 2000, 4000, 8000}));
}

TEST_F(ApiClientTest, APostThatMayHaveCostCreditsIsNotRepeated) {
  EXPECT_FALSE(ApiClient(serve({net::text_response(502, "")}), "Key").post("/", {}));
  EXPECT_EQ(requests, 1U);
}

TEST_F(ApiClientTest, RetryAfterIsObeyed) {
  const ApiClient api(
      serve({{429, "text/plain", "", {{"Retry-After", "7"}}}, net::json_response(201, "{}")}),
      "Key");
  EXPECT_TRUE(api.post("/", {}));
  EXPECT_EQ(pauses, std::vector<std::int64_t>{7000});
}

TEST_F(ApiClientTest, AnInterruptionEndsTheRetries) {
  is_patient = false;
  EXPECT_EQ(ApiClient(serve({net::text_response(503, "")}), "Key").get("/").error().error.code,
            errc::interrupted);
}

TEST_F(ApiClientTest, AnErrorNeverRepeatsTheKey) {
  const ApiClient api(serve({net::text_response(403, "secret-key is unknown")}), "Key");
  EXPECT_THAT(describe(api.get("/").error()), ::testing::Not(HasSubstr("secret-key")));
}

TEST_F(ApiClientTest, AtlasPagesAreNotFollowedToAnotherServer) {
  const auto atlas = make_atlas(
      serve({net::json_response(200, R"({"results":[],"next":"http://other.invalid/"})")}));
  crypto::SeededRandom random(1);
  EXPECT_THAT(describe(atlas->plan({{}, {}, 1}, random).error()), HasSubstr("another server"));
}

TEST_F(ApiClientTest, WaitingForAMeasurementEnds) {
  const auto globalping =
      make_globalping(serve({net::json_response(200, R"({"status":"in-progress"})")}));
  EXPECT_EQ(globalping->fetch({"a", "b"}, seconds(2)).value().size(), 2U);
  EXPECT_EQ(pauses.size(), 4U);
  EXPECT_EQ(globalping->fetch({"../probes"}, {}).error().error.code, errc::usage_wrong);
}

}  // namespace
}  // namespace daymark::probes
