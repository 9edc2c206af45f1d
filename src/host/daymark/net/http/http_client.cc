#include "daymark/net/http/http_client.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <climits>
#include <functional>
#include <optional>
#include <stop_token>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <fmt/format.h>
#include <poll.h>
#include <sys/socket.h>

#include "daymark/base/units.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_connection.h"
#include "daymark/net/http/proxy.h"
#include "daymark/net/http/transport_internal.h"
#include "daymark/net/tls_internal.h"
#include "daymark/net/url.h"

namespace daymark::net::internal {

/// The client's connection, with blocking calls. They fail with beast::error::timeout after the
/// deadline. Not thread-safe.
class ClientStream {
 public:
  using ErrorCode = boost::system::error_code;

  /// A request to stop, from any thread, makes the current call and all later ones fail.
  explicit ClientStream(std::stop_token stop) : stop_(std::move(stop)) {}

  void expires_after(Millis span);

  /// Tries each address of the host. The deadline is set after its name has been resolved.
  [[nodiscard]] ErrorCode connect(const Url& url, Millis timeout);

  // The remaining functions require a connection.
  [[nodiscard]] Transport& transport() { return *transport_; }

  [[nodiscard]] ErrorCode handshake();
  [[nodiscard]] ErrorCode write(std::string_view bytes);
  /// Appends at least one byte to `buffer`.
  [[nodiscard]] ErrorCode read_some(std::string& buffer);
  /// Does not use the transport, so another thread may write meanwhile.
  [[nodiscard]] ErrorCode wait(Progress::Wait event) const;
  /// Whether the peer has neither sent anything nor closed the connection.
  [[nodiscard]] bool is_quiet() const;

 private:
  [[nodiscard]] Progress repeat(const std::function<Progress()>& attempt) const;

