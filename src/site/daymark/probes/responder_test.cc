#include "daymark/probes/responder.h"

#include <thread>

#include <gtest/gtest.h>

#include "daymark/locate/probes/dns.h"
#include "daymark/locate/probes/probes_testing.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/udp_internal.h"
#include "daymark/probes/address.h"

namespace daymark::probes {
namespace {

/// Each source gets three requests, and then one a day.
class ResponderTest : public ::testing::Test {
 protected:
  static net::UdpSocket client_at(const char* address) {
    return net::UdpSocket::bind({address}).value();
  }

  void send(net::UdpSocket& client, ByteView query) const {
    ASSERT_TRUE(client.send_to(responder->options().dns.value(), query));
  }

  [[nodiscard]] bool is_answered(net::UdpSocket& client) const {
    send(client, testing::challenge_query(challenge));
    ByteArray<1024> buffer{};
    const auto reply = client.receive(buffer, seconds(30)).value();
    return reply && is_signed_by(key, {challenge, answer_in_reply(reply->content)});
  }

  [[nodiscard]] net::HttpResponse get(const std::string& path) const {
    return net::http_get("http://" + net::print_endpoint(responder->options().http.value()) + path)
        .value();
  }

  std::string challenge = testing::challenge_number(1);
  crypto::PublicKey key = crypto::ed25519_public(testing::responder_secret);
  SystemClock clock;
  net::Endpoint loopback = parse_address("127.0.0.1", 0).value();
  std::unique_ptr<Responder> responder =
      Responder::open({loopback, loopback, false, {3, 86'400'000'000'000}},
                      testing::responder_secret, clock)
          .value();
  std::jthread serving{[this](const std::stop_token& stop) { responder->run(stop); }};
};

TEST_F(ResponderTest, SignsADnsChallengeAfterGarbage) {
  net::UdpSocket client = client_at("127.0.0.1:0");
  send(client, bytes_of("garbage"));
  send(client, std::vector<Byte>(2000));
  EXPECT_TRUE(is_answered(client));
}

TEST_F(ResponderTest, OneSourceCannotUseUpAnothersRate) {
  for (int port = 0; port < 10; ++port) {
    net::UdpSocket greedy = client_at("127.0.0.2:0");
    send(greedy, testing::challenge_query(challenge));
  }
  net::UdpSocket other = client_at("127.0.0.3:0");
  EXPECT_TRUE(is_answered(other));
  EXPECT_EQ(responder->counts().signed_answers, 4U);
  EXPECT_EQ(responder->counts().rate_limited, 7U);
}

TEST_F(ResponderTest, SignsHttpChallengesUpToTheRate) {
  const std::string path = std::string(http_prefix) + challenge;
  const net::HttpResponse answer = get(path);
  EXPECT_TRUE(is_signed_by(key, {challenge, answer.body}));
  EXPECT_EQ(net::header_of(answer.headers, "Cache-Control"), "no-store");
  EXPECT_EQ(get("/").status, 404U);
  EXPECT_EQ(get(std::string(http_prefix) + "short").status, 404U);
  EXPECT_EQ(get(path).status, 429U);
}

TEST_F(ResponderTest, SilentConnectionsDelayNobody) {
  std::vector<net::Descriptor> silent;
  net::internal::Address address = net::internal::kernel_address(responder->options().http.value());
  while (silent.size() < 300) {
    silent.emplace_back(::socket(AF_INET, SOCK_STREAM, 0));
    ASSERT_EQ(::connect(silent.back().get(), address.get(), address.size), 0);
  }
  EXPECT_EQ(get(std::string(http_prefix) + challenge).status, 200U);
}

TEST_F(ResponderTest, ListensOnlyOnLoopbackUnlessItIsAllowedMore) {
  const net::Endpoint any = parse_address("0.0.0.0", 0).value();
  for (const ResponderOptions& options : {ResponderOptions{any, {}}, ResponderOptions{{}, any}})
    EXPECT_EQ(Responder::open(options, {}, clock).error().error.code, errc::net_address_public);
}

TEST(ProbeAddress, ThePortIsOptional) {
  EXPECT_EQ(net::print_endpoint(parse_address("192.0.2.1", 53).value()), "192.0.2.1:53");
  EXPECT_EQ(net::print_endpoint(parse_address("2001:db8::1", 53).value()), "[2001:db8::1]:53");
  EXPECT_EQ(ip_address_of(parse_address("[2001:db8::1]:80", 53).value()), "2001:db8::1");
  EXPECT_FALSE(parse_address("host.example", 53));
}

}  // namespace
}  // namespace daymark::probes
