#include "daymark/authority/server.h"

#include <atomic>
#include <optional>
#include <thread>
#include <utility>

#include <fmt/format.h>

#include "daymark/authority/chores_internal.h"
#include "daymark/authority/health/peer_watch.h"
#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/tls_key.h"
#include "daymark/authority/routes/browser_front.h"
#include "daymark/authority/routes/routes.h"
#include "daymark/authority/service.h"
#include "daymark/authority/sync/server.h"
#include "daymark/authority/trouble_internal.h"
#include "daymark/authority/work_queue.h"
#include "daymark/base/file.h"
#include "daymark/base/mutex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_server.h"
#include "daymark/net/open_files.h"
#include "daymark/net/signals.h"
#include "daymark/tlog/errors.h"

namespace daymark::authority {

namespace {

/// The origin that the charter gives to the log of this key.
Outcome<std::string> origin_of(const order::Charter& charter, const crypto::KeyPair& key) {
  DAYMARK_TRY(const tlog::Policy policy, about(tlog::Policy::parse(charter.log_policy), "charter"));
  const crypto::PublicKey mine = crypto::ed25519_public(key.sign);
  for (const tlog::VerifierKey& log : policy.logs()) {
    if (log.key == mine) return std::string(log.name);
  }
  return refuse(errc::note_vkey, key.name, "the charter lists no log with this key");
}

/// How the server reaches its peers. Once it is to stop it asks nobody any more.
PeerAccess peer_access(const ServerOptions& options, const std::string& origin,
                       const std::atomic<bool>& stopping, PeerWatch& watch, Clock& clock) {
  const auto ask = [&options, &stopping, &watch](const net::WitnessPeer& peer,
                                                 const net::CosignatureRequest& request) {
    if (stopping) return Outcome<std::string>(refuse(errc::net_closed, peer.url));
    return watch.request_cosignature(peer.url, {options.url_of_peer(peer.url), peer.vkey}, request,
                                     options.witness_interval);
  };
  const auto fetch = [&options, origin](const net::WitnessPeer& peer) {
    return fetch_peer_head(options.url_of_peer(peer.url), origin);
  };
  return {ask, fetch, &clock, true};
}

/// Credentials don't travel in the clear unless somebody said so.
Outcome<void> check_cleartext(const ServerOptions& options) {
  const bool exposed = options.allow_public && options.tls.empty() && !options.insecure_cleartext;
  return exposed ? refuse(errc::net_cleartext, options.address) : Outcome<void>{};
}

/// These routes are called by many hosts at once, so they do not use the server's threads.
bool is_deferred(const net::HttpRequest& request) {
  return request.method == "POST" && (request.path == "/sync" || request.path == "/admissions") &&
         net::header_of(request.headers, "Origin").empty();
}

struct DeferredRequest {
  net::HttpRequest request;
  net::HttpReply reply;
  std::stop_token hurry;
};

net::HttpServerOptions listening(const ServerOptions& options) {
  net::HttpServerOptions out;
  out.address = options.address;
  out.port = options.port;
  out.allow_public = options.allow_public;
  out.tls = options.tls;
  // Mirrors fetch tiles while a publication waits for them: one thread would wait for itself.
  out.threads = server_threads;
  out.handshake_threads = std::thread::hardware_concurrency();
  out.body_max = largest_body();
  out.connections_max = net::connections_that_fit(options.connections_max);
  return out;
}

/// A service while it is served.
struct Running {
  Running(std::unique_ptr<Service> opened, const ServiceParts& parts)
      : service(std::move(opened)),
        front(parts.options.console_file, service->grants(), parts.clock,
              std::bind_front(&Authority::handle, &service->authority())),
        syncs(service->authority()),
        admissions(std::bind_front(&Running::answer_in_turn, this)) {}

  /// Requests whose client has gone are skipped, so that the queue does not outgrow the
  /// connections.
  void answer_in_turn(const std::vector<DeferredRequest>& queue) const {
    for (const auto& [request, reply, hurry] : queue) {
      reply(hurry.stop_requested()
                ? retry_later(Failure(errc::authority_busy, request.path), seconds(1))
                : front.handle(request));
    }
  }

  std::unique_ptr<Service> service;
  BrowserFront front;
  sync::Server syncs;
  WorkQueue<DeferredRequest> admissions;
  std::optional<Chores> chores;
};

/// Serves from the store that holds the fleet, and lets go of it for a move. `handle` and `defer`
/// are safe from several threads beside all else.
class ServiceKeeper {
 public:
  ServiceKeeper(ServiceParts parts, PeerWatch& watch, const std::atomic<bool>& stopping)
      : parts_(std::move(parts)), watch_(watch), stopping_(stopping) {}

  Outcome<void> open() {
    DAYMARK_TRY(opened_, open_service(parts_));
    const Result<order::Charter> charter = opened_->authority().orders().charter();
    if (charter) DAYMARK_CHECK(check_fairness(*charter, false));
    DAYMARK_TRY(const auto grants, opened_->grants().current());
    if (grants->empty()) {
      write_log(LogLevel::warning, "authority", sentence(errc::authority_unprovisioned));
    }
    return {};
  }

