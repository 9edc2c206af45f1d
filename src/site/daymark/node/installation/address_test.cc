#include "daymark/node/installation/address.h"

#include <gmock/gmock.h>

#include "daymark/authority/serving_testing.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/installation_testing.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {
namespace {

struct Address : testing::NewInstallation {
  void join(const std::string& url, const std::string& pin) {
    settings.joined = {NodeRole::host, url, pin};
    ASSERT_TRUE(write_text(directory.settings(), print_settings(settings)));
  }

  /// The error of a request, which must leave the settings unchanged.
  Failure refusal(const std::string& address, const std::string& pin = {}) {
    const std::string before = read_text(directory.settings()).value();
    const auto change = change_address(directory, {address, pin});
    EXPECT_EQ(read_text(directory.settings()).value(), before);
    return change ? Failure(errc::internal, address) : change.error();
  }

  std::string served_charter;
  authority::testing::Serving server{[this](const net::HttpRequest& /*request*/) {
    return net::HttpResponse{200, "application/cbor", served_charter, {}};
  }};
};

TEST_F(Address, TheAuthorityRefusesAnAddressThatItCannotServe) {
  EXPECT_THAT(refusal("0.0.0.0:7100").detail, ::testing::HasSubstr("wildcard"));
  EXPECT_THAT(refusal("127.0.0.1:65534").detail, ::testing::HasSubstr("65531"));
  EXPECT_THAT(refusal("https://127.0.0.1:7200").detail, ::testing::HasSubstr("HOST:PORT"));
  const std::string taken = server.url().substr(std::string_view("http://").size());
  EXPECT_EQ(refusal(taken).error.code, errc::installation_port);
  EXPECT_FALSE(change_address(directory, {"127.0.0.1:7100", {}}).value().changed);
}

TEST_F(Address, OtherServicesKeepTheirPortsUnderTheAdvertisedName) {
  ASSERT_TRUE(set_listen_address("[::]:7100", Language::english, settings));
  for (const auto& [given, url] :
       {std::pair{"fleet.example.org", "https://fleet.example.org:7100"},
        std::pair{"[2001:db8::7]", "https://[2001:db8::7]:7100"},
        std::pair{"https://fleet.example.org/gpus/", "https://fleet.example.org/gpus"}}) {
    ASSERT_TRUE(set_advertised(given, Language::english, settings)) << given;
    EXPECT_EQ(parse_settings(print_settings(settings))->public_url(), url);
  }
  EXPECT_EQ(settings.public_endpoint(port::beacon), "fleet.example.org:7104");
  EXPECT_EQ(settings.endpoint(port::beacon), "[::1]:7104");
  for (const char* const wrong :
       {"0.0.0.0", "http://fleet.example.org", "a b", "fleet.example.org:70000"})
    EXPECT_EQ(set_advertised(wrong, Language::english, settings).error().subject, wrong);
}

TEST_F(Address, NamesAMissingAddressFirst) {
  EXPECT_THAT(describe(refusal("192.0.2.99:7100")),
              ::testing::StartsWith("192.0.2.99: This machine does not have"));
}

TEST_F(Address, AJoinedServiceNeedsOnePort) {
  ASSERT_TRUE(set_listen_address(server.url().substr(std::string_view("http://").size()),
                                 Language::english, settings));
  const std::string taken = settings.endpoint(0);
  const auto is_blamed = [&] {
    const Outcome<void> checked = check_ports(settings, "--listen", Language::english);
    return !checked && checked.error().subject == taken;
  };
  settings.joined = {NodeRole::beacon, "", ""};
  EXPECT_TRUE(is_blamed());
  --settings.port;
  EXPECT_FALSE(is_blamed());
  EXPECT_TRUE(set_listen_address("127.0.0.1:65535", Language::english, settings));
}

TEST_F(Address, AJoinedMachineFollowsOnlyItsOwnFleet) {
  join("http://127.0.0.1:7100", "");
  served_charter = "another fleet's charter";
  EXPECT_EQ(refusal(server.url()).error.code, errc::installation_other);
  served_charter = text_of(encoded);
  EXPECT_TRUE(change_address(directory, {server.url() + "/", {}}).value().changed);
  EXPECT_EQ(read_settings(directory)->authority(), server.url());
}

TEST_F(Address, AJoinedMachineNeverGivesUpItsPin) {
  served_charter = text_of(encoded);
  const std::string https = "https" + server.url().substr(std::string_view("http").size());
  join("http://127.0.0.1:7100", "");
  EXPECT_THAT(refusal(https).detail, ::testing::HasSubstr("no TLS pin"));
  join("https://127.0.0.1:7100", std::string(64, 'a'));
  EXPECT_THAT(refusal(server.url()).detail, ::testing::HasSubstr("https://"));
  EXPECT_THAT(refusal(https, std::string(64, 'b')).subject, ::testing::StartsWith(https));
}

TEST_F(Address, APartysDirectoryKeepsItsRelativePaths) {
  std::filesystem::remove(directory.settings());
  put("client/context.json",
      print_context(
          {"http://127.0.0.1:7100", "signer.credential", "../law/fleet.charter", "ab", false, {}}));
  served_charter = text_of(encoded);
  EXPECT_TRUE(change_address(directory, {server.url(), {}}).value().changed);
  EXPECT_FALSE(apply_address(directory, {}).value());
  const Context saved = parse_context(read_text(directory.context()).value()).value();
  EXPECT_EQ(saved.authority, server.url());
  EXPECT_EQ(saved.credential, "signer.credential");
}

}  // namespace
}  // namespace daymark::installation
