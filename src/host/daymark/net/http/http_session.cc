// The HTTP server's side of a connection. A Session reads one request, passes it to the handler,
// writes the response and then reads the next. An open session is in exactly one of
// ServerState's two lists, which owns it.
#include <algorithm>
#include <chrono>
#include <ctime>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/ip/address_v4.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/net/http/http_session_internal.h"

namespace daymark::net::internal {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::asio::ip::tcp;
using ErrorCode = boost::system::error_code;

namespace {

using RequestParser = http::request_parser<http::string_body>;

constexpr std::size_t small_request_max = 32UL << 10;

/// "Thu, 24 Dec 2026 03:25:23 GMT" (RFC 9110 §5.6.7).
std::string date_now() {
  const std::time_t now = std::time(nullptr);
  std::tm parts{};
  ::gmtime_r(&now, &parts);
  const auto name = [](std::string_view names, int index) {
    return names.substr(3 * static_cast<std::size_t>(index), 3);
  };
  return fmt::format("{}, {:02} {} {} {:02}:{:02}:{:02} GMT",
                     name("SunMonTueWedThuFriSat", parts.tm_wday), parts.tm_mday,
                     name("JanFebMarAprMayJunJulAugSepOctNovDec", parts.tm_mon),
                     parts.tm_year + 1900, parts.tm_hour, parts.tm_min, parts.tm_sec);
}

/// Path and query. A request may name the whole URL, as through a proxy (RFC 9112 §3.2.2).
std::string_view target_of(const http::request<http::string_body>& request) {
  constexpr std::string_view scheme = "http://";
  const std::string_view target(request.target().data(), request.target().size());
  if (!target.starts_with(scheme)) return target;
  const std::size_t path = target.find('/', scheme.size());
  return path == std::string_view::npos ? "/" : target.substr(path);
}

bool is_printable(std::string_view text) {
  return std::ranges::none_of(text, [](char c) { return c == '\r' || c == '\n' || c == '\0'; });
}

HttpRequest plain_request(http::request<http::string_body> from, std::string peer) {
  HttpRequest request;
  request.method = from.method() == http::verb::head ? "GET" : std::string(from.method_string());
  const std::string_view target = target_of(from);
  const std::size_t query = std::min(target.find('?'), target.size());
  request.path = target.substr(0, query);
  request.query = target.substr(std::min(query + 1, target.size()));
  for (const auto& header : from) {
    request.headers.push_back({std::string(header.name_string()), std::string(header.value())});
  }
  request.body = std::move(from.body());
  request.peer = std::move(peer);
  return request;
}

/// The response to a request that the parser refused.
HttpResponse refusal_of(ErrorCode error, const HttpServerOptions& limits) {
  const auto too_large = [](unsigned status, std::string_view part, std::size_t limit) {
    return text_response(status,
                         fmt::format("The {} is too large. The limit is {} bytes.", part, limit));
  };
  if (error == http::error::body_limit) return too_large(413, "body", limits.body_max);
  if (error == http::error::header_limit) return too_large(431, "header", limits.header_max);
  return text_response(400, "The request is not valid HTTP.");
}

/// Guards against DNS rebinding: a web page can point its own name at 127.0.0.1, and then read a
/// local server's responses. It cannot do that with an address or with "localhost".
bool is_local_host(std::string_view host) {
  if (host.empty() || host.starts_with('[')) return true;
  const std::string name = ascii_lower(host.substr(0, host.find(':')));
  ErrorCode error;
  (void)asio::ip::make_address_v4(name, error);
  return !error || name == "localhost" || name.ends_with(".localhost");
}

/// The status line and the headers, without any that would split the response.
std::string print_head(const HttpResponse& response, bool keeps_alive) {
  const auto reason = http::obsolete_reason(http::int_to_status(response.status));
  std::string out = fmt::format("HTTP/1.1 {} {}\r\n", response.status,
                                std::string_view(reason.data(), reason.size()));
  const auto add = [&out](std::string_view name, std::string_view value) {
    if (is_printable(name) && is_printable(value))
      out.append(name).append(": ").append(value).append("\r\n");
  };
  add("Content-Type", response.content_type);
  add("Date", date_now());
  for (const HttpHeader& header : response.headers) {
    // A forwarded response still has the framing of its first connection.
    const http::field field = http::string_to_field(header.name);
    const bool frames = field == http::field::content_length || field == http::field::connection ||
                        field == http::field::transfer_encoding;
    if (!frames) add(header.name, header.value);
  }
  if (!keeps_alive) add("Connection", "close");
  add("Content-Length", std::to_string(response.body.size()));
  return out + "\r\n";
}

HttpResponse call_handler(const HttpHandler& handler, const HttpRequest& request) {
  try {
    return handler(request);
  } catch (const std::exception&) {
    return text_response(500, "The request could not be answered.");
  }
}

HttpResponse busy_response() {
  HttpResponse out = text_response(503, "The server is busy. Try again in a moment.");
  out.headers.push_back({"Retry-After", "1"});
  return out;
}

}  // namespace

/// One connection: reads a request, answers it, and reads the next.
class Session : public std::enable_shared_from_this<Session> {
 public:
  Session(ServerState& server, tcp::socket socket, std::string peer)
      : server_(server),
        socket_(std::move(socket)),
        transport_(socket_.native_handle()),
        deadline_(server.io),
        peer_(std::move(peer)) {}

