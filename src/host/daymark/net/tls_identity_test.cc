#include "daymark/net/tls_identity.h"

#include <filesystem>
#include <thread>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/http/http_server.h"

namespace daymark::net {
namespace {

/// A server under a made certificate.
class TlsIdentityTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const auto made = make_certificate("127.0.0.1", SystemClock().now());
    ASSERT_TRUE(made);
    pem_ = made->certificate;
    ASSERT_TRUE(write_text(certificate_, made->certificate));
    ASSERT_TRUE(write_text(key_, made->key, FileMode::secret));
    HttpServerOptions options;
    options.tls = {certificate_, key_};
    auto server =
        HttpServer::listen(options, [](const HttpRequest&) { return text_response(200, "here"); });
    ASSERT_TRUE(server);
    server_.emplace(std::move(*server));
    runs_ = std::jthread([this] { server_->run(); });
  }

  void TearDown() override {
    if (server_) server_->stop();
    if (runs_.joinable()) runs_.join();
    std::filesystem::remove_all(folder_);
  }

  [[nodiscard]] std::string ask(const TlsTrust& trust) const {
    const auto answer = http_get(server_->url(), {{}, trust}, {});
    return answer ? answer->body : std::string(entry_of(answer.error().error.code).name);
  }

  std::string folder_ = ::testing::TempDir() + "tls-identity-" + std::to_string(::getpid());
  std::string certificate_ = folder_ + ".pem";
  std::string key_ = folder_ + ".key";
  std::string pem_;
  std::optional<HttpServer> server_;
  std::jthread runs_;
};

TEST_F(TlsIdentityTest, ClientsKnowItByPinOrByItselfAsAuthority) {
  const std::string pin = to_hex(*certificate_pin(pem_));
  EXPECT_EQ(ask({{}, pin}), "here\n");
  EXPECT_EQ(ask({certificate_, {}}), "here\n");
  EXPECT_EQ(ask({{}, std::string(64, '0')}), "net_tls_pin");
  EXPECT_EQ(ask({}), "net_tls_certificate");
}

TEST(MakeCertificateTest, EachHasAKeyOfItsOwnAndNoneIsForNobody) {
  const UnixMillis now = SystemClock().now();
  EXPECT_NE(make_certificate("fleet.example", now)->key,
            make_certificate("fleet.example", now)->key);
  EXPECT_FALSE(make_certificate("", now));
}

}  // namespace
}  // namespace daymark::net
