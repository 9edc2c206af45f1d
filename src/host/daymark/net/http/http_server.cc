#include "daymark/net/http/http_server.h"

#include <chrono>
#include <climits>
#include <optional>
#include <utility>

#include <boost/asio/post.hpp>
#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/error_table.h"
#include "daymark/base/log.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_session_internal.h"
#include "daymark/net/tls_internal.h"

namespace daymark::net {

namespace asio = boost::asio;
using boost::asio::ip::tcp;
using ErrorCode = boost::system::error_code;

namespace {

std::string endpoint_text(const tcp::endpoint& endpoint) {
  const bool ipv6 = endpoint.address().is_v6();
  return fmt::format("{}{}{}:{}", ipv6 ? "[" : "", endpoint.address().to_string(), ipv6 ? "]" : "",
                     endpoint.port());
}

/// Changes if the file is modified, or if a symbolic link now points to another file.
std::string version_of(const std::string& path) {
  struct stat file{};
  if (::stat(path.c_str(), &file) != 0) return "none";
  return fmt::format("{}:{}:{}.{}", file.st_ino, file.st_size, file.st_mtim.tv_sec,
                     file.st_mtim.tv_nsec);
}

std::string version_of(const TlsIdentity& identity) {
  return version_of(identity.certificate_file) + " " + version_of(identity.key_file);
}

}  // namespace

/// Reloads the server's certificate and key when their files change. Open connections keep the
/// identity that they began with. Not thread-safe.
class RenewedContext {  // NOLINT(misc-use-internal-linkage): a class of the header contains it
 public:
  /// Errors: those of server_context.
  static Outcome<RenewedContext> open(const TlsIdentity& identity) {
    // The version is taken first, so that a change during the read causes another read.
    std::string version = version_of(identity);
    DAYMARK_TRY(asio::ssl::context context, internal::server_context(identity));
    return RenewedContext(identity, std::move(context), std::move(version));
  }

  /// Returns the context for the next connection, and checks the files at most once a second.
  asio::ssl::context& current() {
    const auto now = std::chrono::steady_clock::now();
    if (now - checked_at_ >= std::chrono::seconds(1)) {
      checked_at_ = now;
      renew();
    }
    return context_;
  }

 private:
  RenewedContext(TlsIdentity identity, asio::ssl::context context, std::string version)
      : identity_(std::move(identity)),
        context_(std::move(context)),
        version_(std::move(version)) {}

  /// Invalid files, such as a new certificate whose key has not arrived yet, are logged once and
  /// not used.
  void renew() {
    std::string version = version_of(identity_);
    if (version == version_) return;
    Outcome<asio::ssl::context> renewed = internal::server_context(identity_);
    const std::string problem = renewed ? "" : describe(renewed.error());
    if (renewed) {
      context_ = *std::move(renewed);
      version_ = std::move(version);
      write_log(LogLevel::info, "tls", identity_.certificate_file + " was renewed and is in use");
    }
    if (std::exchange(logged_problem_, problem) != problem && !problem.empty())
      write_log(LogLevel::warning, "tls", "the renewed certificate is not in use yet: " + problem);
  }

  TlsIdentity identity_;
  asio::ssl::context context_;
  std::string version_;
  std::string logged_problem_;
  std::chrono::steady_clock::time_point checked_at_ = std::chrono::steady_clock::now();
};

struct HttpServer::Core {
  Core(const HttpServerOptions& options, HttpHandler handler)
      : shared(options, std::move(handler)), acceptor(shared.io), retry(shared.io) {}

  void accept();
  void after_accept(ErrorCode error, tcp::socket socket);
  void report_refusal();
  void begin_stop();

  internal::ServerState shared;
  std::optional<RenewedContext> tls;
  tcp::acceptor acceptor;
  asio::steady_timer retry;
  tcp::endpoint bound;  // kept: a closed acceptor no longer knows
  std::chrono::steady_clock::time_point next_report;
};

void HttpServer::Core::accept() {
  if (shared.is_stopping) return;
  acceptor.async_accept(
      [this](ErrorCode error, tcp::socket socket) { after_accept(error, std::move(socket)); });
}

void HttpServer::Core::after_accept(ErrorCode error, tcp::socket socket) {
  if (shared.is_stopping) return;
  if (error) {
    // Out of descriptors, most likely: trying again at once would spin.
    retry.expires_after(std::chrono::milliseconds(50));
    return retry.async_wait([this](ErrorCode cancelled) {
      if (!cancelled) accept();
    });
  }
  if (shared.make_room()) {
    std::string peer = endpoint_text(socket.remote_endpoint(error));
    shared.serve(std::move(socket), std::move(peer),
                 tls ? tls->current().native_handle() : nullptr);
  } else {
    report_refusal();
  }
  accept();
}

void HttpServer::Core::report_refusal() {
  const auto now = std::chrono::steady_clock::now();
  if (now < next_report) return;
  next_report = now + std::chrono::minutes(1);
  write_log(LogLevel::warning, "http",
            fmt::format("{} is refusing connections, because it has reached its limit of {}",
                        endpoint_text(bound), shared.options.connections_max));
}

void HttpServer::Core::begin_stop() {
  ErrorCode ignored;
  ignored = acceptor.close(ignored);
  retry.cancel();
  shared.stop();
}

HttpServer::HttpServer(std::unique_ptr<Core> core) : core_(std::move(core)) {}

HttpServer::HttpServer(HttpServer&&) noexcept = default;
HttpServer& HttpServer::operator=(HttpServer&&) noexcept = default;
HttpServer::~HttpServer() = default;

Outcome<HttpServer> HttpServer::listen(const HttpServerOptions& options, HttpHandler handler) {
  const std::string subject = fmt::format("{}:{}", options.address, options.port);
  ErrorCode error;
  const asio::ip::address address = asio::ip::make_address(options.address, error);
  if (error) return refuse(errc::net_address_malformed, subject);
  if (!address.is_loopback() && !options.allow_public) {
    return refuse(errc::net_address_public, subject);
  }
  auto core = std::make_unique<Core>(options, std::move(handler));
  if (!options.tls.empty()) {
    DAYMARK_TRY(core->tls, RenewedContext::open(options.tls));
  }
  const tcp::endpoint endpoint(address, options.port);
  error = core->acceptor.open(endpoint.protocol(), error);
  if (!error) error = core->acceptor.set_option(asio::socket_base::reuse_address(true), error);
  if (!error) error = core->acceptor.bind(endpoint, error);
  if (!error) error = core->acceptor.listen(INT_MAX, error);  // capped at net.core.somaxconn
  if (!error) core->bound = core->acceptor.local_endpoint(error);
  if (error == asio::error::address_in_use) return refuse(errc::net_address_in_use, subject);
  if (error) return refuse(errc::net_not_listening, subject, error.message());
  return HttpServer(std::move(core));
}

std::uint16_t HttpServer::port() const {
  return core_->bound.port();
}

std::string HttpServer::url() const {
  return (core_->tls ? "https://" : "http://") + endpoint_text(core_->bound);
}

void HttpServer::run() {
  internal::ServerState& shared = core_->shared;
  if (shared.options.threads > 1) shared.pool.emplace(shared.options.threads);
  if (core_->tls && shared.options.handshake_threads > 0)
    shared.handshakes.emplace(shared.options.handshake_threads);
  asio::post(shared.io, [this] { core_->accept(); });
  shared.io.run();
  shared.pool.reset();
  shared.handshakes.reset();
}

void HttpServer::stop() {
  asio::post(core_->shared.io, [core = core_.get()] { core->begin_stop(); });
}

}  // namespace daymark::net