  void start(SSL_CTX* tls) {
    place_ = list_->insert(list_->end(), shared_from_this());
    if (tls != nullptr && !transport_.start_tls(tls, Transport::Side::server)) return close();
    if (server_.handshakes) handshake_ = Handshake::due;
    await_request();
  }

  void stop() {
    if (list_ == &server_.waiting) return close();
    if (phase_ != Phase::handling) expire_after(server_.options.stop_timeout);
    hurry_.request_stop();
  }

  void close() {
    if (phase_ == Phase::closed) return;
    // A handler keeps its request until it replies.
    if (phase_ != Phase::handling) release_request();
    phase_ = Phase::closed;
    hurry_.request_stop();
    deadline_.cancel();
    // A worker may still be using the descriptor, whose number must not be reused meanwhile.
    if (handshake_ != Handshake::running) close_socket();
    // The caller may still use the session, so the event loop drops the last reference.
    asio::post(server_.io, [last = std::move(*place_)] {});
    list_->erase(place_);
  }

  [[nodiscard]] bool has_waited(Millis span) const {
    return std::chrono::steady_clock::now() - since_ >= std::chrono::milliseconds(span.value);
  }

 private:
  enum class Phase { reading, handling, deferred, writing, draining, closed };
  enum class Next { request, body, end };
  /// While it is `running`, only the worker may use the transport.
  enum class Handshake { done, due, running };

  void close_socket() {
    ErrorCode ignored;
    ignored = socket_.close(ignored);
  }

  void continue_handshake() {
    if (std::exchange(handshake_, Handshake::running) == Handshake::running) return;
    asio::post(*server_.handshakes,
               [self = shared_from_this(), work = asio::make_work_guard(server_.io)]() mutable {
                 const Progress step = self->transport_.handshake();
                 asio::post(work.get_executor(),
                            [self = std::move(self), step] { self->after_handshake_step(step); });
               });
  }

  void after_handshake_step(const Progress& step) {
    handshake_ = step.wait == Progress::Wait::none ? Handshake::done : Handshake::due;
    if (phase_ == Phase::closed) return close_socket();
    if (step.error) return close();
    handshake_ == Handshake::done ? read() : resume_when(step.wait);
  }

  void enter(Phase phase, Sessions& list) {
    phase_ = phase;
    list.splice(list.end(), *list_, place_);
    list_ = &list;
    since_ = std::chrono::steady_clock::now();
  }

  void expire_after(Millis span) {
    deadline_.expires_after(std::chrono::milliseconds(span.value));
    deadline_.async_wait([self = shared_from_this()](ErrorCode cancelled) {
      // A wait that had already ended is not cancelled by a new deadline.
      if (!cancelled && self->deadline_.expiry() <= std::chrono::steady_clock::now()) self->close();
    });
  }

  void resume() {
    switch (phase_) {
      case Phase::reading:
      case Phase::deferred:
      case Phase::draining: return read();
      case Phase::writing: return write();
      case Phase::handling:
      case Phase::closed: return;
    }
  }

  void resume_when(Progress::Wait event) {
    const bool reads = event == Progress::Wait::readable;
    bool& is_armed = reads ? awaits_readable_ : awaits_writable_;
    if (std::exchange(is_armed, true)) return;
    socket_.async_wait(reads ? tcp::socket::wait_read : tcp::socket::wait_write,
                       [self = shared_from_this(), &is_armed](ErrorCode error) {
                         is_armed = false;
                         error ? self->close() : self->resume();
                       });
  }

