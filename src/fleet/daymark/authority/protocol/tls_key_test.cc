#include "daymark/authority/protocol/tls_key.h"

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/base/time.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/http/http_testing.h"
#include "daymark/net/tls_identity.h"

namespace daymark::authority {
namespace {

struct TlsKeyChange : ::testing::Test {
  std::string make_identity(const std::string& name) const {
    const net::MadeCertificate made =
        net::make_certificate("127.0.0.1", SystemClock().now()).value();
    EXPECT_TRUE(write_text(file(name + ".pem"), made.certificate));
    EXPECT_TRUE(write_text(file(name + ".key"), made.key, FileMode::secret));
    return to_hex(net::certificate_pin(made.certificate).value());
  }

  [[nodiscard]] std::string file(const std::string& name) const {
    return directory.path() + "/" + name;
  }

  /// Whether a client that was configured with the first pin reaches a server that has the key
  /// `served`, and that signs the pin of `claimed` with `signer`.
  [[nodiscard]] bool reaches(const std::string& served, const std::string& claimed,
                             const crypto::SecretKey& signer) const {
    net::HttpServerOptions options;
    options.tls = {file(served + ".pem"), file(served + ".key")};
    const net::RunningServer server(
        [&](const net::HttpRequest& request) {
          return request.path == tls_key_path
                     ? answer_tls_key(request, file(claimed + ".pem"), signer)
                     : net::text_response(200, "ok");
        },
        options);
    const net::TlsTrust trust = following_key_changes(
        {{}, first}, server.url(), crypto::ed25519_public(log_key), file("followed"));
    const auto response = net::http_get(server.url("/"), {{}, trust}, {});
    EXPECT_TRUE(response || response.error().error.code == errc::net_tls_pin);
    return response.has_value();
  }

  TemporaryDirectory directory = TemporaryDirectory::make().value();
  std::string first = make_identity("first");
  std::string second = make_identity("second");
  std::string third = make_identity("third");
  crypto::SecretKey log_key{{1}};
  crypto::SecretKey other_key{{2}};
};

TEST_F(TlsKeyChange, AClientFollowsTheLogsKeyAndThenRefusesTheOldTlsKey) {
  EXPECT_TRUE(reaches("first", "first", other_key));
  EXPECT_TRUE(reaches("third", "third", log_key)) << "it may have missed a key";
  EXPECT_FALSE(reaches("first", "first", other_key));
}

TEST_F(TlsKeyChange, AnotherServerCanNeitherSignNorRelayTheProof) {
  EXPECT_FALSE(reaches("second", "second", other_key));
  EXPECT_FALSE(reaches("second", "third", log_key));
  EXPECT_TRUE(reaches("first", "first", other_key)) << "the pin has not changed";
}

}  // namespace
}  // namespace daymark::authority
