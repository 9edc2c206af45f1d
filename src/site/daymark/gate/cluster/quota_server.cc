#include "daymark/gate/cluster/quota_server.h"

#include <optional>
#include <thread>

#include "daymark/authority/access/door.h"
#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/cluster/request_handler.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_server.h"
#include "daymark/net/signals.h"
#include "daymark/net/unix_socket.h"

namespace daymark::cluster {

namespace {

using authority::Role;

constexpr Millis tick_interval = seconds(2);
/// Hundreds of hosts may share one credential, and their jobs start at the same time.
constexpr authority::RateLimit host_rate{5'000, 20'000};
constexpr std::size_t request_max = 64UL << 10;

/// Authenticates and serves the HTTP requests of other hosts.
class HostEndpoint {
 public:
  HostEndpoint(const std::string& directory, RequestHandler& handler, Clock& clock)
      : handler_(handler),
        grants_(authority::GrantFolder(directory)),
        door_(&grants_, host_rate, clock) {}

  net::HttpResponse answer(const net::HttpRequest& request) {
    if (request.path != "/pods" || request.method != "POST") {
      return authority::error_response(Failure(errc::authority_not_found, request.path));
    }
    const auto caller = door_.admit(
        request, Role::agent | Role::fleet_operator | Role::auditor | Role::monitor | Role::signer);
    if (!caller) return authority::error_response(caller.error());
    if (door_.wait_of(*caller).value > 0) return net::text_response(429, "too many requests");
    const bool changes = caller->role == Role::agent || caller->role == Role::fleet_operator;
    // A credential that is valid for any GPU may be shared by many hosts.
    const std::uint32_t one_host = caller->purpose ? host_chips_max : 1;
    const QuotaCaller who{caller->grant, caller->role == Role::fleet_operator,
                          caller->chip ? one_host : 0};
    const std::vector<Byte> response = handler_.answer(
        bytes_of(request.body), changes ? AccessRight::change : AccessRight::read, who);
    net::HttpResponse out;
    out.content_type = "application/cbor";
    out.body = text_of(response);
    return out;
  }

 private:
  RequestHandler& handler_;
  authority::WatchedGrants grants_;
  authority::Door door_;
};

/// The file is written first, so that we never grant a credential that nobody has.
Outcome<std::string> host_credential(const std::string& directory, Clock& clock, Random& random) {
  std::string file = directory + "/hosts.credential";
  const authority::GrantFolder grants(directory);
  DAYMARK_TRY(const authority::Grants known, grants.read());
  if (!known.empty()) return file;
  const std::string credential = authority::make_credential(random);
  DAYMARK_TRY(const Digest hash, authority::credential_hash(credential));
  DAYMARK_CHECK(write_file(file, bytes_of(credential + "\n"), FileMode::secret));
  DAYMARK_CHECK(grants.grant({{Role::agent, {}}, hash, clock.now()}));
  return file;
}

net::HttpServerOptions listening(const QuotaServerOptions& options) {
  net::HttpServerOptions out;
  out.address = options.address;
  out.port = options.port;
  out.allow_public = options.allow_public;
  out.tls = options.tls;
  out.body_max = request_max;
  return out;
}

Outcome<net::HttpServer> listen_for_hosts(const QuotaServerOptions& options,
                                          HostEndpoint& endpoint) {
  return net::HttpServer::listen(listening(options), [&endpoint](const net::HttpRequest& request) {
    return endpoint.answer(request);
  });
}

void tick(RequestHandler& handler) {
  const Outcome<void> done = handler.tick();
  if (!done) write_log(LogLevel::warning, "pods", describe(done.error()));
}

}  // namespace

Outcome<void> serve_pods(const QuotaServerOptions& options, Clock& clock,
                         const std::function<void(const QuotaServerAddresses&)>& ready) {
  const bool exposed = options.allow_public && options.tls.empty() && !options.insecure_cleartext;
  if (exposed) return refuse(errc::net_cleartext, options.address);
  crypto::SystemRandom random;
  DAYMARK_TRY(QuotaService service, QuotaService::open(options.folder, clock, random));
  RequestHandler handler(service);
  HostEndpoint endpoint(options.folder, handler, clock);
  net::FrameServerOptions local;
  local.path = options.socket;
  local.clients_max = 1024;
  local.idle_period = tick_interval;
  local.on_idle = [&handler] { tick(handler); };
  DAYMARK_TRY(net::FrameServer server,
              net::FrameServer::listen(std::move(local), [&handler](ByteView request) {
                return handler.answer(request, AccessRight::change);
              }));
  QuotaServerAddresses addresses{options.socket, {}, {}};
  std::optional<net::HttpServer> hosts;
  if (options.port != 0) {
    DAYMARK_TRY(addresses.credential, host_credential(options.folder, clock, random));
    DAYMARK_TRY(hosts, listen_for_hosts(options, endpoint));
    addresses.url = hosts->url();
  }
  const net::StopSignals signals([&] { server.stop(); });
  ready(addresses);
  std::jthread serving;
  if (hosts) serving = std::jthread([&hosts] { hosts->run(); });
  server.run();
  if (hosts) hosts->stop();
  return {};
}

}  // namespace daymark::cluster
