// Answers that come bit by bit, from a server that says what the test tells it.
#include <thread>

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "daymark/net/descriptor.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_client.h"

namespace daymark::net {
namespace {

/// Reads one request, sends the pieces one after another, and closes or holds its peace.
class PieceServer {
 public:
  explicit PieceServer(std::vector<std::string> pieces, bool closes = true)
      : listening_(::socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = ::htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    EXPECT_EQ(::bind(listening_.get(), reinterpret_cast<sockaddr*>(&address), size), 0);
    EXPECT_EQ(::listen(listening_.get(), 1), 0);
    ::getsockname(listening_.get(), reinterpret_cast<sockaddr*>(&address), &size);
    url_ = "http://127.0.0.1:" + std::to_string(::ntohs(address.sin_port)) + "/watch";
    thread_ = std::jthread([this, closes, sent = std::move(pieces)](const std::stop_token& stop) {
      const Descriptor peer(::accept(listening_.get(), nullptr, nullptr));
      std::array<char, 4096> request{};
      if (::recv(peer.get(), request.data(), request.size(), 0) <= 0) return;
      for (const std::string& piece : sent) {
        ::send(peer.get(), piece.data(), piece.size(), MSG_NOSIGNAL);
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
      }
      while (!closes && !stop.stop_requested())
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    });
  }

  [[nodiscard]] const std::string& url() const { return url_; }

 private:
  Descriptor listening_;
  std::string url_;
  std::jthread thread_;
};

constexpr const char* head = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

struct Heard {
  Outcome<HttpResponse> answer;
  std::vector<std::string> pieces;
};

Heard listen_to(const PieceServer& server, std::size_t enough = 99, const HttpLimits& limits = {}) {
  Heard out;
  const auto take = [&](std::string_view piece) {
    out.pieces.emplace_back(piece);
    return out.pieces.size() < enough;
  };
  out.answer = http_listen(server.url(), {}, limits, {take, {}});
  return out;
}

std::string joined(const std::vector<std::string>& pieces) {
  std::string out;
  for (const std::string& piece : pieces)
    out.append(piece);
  return out;
}

TEST(HttpListen, PiecesAreHeardAsTheyCome) {
  const PieceServer server({head, "3\r\none\r\n", "3\r\ntwo\r\n", "0\r\n\r\n"}, false);
  const Heard heard = listen_to(server);
  ASSERT_TRUE(heard.answer) << heard.answer.error().detail;
  EXPECT_EQ(heard.answer->status, 200U);
  EXPECT_EQ(heard.pieces, (std::vector<std::string>{"one", "two"}));
}

TEST(HttpListen, ListenerEndsItWhenItHasEnough) {
  const PieceServer server({head, "3\r\none\r\n", "3\r\ntwo\r\n"}, false);
  const Heard heard = listen_to(server, 1);
  EXPECT_TRUE(heard.answer);
  EXPECT_EQ(joined(heard.pieces), "one");
}

TEST(HttpListen, CutConnectionIsToldAfterWhatCame) {
  const PieceServer server({head, "3\r\none\r\n", "9\r\ntw"});
  const Heard heard = listen_to(server);
  ASSERT_FALSE(heard.answer);
  EXPECT_EQ(heard.answer.error().error.code, errc::net_closed);
  EXPECT_EQ(joined(heard.pieces), "onetw");
}

TEST(HttpListen, RefusalIsInTheResponse) {
  const PieceServer server({"HTTP/1.1 410 Gone\r\nContent-Length: 3\r\n\r\nold"});
  const Heard heard = listen_to(server);
  ASSERT_TRUE(heard.answer);
  EXPECT_EQ(heard.answer->status, 410U);
  EXPECT_EQ(heard.answer->body, "old");
  EXPECT_TRUE(heard.pieces.empty());
}

TEST(HttpListen, SilenceIsBounded) {
  const PieceServer server({head, "3\r\none\r\n"}, false);
  const Heard heard = listen_to(server, 99, {.answer_timeout = Millis{200}});
  ASSERT_FALSE(heard.answer);
  EXPECT_EQ(heard.answer.error().error.code, errc::net_timeout);
}

TEST(HttpListen, AnotherThreadEndsIt) {
  const PieceServer server({head, "3\r\none\r\n"}, false);
  std::stop_source ending;
  std::jthread other;
  const auto take = [&](std::string_view /*piece*/) {
    other = std::jthread([&] { ending.request_stop(); });
    return true;
  };
  const auto answer = http_listen(server.url(), {}, {}, {take, ending.get_token()});
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().error.code, errc::net_closed);
}

}  // namespace
}  // namespace daymark::net
