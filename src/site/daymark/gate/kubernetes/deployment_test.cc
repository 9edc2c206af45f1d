#include "daymark/gate/kubernetes/deployment.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/base64.h"
#include "daymark/base/encode.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/net/certificates.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::kubernetes {
namespace {

TEST(Deployment, PodFindsTheApiServerInItsEnvironment) {
  const Environment pod = [](std::string_view name) {
    return name.ends_with("_HOST") ? "2001:db8::1" : "443";
  };
  ApiAccess given;
  given.ca_file = "own.crt";
  const ApiAccess access = with_in_cluster_defaults(given, pod).value();
  EXPECT_EQ(access.url, "https://[2001:db8::1]:443");
  EXPECT_EQ(access.token_file, std::string(service_account_folder) + "/token");
  EXPECT_EQ(access.ca_file, "own.crt");
  given.url = "https://api.example.com";
  EXPECT_EQ(with_in_cluster_defaults(given, pod).value().token_file, "")
      << "the pod's token is not sent to another server";
  const auto outside = with_in_cluster_defaults({}, [](const char* /*name*/) { return nullptr; });
  EXPECT_EQ(outside.error().error.code, errc::admission_cluster);
}

TEST(Deployment, CertificateIsNeverReplacedOrGivenANewKey) {
  const tlog::testing::TemporaryFolder temporary;
  const auto create = [&] {
    return create_webhook_certificate(temporary.path() + "/tls", "gate.svc", {1'796'083'200'000});
  };
  const WebhookCertificate made = create().value();
  EXPECT_EQ(made.ca_bundle, to_base64(read_file(made.files.certificate_file).value()));
  EXPECT_EQ(
      to_rfc3339(net::inspect_certificate(read_text(made.files.certificate_file).value())->end)
          .substr(0, 4),
      "2126");
  ASSERT_TRUE(std::filesystem::remove(made.files.key_file));
  EXPECT_EQ(create().error().error.code, errc::file_exists);
  EXPECT_FALSE(std::filesystem::exists(made.files.key_file));
}

TEST(Deployment, ServerOutlastsTheApiServersIdleConnections) {
  const net::HttpServerOptions options = webhook_server_options("[::1]:8443", {}).value();
  EXPECT_EQ(options.address, "::1");
  EXPECT_EQ(options.port, 8443);
  EXPECT_GT(options.request_timeout, seconds(90));
  EXPECT_EQ(webhook_server_options("8443", {}).error().subject, "--listen");
}

}  // namespace
}  // namespace daymark::kubernetes
