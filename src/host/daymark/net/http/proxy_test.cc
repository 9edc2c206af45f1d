// tests/program/proxy.sh runs the program through a real proxy.
#include "daymark/net/http/proxy.h"

#include <algorithm>
#include <map>
#include <random>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/http/http_testing.h"

namespace daymark::net {
namespace {

using ProxyVariables = std::map<std::string, std::string>;

Outcome<std::optional<Proxy>> proxy_for(const std::string& url, ProxyVariables variables) {
  return choose_proxy(parse_url(url).value(),
                      {[&](const char* name) { return variables[name]; },
                       [](const std::string& host) { return host == "192.0.2.99"; }});
}

bool goes_direct(const std::string& host, const std::string& no_proxy) {
  return !proxy_for("https://" + host, {{"HTTPS_PROXY", "p"}, {"NO_PROXY", no_proxy}}).value();
}

TEST(Proxy, EachSchemeHasItsVariableAndUpperCaseWins) {
  const auto name = [](const std::string& url, const ProxyVariables& variables) {
    return proxy_for(url, variables).value().value_or(Proxy{}).name;
  };
  EXPECT_EQ(name("https://a", {{"HTTPS_PROXY", "http://p:3128/"}, {"https_proxy", "q"}}),
            "proxy p:3128 from HTTPS_PROXY");
  EXPECT_EQ(name("https://a", {{"HTTPS_PROXY", ""}, {"https_proxy", "[fd00::1]"}}),
            "proxy [fd00::1]:80 from https_proxy");
  EXPECT_EQ(name("http://a", {{"http_proxy", "HTTP://p:1"}}), "proxy p:1 from http_proxy");
  EXPECT_EQ(name("http://a", {{"HTTPS_PROXY", "p"}}), "");
  EXPECT_EQ(name("https://a", {{"HTTP_PROXY", "p"}}), "");
  EXPECT_EQ(name("https://a", {{"https_proxy", "p"}, {"no_proxy", "a"}}), "");
}

TEST(Proxy, ThisMachineIsNeverProxied) {
  for (const char* host : {"localhost", "LocalHost.", "a.localhost", "127.8.0.1", "[::1]",
                           "[::ffff:127.0.0.1]", "0.0.0.0", "[::]", "192.0.2.99"})
    EXPECT_TRUE(goes_direct(host, "")) << host;
  for (const char* host : {"127.example", "localhost.example", "128.0.0.1", "[::2]"})
    EXPECT_FALSE(goes_direct(host, "")) << host;
  EXPECT_TRUE(proxy_for("https://localhost", {{"HTTPS_PROXY", "socks5://p"}}));
}

TEST(Proxy, NoProxyMatchesDomainsAddressesRangesAndPorts) {
  using Case = std::pair<const char*, const char*>;
  for (const auto& [host, list] : {Case{"a.example", "*"},
                                   {"a.example", "x, A.Example"},
                                   {"A.b.example.", "x\tb.example"},
                                   {"a.example", ".example"},
                                   {"a.example", "*.a.example."},
                                   {"a.example", "example:443"},
                                   {"192.0.2.1:7", "192.0.2.1:7"},
                                   {"192.0.2.127", "192.0.2.0/25"},
                                   {"192.0.2.1", "0.0.0.0/0"},
                                   {"[2001:db8::1]", "2001:DB8:0::1"},
                                   {"[2001:db8::1]", "[2001:db8::1]"},
                                   {"[2001:db8::1]:7", "[2001:db8::1]:7"},
                                   {"[2001:db8::1]", "2001:db8::/32"}})
    EXPECT_TRUE(goes_direct(host, list)) << host << " " << list;
  for (const auto& [host, list] : {Case{"a.example", ",.,*.,:443"},
                                   {"ba.example", "a.example"},
                                   {"example", "a.example"},
                                   {"a.example", "example:80"},
                                   {"a.example", "example:"},
                                   {"a.example", "0.0.0.0/0"},
                                   {"192.0.2.1", "2.1"},
                                   {"192.0.2.128", "192.0.2.0/25"},
                                   {"192.0.2.1", "192.0.2.1/33"},
                                   {"192.0.2.1", "192.0.2.1/"},
                                   {"[2001:db8::1]", "0.0.0.0/0"},
                                   {"[2001:db8::1]", "[2001:db8::1]:7"},
                                   {"[2001:db9::1]", "2001:db8::/32"}})
    EXPECT_FALSE(goes_direct(host, list)) << host << " " << list;
}

TEST(Proxy, CredentialsGoOnlyIntoTheRequest) {
  const Proxy proxy = **proxy_for("https://a", {{"HTTPS_PROXY", "http://me:p%2Fs@s@p:1"}});
  EXPECT_EQ(proxy.name, "proxy p:1 from HTTPS_PROXY");
  EXPECT_EQ(tunnel_request(proxy, parse_url("https://[fd00::1]/path").value()),
            "CONNECT [fd00::1]:443 HTTP/1.1\r\nHost: [fd00::1]:443\r\nUser-Agent: daymark\r\n"
            "Proxy-Authorization: Basic bWU6cC9zQHM=\r\n\r\n");
  for (const char* value : {"socks5://me:secret@p", "https://me:secret@p", "me:secret%@p",
                            "me:secret%4@p", "me:secret@", "me:secret", "me:secret@p/path"}) {
    const Failure why = proxy_for("https://a", {{"HTTPS_PROXY", value}}).error();
    EXPECT_EQ(why.error.code, errc::net_proxy_malformed) << value;
    EXPECT_EQ(why.subject, "HTTPS_PROXY");
    EXPECT_FALSE(why.detail.contains("secret"));
  }
}

TEST(Proxy, ResponsesToConnectAreToldApart) {
  const auto result = [](std::string_view head) -> std::string_view {
    const auto checked = check_tunnel_response(head, {}, "url");
    return checked ? "ok" : entry_of(checked.error().error.code).name;
  };
  EXPECT_EQ(result("HTTP/1.0 200 Connection established\r\nVia: p\r\n\r\n"), "ok");
  EXPECT_EQ(result("HTTP/1.1 200\r\n\r\n"), "ok");
  EXPECT_EQ(result("HTTP/1.1 407 Log in\r\n\r\n<html>"), "net_proxy_login");
  EXPECT_EQ(result("HTTP/1.0 401 Unauthorized\r\n\r\n"), "net_proxy_login");
  EXPECT_EQ(result("HTTP/1.1 403 Forbidden\r\n\r\n"), "net_proxy_refused");
  EXPECT_EQ(result("HTTP/1.1 503 Service Unavailable\r\n\r\n"), "net_unreachable");
  for (const char* head : {"", "SSH-2.0-OpenSSH\r\n\r\n", "HTTP/1.1 2000\r\n\r\n",
                           "HTTP/1.1 200 OK\r\n", "HTTP/1.1 200 OK\r\n\r\nearly"})
    EXPECT_EQ(result(head), "net_proxy_unreachable") << head;
}

TEST(Proxy, ArbitrarySettingsNeitherLeakNorInjectHeaders) {
  const std::vector<std::string> pieces{"http://", "p",  "1", ":", "@", "%", "%0a",  "/",       "[",
                                        "]",       "::", ".", "*", ",", " ", "\r\n", "10.0.0.0"};
  // NOLINTNEXTLINE(bugprone-random-generator-seed,cert-msc51-cpp): the test must be repeatable
  std::mt19937 random(1);
  const auto text = [&] {
    std::string out;
    for (auto count = random() % 6; count > 0; --count)
      out += pieces[random() % pieces.size()];
    return out;
  };
  int chosen = 0;
  for (int round = 0; round < 5000; ++round) {
    const auto proxy = proxy_for(
        "https://10.0.0.1", {{"HTTPS_PROXY", text() + "secret@" + text()}, {"NO_PROXY", text()}});
    (void)check_tunnel_response("HTTP/1.1 " + text(), {}, "");
    ASSERT_FALSE((proxy ? proxy->value_or(Proxy{}).name : proxy.error().detail).contains("secret"));
    if (!proxy || !*proxy) continue;
    ++chosen;
    ASSERT_EQ(std::ranges::count(tunnel_request(**proxy, {}), '\n'), 5);
  }
  EXPECT_GT(chosen, 50);
}

/// Makes a server on loopback the proxy for both schemes.
class ProxiedClient : public ::testing::Test {
 protected:
  void SetUp() override {
    for (const auto& [name, value] :
         ProxyVariables{{"HTTP_PROXY", address}, {"HTTPS_PROXY", address}, {"NO_PROXY", ","}})
      ::setenv(name.c_str(), value.c_str(), 1);  // NOLINT(concurrency-mt-unsafe)
  }