  std::stop_token stop_;
  std::chrono::steady_clock::time_point deadline_;
  Descriptor socket_;
  std::optional<Transport> transport_;
};

namespace {

using TcpEndpoints = std::vector<boost::asio::ip::tcp::endpoint>;

ClientStream::ErrorCode error_from(int number) {
  return {number, boost::system::system_category()};
}

TcpEndpoints resolve_host(const Url& url, ClientStream::ErrorCode& error) {
  const boost::asio::ip::address numeric = boost::asio::ip::make_address(url.host, error);
  if (!error) return {{numeric, url.port}};
  boost::asio::io_context io;
  const auto found =
      boost::asio::ip::tcp::resolver(io).resolve(url.host, std::to_string(url.port), error);
  return {found.begin(), found.end()};
}

ClientStream::ErrorCode pending_error(int socket) {
  int number = 0;
  socklen_t size = sizeof number;
  return error_from(::getsockopt(socket, SOL_SOCKET, SO_ERROR, &number, &size) == 0 ? number
                                                                                    : errno);
}

}  // namespace

void ClientStream::expires_after(Millis span) {
  deadline_ = std::chrono::steady_clock::now() + std::chrono::milliseconds(span.value);
}

ClientStream::ErrorCode ClientStream::connect(const Url& url, Millis timeout) {
  ErrorCode error;
  const TcpEndpoints endpoints = resolve_host(url, error);
  expires_after(timeout);
  for (const auto& endpoint : endpoints) {
    socket_.reset(
        ::socket(endpoint.protocol().family(), SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    const auto size = static_cast<socklen_t>(endpoint.size());
    const bool has_begun =
        socket_.is_open() &&
        (::connect(socket_.get(), endpoint.data(), size) == 0 || errno == EINPROGRESS);
    error = has_begun ? wait(Progress::Wait::writable) : error_from(errno);
    if (!error) error = pending_error(socket_.get());
    if (!error || error == boost::beast::error::timeout) break;
  }
  if (!error) transport_.emplace(socket_.get());
  return error;
}

ClientStream::ErrorCode ClientStream::handshake() {
  return repeat([this] { return transport_->handshake(); }).error;
}

ClientStream::ErrorCode ClientStream::write(std::string_view bytes) {
  while (!bytes.empty()) {
    const Progress sent = repeat([&] { return transport_->write(bytes); });
    if (sent.error) return sent.error;
    bytes.remove_prefix(sent.bytes);
  }
  return {};
}

ClientStream::ErrorCode ClientStream::read_some(std::string& buffer) {
  std::array<char, 16384> piece{};
  const Progress got = repeat([&] { return transport_->read(piece); });
  buffer.append(piece.data(), got.bytes);
  return got.error;
}

ClientStream::ErrorCode ClientStream::wait(Progress::Wait event) const {
  const std::stop_callback wake(stop_, [this] { (void)::shutdown(socket_.get(), SHUT_RDWR); });
  const short events = event == Progress::Wait::readable ? POLLIN : POLLOUT;
  pollfd watched{socket_.get(), events, 0};
  while (true) {
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(deadline_ - std::chrono::steady_clock::now());
    if (left.count() <= 0) return boost::beast::error::timeout;
    const int ready =
        ::poll(&watched, 1, static_cast<int>(std::min<std::int64_t>(left.count(), INT_MAX)));
    if (stop_.stop_requested()) return boost::asio::error::operation_aborted;
    if (ready > 0) return {};
    if (ready < 0 && errno != EINTR) return error_from(errno);
  }
}

bool ClientStream::is_quiet() const {
  pollfd watched{socket_.get(), POLLIN, 0};
  return !transport_->has_buffered_input() && ::poll(&watched, 1, 0) == 0;
}

/// A peer that never pauses must not outlast the deadline or a request to stop.
Progress ClientStream::repeat(const std::function<Progress()>& attempt) const {
  if (stop_.stop_requested()) return {.error = boost::asio::error::operation_aborted};
  if (std::chrono::steady_clock::now() > deadline_) return {.error = boost::beast::error::timeout};
  while (true) {
    const Progress out = attempt();
    if (out.wait == Progress::Wait::none) return out;
    if (const ErrorCode error = wait(out.wait)) return {.error = error};
  }
}

}  // namespace daymark::net::internal

namespace daymark::net {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = boost::beast::http;
using internal::ClientStream;
using ErrorCode = boost::system::error_code;

namespace {

constexpr std::uint64_t streamed_length_max = 256UL << 20;

Errc code_of(ErrorCode error) {
  if (error == beast::error::timeout) return errc::net_timeout;
  if (error == http::error::body_limit) return errc::net_answer_too_large;
  if (error == http::error::end_of_stream || error == http::error::partial_message ||
      error == asio::error::eof || error == asio::error::connection_reset ||
      error == asio::error::operation_aborted || error == asio::error::bad_descriptor ||
      error == asio::ssl::error::stream_truncated || error == asio::error::broken_pipe) {
    return errc::net_closed;
  }
  const bool parsed = error.category() == http::make_error_code(http::error::bad_value).category();
  return parsed ? errc::net_http_malformed : errc::net_unreachable;
}

HttpResponse plain_response(http::response<http::string_body>& from) {
  HttpResponse response;
  response.status = from.result_int();
  response.content_type = std::string(from[http::field::content_type]);
  for (const auto& header : from) {
    response.headers.push_back({std::string(header.name_string()), std::string(header.value())});
  }
  response.body = std::move(from.body());
  return response;
}

/// A request on its way.
struct Call : HttpCall {
  const HttpAccess& access;
  Url parsed;
  std::optional<Proxy> proxy;
  const HttpListener* listener = nullptr;  ///< of an answer that goes on
  /// Whether the connection should stay open. Afterwards, whether it can be used again.
  bool keeps_alive = false;

  [[nodiscard]] bool is_forwarded() const { return proxy && !parsed.tls; }
};

Outcome<Call> prepare_call(const HttpCall& call, const HttpAccess& access) {
  DAYMARK_TRY(Url parsed, about(parse_url(call.url), call.url));
  DAYMARK_TRY(auto proxy, choose_proxy(parsed, system_proxy_context()));
  const bool exposed = !parsed.tls && !access.bearer.empty() && !access.insecure_cleartext;
  if (exposed && !is_loopback(parsed)) return refuse(errc::net_cleartext, call.url);
  return Call{call, access, std::move(parsed), std::move(proxy)};
}

std::string print_request(const Call& call) {
  // A proxy that forwards a request needs the whole URL (RFC 9112 §3.2.2).
  std::string out = fmt::format("{} {} HTTP/1.1\r\n", call.method,
                                call.is_forwarded() ? print_url(call.parsed) : call.parsed.target);
  const auto add = [&out](std::string_view name, std::string_view value) {
    out += fmt::format("{}: {}\r\n", name, value.substr(0, value.find_first_of("\r\n")));
  };
  add("Host", host_and_port(call.parsed));
  add("User-Agent", "daymark");
  for (const HttpHeader& header : call.headers)
    add(header.name, header.value);
  if (!call.keeps_alive) add("Connection", "close");
  if (!call.access.bearer.empty())
    add("Authorization", fmt::format("{} {}", call.access.scheme, call.access.bearer));
  if (call.is_forwarded()) {
    // A cached checkpoint would make a log look as if it had been rolled back.
    add("Cache-Control", "no-cache");
    if (!call.proxy->authorization.empty()) add("Proxy-Authorization", call.proxy->authorization);
  }
  if (call.method != "GET" || !call.content.body.empty()) {
    add("Content-Type", call.content.content_type);
    add("Content-Length", std::to_string(call.content.body.size()));
  }
  return out.append("\r\n").append(call.content.body);
}

Outcome<void> connect_through(const Proxy& proxy, ClientStream& stream, const Call& call) {
  const auto failed = [&](ErrorCode why) {
    return refuse(errc::net_proxy_unreachable, call.url, proxy.name + ": " + why.message());
  };
  ErrorCode error = stream.connect(proxy.address, call.limits.connect_timeout);
  if (error) return failed(error);
  if (!call.parsed.tls) return {};
  stream.expires_after(call.limits.connect_timeout);
  error = stream.write(tunnel_request(proxy, call.parsed));
  std::string head;
  while (!error && !head.contains("\r\n\r\n") && head.size() < proxy_head_max)
    error = stream.read_some(head);
  // A proxy responds only after it has connected to the server.
  if (error == beast::error::timeout)
    return refuse(errc::net_timeout, call.url, proxy.name + " did not open a tunnel in time");
  if (error && head.empty()) return failed(error);
  return check_tunnel_response(head.substr(0, proxy_head_max), proxy, call.url);
}

/// Whether the response to a forwarded request comes from the proxy itself. Proxies report their
/// errors as web pages, and Daymark's servers never do.
bool is_from_proxy(const HttpResponse& response) {
  const bool is_error = response.status == 403 || response.status >= 500;
  return response.status == 407 || (is_error && response.content_type.starts_with("text/html"));
}

Outcome<void> connect_tcp(ClientStream& stream, const Call& call) {
  if (call.proxy) return connect_through(*call.proxy, stream, call);
  const ErrorCode error = stream.connect(call.parsed, call.limits.connect_timeout);
  if (!error) return {};
  if (error == asio::error::operation_aborted) return refuse(errc::net_closed, call.url);
  const bool late = error == beast::error::timeout;
  return refuse(late ? errc::net_timeout : errc::net_unreachable, call.url, error.message());
}

/// The request, and the credential in it, leaves after the server has shown its key.
Outcome<void> open_stream(ClientStream& stream, const Call& call) {
  if (!call.parsed.tls) return connect_tcp(stream, call);
  DAYMARK_TRY(asio::ssl::context context, internal::client_context(call.access.trust));
  DAYMARK_CHECK(connect_tcp(stream, call));
  if (!stream.transport().start_tls(context.native_handle(), internal::Transport::Side::client))
    return refuse(errc::net_tls_handshake, call.url);
  SSL* const ssl = stream.transport().ssl();
  if (call.accepts_tls12) internal::accept_tls12(ssl);
  if (call.pin_needs_no_dates && call.access.trust.is_pinned())
    ::X509_VERIFY_PARAM_set_flags(::SSL_get0_param(ssl), X509_V_FLAG_NO_CHECK_TIME);
  ErrorCode error = internal::expect_peer(ssl, call.access.trust, call.parsed.host);
  if (error) return refuse(errc::net_tls_trust, call.url, error.message());
  stream.expires_after(call.limits.connect_timeout);
  error = stream.handshake();
  if (error == beast::error::timeout) return refuse(errc::net_timeout, call.url, error.message());
  if (error == asio::error::operation_aborted) return refuse(errc::net_closed, call.url);
  if (error) return std::unexpected(internal::handshake_failure(ssl, call.url, error.message()));
  return about(internal::check_pin(ssl, call.access.trust), call.url);
}

using ResponseParser = http::response_parser<http::string_body>;

/// Parses the next part of the response from `input`, or reads more input.
ErrorCode parse_some(ClientStream& stream, std::string& input, ResponseParser& parser) {
  constexpr std::size_t unparsed_max = 64UL << 10;
  ErrorCode error = http::error::need_more;
  if (!input.empty()) input.erase(0, parser.put(asio::buffer(input), error));
  if (error != http::error::need_more) return error;
  if (input.size() > unparsed_max) return http::error::buffer_overflow;
  error = stream.read_some(input);
  if (error != asio::error::eof) return error;
  if (!parser.got_some()) return http::error::end_of_stream;
  parser.put_eof(error);
  return error;
}

/// Passes what has arrived of the body to the listener, and returns whether more is wanted.
bool pass_to_listener(ResponseParser& parser, const Call& call) {
  std::string& body = parser.get().body();
  if (body.empty()) return true;
  if (parser.get().result() != http::status::ok) return body.size() < call.limits.answer_max;
  return call.listener->take(std::exchange(body, {}));
}

ErrorCode receive_response(ClientStream& stream, Call& call, ResponseParser& parser) {
  parser.body_limit(call.limits.answer_max);
  if (call.listener != nullptr) parser.body_limit(boost::none);
  std::string input;
  while (!parser.is_done()) {
    if (const ErrorCode error = parse_some(stream, input, parser)) return error;
    if (call.listener == nullptr || !parser.is_header_done()) continue;
    // The parser reserves the announced length, which is not how an endless response looks.
    if (parser.content_length().value_or(0) > streamed_length_max) return http::error::body_limit;
    if (!pass_to_listener(parser, call)) break;
    stream.expires_after(call.limits.answer_timeout);
  }
  call.keeps_alive = call.keeps_alive && parser.keep_alive() && input.empty();
  return {};
}

Outcome<HttpResponse> exchange_messages(ClientStream& stream, Call& call) {
  stream.expires_after(call.limits.answer_timeout);
  ErrorCode error = stream.write(print_request(call));
  if (!error && call.hurry.stop_possible()) {
    const std::stop_callback hurry(call.hurry, [&] {
      if (stream.transport().write("\r\n").bytes != 2) call.keeps_alive = false;
    });
    error = stream.wait(internal::Progress::Wait::readable);
  }
  if (error) call.keeps_alive = false;
  ResponseParser parser;
  // A server may refuse before it has read all: its answer says more than the broken pipe.
  if (error != beast::error::timeout) error = receive_response(stream, call, parser);
  if (error) return refuse(code_of(error), call.url, error.message());
  HttpResponse out = plain_response(parser.get());
  if (call.is_forwarded() && is_from_proxy(out))
    return proxy_failure(out.status, *call.proxy, call.url);
  if (const SSL* const ssl = stream.transport().ssl())
    out.certificate_end = internal::end_of(::SSL_get0_peer_certificate(ssl));
  return out;
}

Outcome<HttpResponse> perform_once(const HttpCall& request, const HttpAccess& access,
                                   const HttpListener* listener = nullptr) {
  DAYMARK_TRY(Call call, prepare_call(request, access));
  call.listener = listener;
  ClientStream stream(listener == nullptr ? std::stop_token() : listener->stop);
  DAYMARK_CHECK(open_stream(stream, call));
  return exchange_messages(stream, call);
}

}  // namespace

Outcome<HttpResponse> http_get(const std::string& url, const HttpLimits& limits) {
  return http_get(url, HttpAccess{}, limits);
}

Outcome<HttpResponse> http_post(const std::string& url, const HttpContent& content,
                                const HttpLimits& limits) {
  return http_post(url, content, HttpAccess{}, limits);
}

Outcome<HttpResponse> http_get(const std::string& url, const HttpAccess& access,
                               const HttpLimits& limits) {
  return perform_once({"GET", url, {}, limits}, access);
}

Outcome<HttpResponse> http_listen(const std::string& url, const HttpAccess& access,
                                  const HttpLimits& limits, const HttpListener& listener) {
  return perform_once({"GET", url, {}, limits}, access, &listener);
}

Outcome<HttpResponse> http_post(const std::string& url, const HttpContent& content,
                                const HttpAccess& access, const HttpLimits& limits) {
  return http_send("POST", url, content, access, limits);
}

Outcome<HttpResponse> http_send(std::string_view method, const std::string& url,
                                const HttpContent& content, const HttpAccess& access,
                                const HttpLimits& limits) {
  return perform_once({method, url, content, limits}, access);
}

HttpConnection::HttpConnection(HttpAccess access, std::stop_token stop)
    : access_(std::move(access)), stop_(std::move(stop)) {}

HttpConnection::~HttpConnection() = default;

Outcome<HttpResponse> HttpConnection::send(const HttpCall& call) {
  DAYMARK_TRY(Call prepared, prepare_call(call, access_));
  // Some proxies close the connection after a forwarded request without announcing it.
  prepared.keeps_alive = !prepared.is_forwarded();
  std::unique_ptr<ClientStream> stream = std::move(stream_);
  if (!stream || !stream->is_quiet()) {
    stream = std::make_unique<ClientStream>(stop_);
    DAYMARK_CHECK(open_stream(*stream, prepared));
  }
  Outcome<HttpResponse> out = exchange_messages(*stream, prepared);
  if (out && prepared.keeps_alive) stream_ = std::move(stream);
  return out;
}

void HttpConnection::close() {
  stream_.reset();
}

Outcome<std::string> body_of(HttpResponse response, const std::string& url) {
  // Some stores of files compress whether or not that was asked for.
  const std::string_view coding = header_of(response.headers, "Content-Encoding");
  if (!coding.empty() && coding != "identity") {
    return refuse(errc::net_http_malformed, url,
                  fmt::format("the response is compressed ({}), which was not requested", coding));
  }
  if (response.status == 200) return std::move(response.body);
  if (response.content_type.starts_with("text/html")) {
    return refuse(response.status >= 500 ? errc::net_unreachable : errc::net_status, url,
                  fmt::format("{} from a proxy or web server", response.status));
  }
  const std::string first_line =
      response.body.substr(0, std::min<std::size_t>(response.body.find('\n'), 200));
  return refuse(errc::net_status, url, fmt::format("{} {}", response.status, first_line));
}

}  // namespace daymark::net