  /// Serves what was opened.
  Outcome<void> begin(const std::string& url) {
    auto running = std::make_shared<Running>(std::move(opened_), parts_);
    DAYMARK_CHECK(running->service->begin(url));
    running->chores.emplace(ChoreParts{running->service->authority(), parts_.options, watch_,
                                       stopping_, parts_.log.name});
    replace(std::move(running));
    return {};
  }

  /// Errors: errc::authority_moved where the fleet has gone to a store that is not named here.
  Outcome<void> follow_move(const std::string& url) {
    if (const std::shared_ptr<Running> running = current()) {
      if (running->service->must_leave()) replace(nullptr);
      return {};
    }
    Outcome<void> resumed = open();
    if (resumed) resumed = begin(url);
    opened_.reset();
    const bool knows_one = parts_.options.folder.empty() || parts_.options.store.empty();
    if (!resumed && knows_one && resumed.error().error.code == errc::authority_moved)
      return resumed;
    trouble_.note(resumed);
    if (resumed) write_log(LogLevel::info, "authority", "serving requests again");
    return {};
  }

  std::string catch_up_with_clock(const std::stop_token& stop) {
    const std::shared_ptr<Running> running = current();
    return running ? running->chores->run_now(stop) : "";
  }

  net::HttpResponse handle(const net::HttpRequest& request) {
    if (request.method == "GET" && request.path == tls_key_path)
      return answer_tls_key(request, parts_.options.tls.certificate_file, parts_.log.key);
    if (const std::shared_ptr<Running> running = current()) return running->front.handle(request);
    return retry_later(Failure(errc::authority_moving, request.path), seconds(1));
  }

  void defer(net::HttpRequest request, net::HttpReply reply, std::stop_token hurry) {
    const MutexLock lock(mutex_);
    if (!running_) {
      reply(retry_later(Failure(errc::authority_moving, request.path), seconds(1)));
    } else if (request.path == "/sync") {
      running_->syncs.start(std::move(request), std::move(reply), std::move(hurry));
    } else {
      running_->admissions.push({std::move(request), std::move(reply), std::move(hurry)});
    }
  }

 private:
  std::shared_ptr<Running> current() DAYMARK_EXCLUDES(mutex_) {
    const MutexLock lock(mutex_);
    return running_;
  }

  /// The store of the one before is free when the last request that it serves has ended.
  void replace(std::shared_ptr<Running> running) DAYMARK_EXCLUDES(mutex_) {
    const MutexLock lock(mutex_);
    running_.swap(running);
  }

  ServiceParts parts_;
  PeerWatch& watch_;
  const std::atomic<bool>& stopping_;
  TroubleLog trouble_;
  std::unique_ptr<Service> opened_;
  Mutex mutex_;
  std::shared_ptr<Running> running_ DAYMARK_GUARDED_BY(mutex_);
};

/// Until the server is stopped, or the fleet has left.
Outcome<void> serve(net::HttpServer& server, ServiceKeeper& keeper) {
  constexpr Millis look_period{200};
  Outcome<void> out;
  {
    const RetryLoop looks({look_period, look_period}, [&, url = server.url()] {
      if (out) out = keeper.follow_move(url);
      if (!out) server.stop();
      return false;
    });
    server.run();
  }
  return out;
}

}  // namespace

Outcome<void> run_authority(const ServerOptions& options, Clock& clock) {
  DAYMARK_CHECK(check_cleartext(options));
  DAYMARK_TRY(const std::vector<Byte> charter_bytes, read_file(options.charter_file, 65'536));
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(charter_bytes), options.charter_file));
  DAYMARK_TRY(const crypto::KeyPair key, crypto::read_key_pair(options.log_key_file));
  DAYMARK_TRY(const std::string origin, origin_of(charter, key));
  std::atomic<bool> stopping{false};
  PeerWatch watch;
  crypto::SystemRandom random;
  ServiceKeeper keeper({options,
                        clock,
                        random,
                        watch,
                        charter_bytes,
                        {origin, key.sign},
                        peer_access(options, origin, stopping, watch, clock)},
                       watch, stopping);
  DAYMARK_CHECK(keeper.open());
  net::HttpServerOptions http = listening(options);
  http.deferred = {is_deferred, std::bind_front(&ServiceKeeper::defer, &keeper)};
  DAYMARK_TRY(net::HttpServer server,
              net::HttpServer::listen(http, std::bind_front(&ServiceKeeper::handle, &keeper)));
  // Before any other thread: they inherit who takes the signals.
  const net::StopSignals signals([&] {
    stopping = true;
    server.stop();
  });
  DAYMARK_CHECK(keeper.begin(server.url()));
  const net::ClockFollower follower(options.clock_file, "authority",
                                    std::bind_front(&ServiceKeeper::catch_up_with_clock, &keeper));
  fmt::print("authority: {} serves log {} with charter {}\n", server.url(), origin, charter.name);
  std::fflush(stdout);
  write_log(LogLevel::info, "authority",
            fmt::format("accepting up to {} connections; {} sets this limit", http.connections_max,
                        http.connections_max < options.connections_max
                            ? "`ulimit -Hn`"
                            : "--max-connections or DAYMARK_MAX_CONNECTIONS"));
  return serve(server, keeper);
}

}  // namespace daymark::authority