  void TearDown() override {
    for (const char* name : {"HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY"})
      ::unsetenv(name);  // NOLINT(concurrency-mt-unsafe)
  }

  static HttpResponse respond(const HttpRequest& request) {
    const std::string host(header_of(request.headers, "Host"));
    HttpResponse out = text_response(
        200, host + " " + std::string(header_of(request.headers, "Proxy-Authorization")));
    if (host.starts_with("page") || host.starts_with("text")) out.status = 403;
    if (host.starts_with("page")) out.content_type = "text/html; charset=utf-8";
    return out;
  }

  RunningServer server{respond, {.allow_public = true}};  // on loopback, for any Host header
  std::string address = "me:pw@127.0.0.1:" + std::to_string(server.port());
};

TEST_F(ProxiedClient, PlainRequestsGoToTheProxyWithItsCredentials) {
  EXPECT_EQ(http_get("http://a.invalid:7/x").value().body, "a.invalid:7 Basic bWU6cHc=\n");
  EXPECT_FALSE(http_get(server.url("/x")).value().body.contains("Basic"));
  EXPECT_EQ(http_get("http://page.invalid/").error().error.code, errc::net_proxy_refused);
  EXPECT_EQ(http_get("http://text.invalid/").value().status, 403U) << "the server's own refusal";
  EXPECT_EQ(http_get("http://a.invalid/", HttpAccess{.bearer = "b"}, {}).error().error.code,
            errc::net_cleartext);
}

TEST_F(ProxiedClient, AStoppedProxyIsNamed) {
  address = "127.0.0.1:" + std::to_string(RunningServer(respond).port());
  SetUp();
  const Failure why = http_get("https://a.invalid/").error();
  EXPECT_EQ(why.error.code, errc::net_proxy_unreachable);
  EXPECT_TRUE(why.detail.starts_with("proxy " + address + " from HTTPS_PROXY: ")) << why.detail;
}

}  // namespace
}  // namespace daymark::net
