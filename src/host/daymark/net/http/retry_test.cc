#include "daymark/net/http/retry.h"

#include <gtest/gtest.h>

#include "daymark/net/errors.h"
#include "daymark/net/http/peer_results.h"

namespace daymark::net {
namespace {

HttpResponse with_status(unsigned status, const std::string& wait = {}) {
  HttpResponse out;
  out.status = status;
  if (!wait.empty()) out.headers.push_back({"retry-after", wait});
  return out;
}

/// The pauses, in seconds, between attempts that all give this result.
std::vector<std::int64_t> pauses_for(std::string_view method, const Outcome<HttpResponse>& result) {
  std::vector<std::int64_t> out;
  const auto pause = [&](Millis span) {
    out.push_back(span.value / 1000);
    return true;
  };
  static_cast<void>(send_with_retries(method, [&] { return result; }, {5, seconds(5), pause}));
  return out;
}

using Pauses = std::vector<std::int64_t>;

TEST(Retry, RepeatsOnlyWhatCannotHappenTwice) {
  for (const unsigned status : {429U, 502U, 503U, 504U})
    EXPECT_EQ(pauses_for("GET", with_status(status)), (Pauses{1, 2, 4, 5})) << status;
  for (const unsigned status : {200U, 401U, 404U, 500U})
    EXPECT_EQ(pauses_for("GET", with_status(status)), Pauses{}) << status;
  for (const unsigned status : {502U, 503U, 504U})
    EXPECT_EQ(pauses_for("POST", with_status(status)), Pauses{}) << status;
  EXPECT_EQ(pauses_for("POST", with_status(429)).size(), 4U);
  EXPECT_EQ(pauses_for("GET", refuse(errc::net_closed, {})).size(), 4U);
  EXPECT_EQ(pauses_for("POST", refuse(errc::net_closed, {})), Pauses{});
}

TEST(Retry, NeverAsksSoonerThanTheServerAllows) {
  EXPECT_EQ(pauses_for("POST", with_status(503, "3")), (Pauses{3, 3, 3, 3}));
  EXPECT_EQ(pauses_for("GET", with_status(429, "600")), Pauses{});
  // The example of RFC 9110, section 10.2.3.
  EXPECT_EQ(parse_retry_after("Fri, 31 Dec 1999 23:59:59 GMT", {946'684'679'000}), seconds(120));
  EXPECT_EQ(parse_retry_after("999999", {}), hours(1));
  EXPECT_EQ(parse_retry_after("soon", {}), std::nullopt);
}

TEST(PeerResults, KeepsTheLastFailureUntilASuccess) {
  PeerResults results;
  EXPECT_TRUE(results.note_failure("a", {errc::net_status, "a", "404"}, {}));
  EXPECT_FALSE(results.note_failure("a", {errc::net_status, "a", "404"}, {}));
  EXPECT_TRUE(results.note_failure("a", {errc::net_status, "a", "502"}, {}));
  EXPECT_EQ(results.failure_of("a").value().why.detail, "502");
  EXPECT_FALSE(results.failure_of("b"));
  EXPECT_TRUE(results.note_success("a"));
  EXPECT_FALSE(results.failure_of("a"));
}

}  // namespace
}  // namespace daymark::net