  /// Always returns to the event loop first, so that no client keeps the thread to itself.
  void await_input() {
    if (!transport_.has_buffered_input()) return resume_when(Progress::Wait::readable);
    asio::post(server_.io, [self = shared_from_this()] { self->resume(); });
  }

  void await_request() {
    if (server_.is_stopping) return close();
    enter(Phase::reading, server_.waiting);
    is_head_ = false;
    expire_after(server_.options.request_timeout);
    continue_request();
  }

  void continue_request() {
    phase_ = Phase::reading;
    if (input_.empty()) return await_input();
    asio::post(server_.io, [self = shared_from_this()] {
      if (self->phase_ == Phase::reading) self->parse();
    });
  }

  void read() {
    if (handshake_ != Handshake::done) return continue_handshake();
    const Progress got = transport_.read(server_.scratch);
    if (got.error) return close();
    if (got.wait != Progress::Wait::none) return resume_when(got.wait);
    if (phase_ == Phase::draining) return await_input();
    input_.append(server_.scratch.data(), got.bytes);
    if (phase_ == Phase::reading) return parse();
    hurry_.request_stop();
  }

  void parse() {
    if (!parser_) {
      input_.erase(0, input_.find_first_not_of("\r\n"));  // RFC 9112 §2.2
      parser_ = input_.empty() ? nullptr : make_parser();
    }
    while (!input_.empty()) {
      const bool had_header = parser_->is_header_done();
      ErrorCode error;
      consume(parser_->put(asio::buffer(input_), error));
      if (error == http::error::need_more && input_.size() <= server_.options.header_max) break;
      if (error) return reject(refusal_of(error, server_.options));
      if (held_ > small_request_max && server_.buffered > server_.options.buffered_max)
        return reject(busy_response());
      if (parser_->is_done()) return dispatch();
      if (!had_header && expects_continue())
        return send("HTTP/1.1 100 Continue\r\n\r\n", Next::body);
    }
    await_input();
  }

  [[nodiscard]] std::unique_ptr<RequestParser> make_parser() const {
    auto out = std::make_unique<RequestParser>();
    out->header_limit(static_cast<std::uint32_t>(server_.options.header_max));
    out->body_limit(server_.options.body_max);
    return out;
  }

  /// A client with a large body may wait to hear that it is wanted (RFC 9110 §10.1.1).
  [[nodiscard]] bool expects_continue() const {
    return parser_->is_header_done() &&
           boost::beast::iequals(parser_->get()[http::field::expect], "100-continue");
  }

  void consume(std::size_t bytes) {
    input_.erase(0, bytes);
    held_ += bytes;
    server_.buffered += bytes;
  }

  void release_request() {
    server_.buffered -= std::exchange(held_, 0);
    parser_.reset();
  }

  void dispatch() {
    const HttpServerOptions& options = server_.options;
    is_head_ = parser_->get().method() == http::verb::head;
    keeps_alive_ = parser_->get().keep_alive();
    HttpRequest request = plain_request(parser_->release(), peer_);
    parser_.reset();
    input_.shrink_to_fit();
    if (!request.path.starts_with('/'))
      return reject(text_response(400, "The target must begin with '/'."));
    const bool is_local_only = !options.allow_public && options.tls.empty();
    if (is_local_only && !is_local_host(header_of(request.headers, "Host"))) {
      return respond(text_response(
          421, "This server only accepts requests for localhost; see --allow-public."));
    }
    deadline_.expires_at(std::chrono::steady_clock::time_point::max());
    if (options.deferred.matches && options.deferred.matches(request))
      return defer(std::move(request));
    if (!server_.pool) return respond(call_handler(server_.handler, request));
    if (server_.queued >= options.queued_max) return respond(busy_response());
    enqueue(std::move(request));
  }

  void enqueue(HttpRequest request) {
    enter(Phase::handling, server_.answering);
    ++server_.queued;
    asio::post(*server_.pool, [self = shared_from_this(), request = std::move(request),
                               work = asio::make_work_guard(server_.io)]() mutable {
      HttpResponse response = call_handler(self->server_.handler, request);
      asio::post(work.get_executor(), [self = std::move(self), response = std::move(response)] {
        --self->server_.queued;
        self->respond(response);
      });
    });
  }

