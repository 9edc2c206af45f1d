// daymark service key-release: answers the requests of hosts over HTTP, as `gate seal release`
// answers request files.
#include "common/commands.h"
#include "common/options.h"
#include "gate/seal/shared.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/unseal/key_server.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_server.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/sealed_file.h"

namespace daymark::cli {

namespace {

struct ServeReleaseOptions {
  std::string key;
  std::string policy;
  net::HttpServerOptions http;
  bool insecure_cleartext = false;
};

void log_decision(const Session& session, const sealing::ReleaseAnswer& answer,
                  const std::string& peer) {
  const std::string what = answer.grant
                               ? "released until " + to_rfc3339(answer.release.released->ends)
                               : "refused: " + describe(answer.grant.error(), session.language());
  session.log(fmt::format("entry {}, {}: {}", answer.release.number, peer, what));
}

Outcome<Exit> serve_releases(ServeReleaseOptions options, const Session& session) {
  if (!options.policy.empty()) {
    DAYMARK_TRY(options.policy, read_text(options.policy, sealing::policy_size_max));
    DAYMARK_CHECK(sealing::parse_policy(options.policy));
  }
  DAYMARK_TRY(auto service, sealing::ReleaseService::open(options.key, builtin_zones()));
  net::HttpServerOptions& http = options.http;
  const bool exposed = http.allow_public && http.tls.empty() && !options.insecure_cleartext;
  if (exposed) return refuse(errc::net_cleartext, http.address);
  const std::unique_ptr<Clock> clock = session.clock();
  crypto::SystemRandom random;
  const std::string directory = sealing::with_extension(options.key, ".hosts");
  DAYMARK_TRY(const std::string credential,
              unseal::ensure_host_credential(directory, clock->now(), random));
  unseal::KeyServer releases(
      std::move(service),
      {options.policy, directory, std::bind_front(log_decision, std::cref(session))}, *clock,
      random);
  http.body_max = sealing::request_size_max;
  DAYMARK_TRY(net::HttpServer server,
              net::HttpServer::listen(
                  http, [&](const net::HttpRequest& request) { return releases.handle(request); }));
  const net::StopSignals signals([&] { server.stop(); });
  session.print({{"url", server.url()}, {"credential", credential}},
                fmt::format("Serving key requests at {}. Hosts authenticate with the credential {}",
                            server.url(), credential));
  server.run();
  return Exit::success;
}

}  // namespace

void define_service_key_release(CLI::App& command, Session& session) {
  auto options = std::make_shared<ServeReleaseOptions>();
  net::HttpServerOptions& http = options->http;
  add_required(command, "--data-key", options->key, "Key file written by `daymark gate seal`");
  command.add_option("--policy", options->policy,
                     "Policy file to use instead of the one that the data was sealed with");
  add_listen_options(command, http.address, http.port)->default_str("")->required();
  add_allow_public_option(command, http.allow_public);
  add_tls_server_options(command, http.tls.certificate_file, http.tls.key_file,
                         options->insecure_cleartext);
  command.footer(
      "Example: daymark service key-release --data-key data.key --listen 192.0.2.1:7443 "
      "--allow-public\n"
      "  --tls-cert tls.pem --tls-key tls.key\n"
      "Then, on the host: daymark gate unseal data.sealed --owner https://192.0.2.1:7443 "
      "--owner-credential hosts.credential --out data");
  session.on_run(command, [options, &session] { return serve_releases(*options, session); });
}

}  // namespace daymark::cli
