#include "daymark/authority/routes/browser_front.h"

#include <filesystem>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/authority/access/key_login.h"
#include "daymark/authority/protocol/grants_testing.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/order/order_testing.h"

namespace daymark::authority {
namespace {

class BrowserFrontTest : public ::testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove(file); }

  net::HttpResponse ask(const char* method, const char* path,
                        std::vector<net::HttpHeader> headers = {}) const {
    return front.handle({method, path, {}, std::move(headers), {}, {}});
  }

  static std::string_view allowed(const net::HttpResponse& answer) {
    return net::header_of(answer.headers, "Access-Control-Allow-Origin");
  }

  std::string file = ::testing::TempDir() + "console-" + std::to_string(::getpid());
  crypto::SeededRandom random{1};
  SystemClock clock;
  testing::KeyRing ring{random};
  std::string auditor = "Bearer " + ring.grant(Role::auditor);
  BrowserFront front{file, ring, clock,
                     [](const net::HttpRequest&) { return net::text_response(200, "routed"); }};
};

TEST_F(BrowserFrontTest, ServesThePageUnchangedUnderItsOwnPolicyAndANarrowerOne) {
  EXPECT_EQ(ask("GET", "/").status, 404U);
  const std::string page = R"(<meta http-equiv="Content-Security-Policy" content="img-src data:">)";
  ASSERT_TRUE(write_text(file, page));
  const net::HttpResponse answer = ask("GET", "/");
  EXPECT_EQ(answer.body, page);
  EXPECT_EQ(net::header_of(answer.headers, "Content-Security-Policy"),
            "img-src data:, connect-src 'self'; frame-ancestors 'none'");
}

TEST_F(BrowserFrontTest, ASavedPageReadsNothingWithoutACredential) {
  EXPECT_EQ(allowed(ask("OPTIONS", "/charter", {{"Origin", "null"}})), "null");
  EXPECT_EQ(ask("GET", "/charter", {{"Origin", "null"}}).status, 401U);
  const auto answer = ask("GET", "/charter", {{"Origin", "null"}, {"Authorization", auditor}});
  EXPECT_EQ(answer.body, "routed\n");
  EXPECT_EQ(allowed(answer), "null");
}

TEST_F(BrowserFrontTest, ASavedPageGetsInWithTheFingerprintAndAPartysKey) {
  order::testing::World world;
  const BrowserFront served{file, ring, clock, [&](const net::HttpRequest&) {
                              net::HttpResponse out;
                              out.body = text_of(world.charter().encoded);
                              return out;
                            }};
  const auto status = [&](const char* path, const std::string& query, const std::string& login) {
    return served
        .handle({"GET", path, query, {{"Origin", "null"}, {"Authorization", login}}, {}, {}})
        .status;
  };
  const auto login_with = [&](const crypto::SecretKey& secret) {
    crypto::SecretSigner key(secret);
    return "Bearer " + make_key_login(world.charter().fleet, clock.now(), key).value();
  };
  const std::string known = "hash=" + to_hex(world.charter().hash);
  EXPECT_EQ(status("/charter", known, ""), 200U);
  EXPECT_EQ(status("/charter", "hash=first", ""), 401U);
  EXPECT_EQ(status("/charter", "hash=" + to_hex(Digest{}), ""), 401U);
  EXPECT_EQ(status("/checkpoint", known, ""), 401U);
  EXPECT_EQ(status("/checkpoint", "", login_with(world.party("owner").key.sign)), 200U);
  EXPECT_EQ(status("/checkpoint", "", login_with({crypto::sha256(bytes_of("stranger"))})), 401U);
}

TEST_F(BrowserFrontTest, OtherSitesGetNoLeave) {
  for (const char* method : {"GET", "OPTIONS"}) {
    const auto answer =
        ask(method, "/charter", {{"Origin", "https://example.org"}, {"Authorization", auditor}});
    EXPECT_EQ(allowed(answer), "");
  }
}

}  // namespace
}  // namespace daymark::authority