  void defer(HttpRequest request) {
    enter(Phase::deferred, server_.answering);
    hurry_ = std::stop_source();
    // The reply may outlive the session and the server, so it owns neither.
    const auto deliver = [weak = weak_from_this(), server = &server_,
                          held = std::exchange(held_, 0)](const HttpResponse& response) {
      server->buffered -= held;
      if (const auto self = weak.lock()) self->respond(response);
    };
    HttpReply reply = [channel = server_.replies, deliver](HttpResponse response) {
      const MutexLock lock(channel->mutex);
      if (channel->io != nullptr)
        asio::post(*channel->io, std::bind_front(deliver, std::move(response)));
    };
    if (input_.empty()) {
      await_input();
    } else {
      hurry_.request_stop();
    }
    server_.options.deferred.start(std::move(request), std::move(reply), hurry_.get_token());
  }

  void reject(const HttpResponse& response) {
    keeps_alive_ = false;
    respond(response);
  }

  void respond(const HttpResponse& response) {
    release_request();
    if (phase_ == Phase::closed) return;
    hurry_ = std::stop_source(std::nostopstate);
    const bool again = keeps_alive_ && !server_.is_stopping;
    std::string bytes = print_head(response, again);
    if (!is_head_) bytes += response.body;
    enter(Phase::writing, server_.answering);
    send(std::move(bytes), again ? Next::request : Next::end);
    if (phase_ != Phase::writing) return;
    expire_after(server_.is_stopping ? server_.options.stop_timeout
                                     : server_.options.request_timeout);
  }

  void send(std::string bytes, Next next) {
    phase_ = Phase::writing;
    output_ = std::move(bytes);
    written_ = 0;
    next_ = next;
    write();
  }

  void write() {
    while (written_ < output_.size()) {
      const Progress sent = transport_.write(std::string_view(output_).substr(written_));
      if (sent.error) return close();
      if (sent.wait != Progress::Wait::none) return resume_when(sent.wait);
      written_ += sent.bytes;
    }
    std::string().swap(output_);
    switch (next_) {
      case Next::request: return await_request();
      case Next::body: return continue_request();
      case Next::end: return drain();
    }
  }

  /// Discards what the client still sends. Closing at once would reset the connection before the
  /// client has read the response.
  void drain() {
    transport_.end_output();
    if (server_.is_stopping) return close();
    enter(Phase::draining, server_.waiting);
    expire_after(seconds(2));
    await_input();
  }

  ServerState& server_;
  tcp::socket socket_;
  Transport transport_;
  asio::steady_timer deadline_;
  std::string peer_;
  Phase phase_ = Phase::reading;
  Handshake handshake_ = Handshake::done;
  std::chrono::steady_clock::time_point since_;
  Sessions* list_ = &server_.waiting;
  Sessions::iterator place_;
  std::string input_;  ///< Received, and not parsed yet.
  std::unique_ptr<RequestParser> parser_;
  std::size_t held_ = 0;  ///< This request's share of ServerState::buffered.
  std::stop_source hurry_{std::nostopstate};
  std::string output_;
  std::size_t written_ = 0;
  Next next_ = Next::request;
  bool is_head_ = false;
  bool keeps_alive_ = false;
  bool awaits_readable_ = false;
  bool awaits_writable_ = false;
};

ServerState::ServerState(HttpServerOptions chosen, HttpHandler answer)
    : options(std::move(chosen)), handler(std::move(answer)) {
  replies->io = &io;
}

ServerState::~ServerState() {
  const MutexLock lock(replies->mutex);
  replies->io = nullptr;
}

bool ServerState::make_room() {
  if (waiting.size() + answering.size() < options.connections_max) return true;
  if (waiting.empty() || !waiting.front()->has_waited(options.patience_when_full)) return false;
  waiting.front()->close();
  return true;
}

void ServerState::serve(tcp::socket socket, std::string peer, SSL_CTX* tls) {
  std::make_shared<Session>(*this, std::move(socket), std::move(peer))->start(tls);
}

void ServerState::stop() {
  if (std::exchange(is_stopping, true)) return;
  Sessions all = waiting;
  all.insert(all.end(), answering.begin(), answering.end());
  for (const std::shared_ptr<Session>& session : all)
    session->stop();
}

}  // namespace daymark::net::internal
