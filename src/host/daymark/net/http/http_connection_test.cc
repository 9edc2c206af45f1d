#include "daymark/net/http/http_connection.h"

#include <future>

#include <gtest/gtest.h>

#include "daymark/net/errors.h"
#include "daymark/net/http/http_testing.h"

namespace daymark::net {
namespace {

HttpResponse name_peer(const HttpRequest& request) {
  return text_response(200, request.peer);
}

/// A server that holds one request for /wait back until it is hurried.
class DeferredTest : public ::testing::Test {
 protected:
  HttpServerOptions options() {
    HttpServerOptions out;
    out.deferred.matches = [](const HttpRequest& request) { return request.path == "/wait"; };
    out.deferred.start = [this](const HttpRequest& request, const HttpReply& reply,
                                const std::stop_token& hurry) {
      on_hurry.emplace(hurry, [=, this] {
        reply(name_peer(request));
        hurried.set_value();
      });
      started.set_value();
    };
    return out;
  }

  std::future<Outcome<HttpResponse>> wait_on_server() {
    auto out = std::async(std::launch::async, [this] {
      return connection.send({"POST", server.url("/wait"), {"x"}, {}, impatience.get_token()});
    });
    started.get_future().wait();
    return out;
  }

  std::promise<void> started;
  std::promise<void> hurried;
  std::optional<std::stop_callback<std::function<void()>>> on_hurry;
  RunningServer server{name_peer, options()};
  std::stop_source stop;
  std::stop_source impatience;
  HttpConnection connection{{}, stop.get_token()};
};

TEST_F(DeferredTest, AHurriedRequestIsAnsweredAndKeepsItsConnection) {
  auto response = wait_on_server();
  EXPECT_TRUE(http_get(server.url("/other"))) << "the server's only thread is free";
  impatience.request_stop();
  const std::string peer = response.get().value().body;
  EXPECT_EQ(connection.send({"GET", server.url("/")}).value().body, peer);
  connection.close();
  EXPECT_NE(connection.send({"GET", server.url("/")}).value().body, peer);
}

TEST_F(DeferredTest, TheServerNoticesAClientThatStops) {
  auto response = wait_on_server();
  stop.request_stop();
  EXPECT_EQ(response.get().error().error.code, errc::net_closed);
  hurried.get_future().wait();
}

TEST_F(DeferredTest, AServerThatStopsAnswersFirst) {
  auto response = wait_on_server();
  server.stop();
  EXPECT_EQ(response.get().value().status, 200U);
}

TEST(HttpLimitsOfServer, ASlowConnectionMakesWayForANewOne) {
  const RunningServer server(name_peer, {.connections_max = 1, .patience_when_full = {}});
  RawConnection slow(server.port());
  slow.send("GET / HT");
  EXPECT_EQ(http_get(server.url("/")).value().status, 200U);
  EXPECT_EQ(slow.receive_all(), "");
}

TEST(HttpLimitsOfServer, LargeRequestsShareABudgetThatIsReturned) {
  const RunningServer server(name_peer, {.buffered_max = 100'000});
  const HttpResponse refused = http_post(server.url("/"), {std::string(200'000, 'x')}).value();
  EXPECT_EQ(refused.status, 503U);
  EXPECT_EQ(header_of(refused.headers, "Retry-After"), "1");
  for (int i = 0; i < 3; ++i)
    EXPECT_EQ(http_post(server.url("/"), {std::string(90'000, 'x')}).value().status, 200U);
}

TEST(HttpLimitsOfServer, AnEndlessChunkHeaderIsRefused) {
  const RunningServer server(name_peer);
  RawConnection raw(server.port());
  raw.send("POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1;" + std::string(40'000, 'a'));
  EXPECT_TRUE(raw.receive_all().starts_with("HTTP/1.1 400"));
}

}  // namespace
}  // namespace daymark::net
