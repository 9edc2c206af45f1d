#include "daymark/probes/responder.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

#include "daymark/locate/probes/challenge.h"
#include "daymark/locate/probes/dns.h"

namespace daymark::probes {

namespace {

constexpr std::size_t sources_max = 65'536;
constexpr Millis stop_check_interval{100};

/// One subscriber usually has a whole IPv6 /64. An IPv4-mapped address counts by itself.
net::Endpoint source_of(net::Endpoint peer) {
  constexpr ByteArray<12> mapped_prefix{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
  peer.port = 0;
  if (peer.ipv6 && !equal(ByteView(peer.address).first(mapped_prefix.size()), mapped_prefix))
    std::ranges::fill(std::span(peer.address).last(8), 0);
  return peer;
}

std::string http_reply(std::string_view status, std::string_view line) {
  return fmt::format(
      "HTTP/1.1 {}\r\nContent-Type: text/plain\r\nContent-Length: {}\r\n"
      "Cache-Control: no-store\r\nConnection: close\r\n\r\n{}\n",
      status, line.size() + 1, line);
}

}  // namespace

Responder::Responder(const ResponderOptions& options, const crypto::SecretKey& key, Clock& clock)
    : options_(options),
      key_(key),
      clock_(clock),
      dns_sources_(options.rate, sources_max),
      http_sources_(options.rate, sources_max) {}

Responder::~Responder() {
  crypto::erase(key_.seed);
}

Outcome<std::unique_ptr<Responder>> Responder::open(const ResponderOptions& options,
                                                    const crypto::SecretKey& key, Clock& clock) {
  std::unique_ptr<Responder> out(new Responder(options, key, clock));
  if (options.dns) {
    DAYMARK_CHECK(check_dns_support());
    DAYMARK_TRY(net::UdpSocket socket, net::UdpSocket::bind({net::print_endpoint(*options.dns),
                                                             options.allow_public, false}));
    out->options_.dns = socket.local();
    out->dns_ = std::move(socket);
  }
  if (options.http) {
    DAYMARK_TRY(net::OneShotListener listener,
                net::OneShotListener::listen(*options.http, options.allow_public));
    out->options_.http = listener.local();
    out->http_ = std::move(listener);
  }
  return out;
}

void Responder::run(const std::stop_token& stop) {
  std::jthread dns;
  if (dns_) dns = std::jthread([&, &socket = *dns_] { serve_dns(socket, stop); });
  const net::OneShotListener::Handler answer = std::bind_front(&Responder::answer_http, this);
  while (http_ && !stop.stop_requested())
    http_->serve_one(answer, stop_check_interval);
}

bool Responder::admit(SourceTable& table, const net::Endpoint& peer) {
  const bool is_admitted = table.take(source_of(peer), clock_.tick().value * 1'000'000);
  if (!is_admitted) ++rate_limited_;
  return is_admitted;
}

std::string Responder::sign(std::string_view challenge) {
  ++signed_answers_;
  return answer_challenge(key_, challenge);
}

std::string Responder::answer_http(const net::Endpoint& peer, std::string_view request) {
  if (!admit(http_sources_, peer)) return http_reply("429 Too Many Requests", "Too many requests.");
  const std::string challenge = challenge_in_request(request);
  if (challenge.empty())
    return http_reply("404 Not Found", "This server answers only Daymark's location challenges.");
  return http_reply("200 OK", sign(challenge));
}

void Responder::serve_dns(net::UdpSocket& socket, const std::stop_token& stop) {
  ByteArray<dns_query_size_max> buffer{};
  while (!stop.stop_requested()) {
    // An error concerns one datagram or one peer, so the responder goes on.
    const auto query = socket.receive(buffer, stop_check_interval).value_or(std::nullopt);
    if (!query || !admit(dns_sources_, query->from)) continue;
    const std::vector<Byte> reply =
        reply_to(query->content, [this](std::string_view challenge) { return sign(challenge); });
    if (!reply.empty()) (void)socket.send_to(query->from, reply);
  }
}

}  // namespace daymark::probes
