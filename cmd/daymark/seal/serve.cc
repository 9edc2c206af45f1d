// daymark seal serve: answers requests of hosts over HTTP, as `seal release` answers files.
#include "seal/desk.h"
#include "seal/files.h"
#include "seal/subcommands.h"
#include <fmt/format.h>

#include "daymark/authority/door.h"
#include "daymark/authority/error_status.h"
#include "daymark/authority/grant_folder.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/net/errors.h"
#include "daymark/net/http_server.h"
#include "daymark/net/signals.h"

namespace daymark::cli {

namespace {

/// A host asks once for each job at most.
constexpr authority::RateLimit release_rate{1, 60};

struct ServeReleaseOptions {
  std::string key;
  std::string policy;
  net::HttpServerOptions http;
  bool insecure_cleartext = false;
};

/// Says why in a form that the host's program reads (unseal_owner.cc).
net::HttpResponse refusal_response(const Failure& why) {
  const nlohmann::ordered_json body{{"error", error_json(why.error.code, Language::english)},
                                    {"clause", why.subject},
                                    {"detail", why.detail}};
  constexpr unsigned forbidden = 403;
  return net::json_response(
      forbidden, body.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace));
}

/// The key is locked for each request, so that `seal release` can answer in between.
class ReleaseServer {
 public:
  ReleaseServer(const ServeReleaseOptions& options, const std::string& folder, Clock& clock,
                const Session& session)
      : options_(options),
        clock_(clock),
        session_(session),
        grants_(authority::GrantFolder(folder)),
        door_(&grants_, release_rate, clock) {}

  net::HttpResponse answer(const net::HttpRequest& request) {
    if (request.path != "/release" || request.method != "POST") {
      return authority::error_response(Failure(errc::authority_not_found, request.path));
    }
    const auto caller = door_.admit(request, authority::Role::agent);
    if (!caller) return authority::error_response(caller.error());
    if (door_.wait_of(*caller).value > 0) return net::text_response(429, "too many requests");
    const auto done = decide(bytes_of(request.body));
    if (!done) return authority::error_response(done.error());
    note(*done, request.peer);
    if (!done->grant) return refusal_response(done->grant.error());
    net::HttpResponse out;
    out.content_type = "application/cbor";
    out.body = text_of(*done->grant);
    return out;
  }

 private:
  Outcome<sealing::ReleaseAnswer> decide(ByteView request) {
    if (!desk_) {
      DAYMARK_TRY(desk_, OwnerDesk::open(options_.key));
    }
    return desk_->answer({request, options_.policy, {}, clock_.now()});
  }

  void note(const sealing::ReleaseAnswer& answer, const std::string& peer) const {
    const std::string what =
        answer.grant ? "released until " + to_rfc3339(answer.release.released->ends)
                     : "refused: " + describe(answer.grant.error(), session_.language());
    session_.log(fmt::format("entry {}, {}: {}", answer.release.number, peer, what));
  }

  const ServeReleaseOptions& options_;
  Clock& clock_;
  const Session& session_;
  authority::WatchedGrants grants_;
  authority::Door door_;
  std::optional<OwnerDesk> desk_;
};

/// What hosts show, made with the first start. The file first: a credential that nobody holds must
/// not be granted.
Outcome<std::string> credential_for_hosts(const std::string& folder, Clock& clock) {
  std::string file = folder + "/hosts.credential";
  const authority::GrantFolder grants(folder);
  DAYMARK_TRY(const authority::Grants known, grants.read());
  if (!known.empty()) return file;
  crypto::SystemRandom random;
  const std::string credential = authority::make_credential(random);
  DAYMARK_TRY(const Digest hash, authority::credential_hash(credential));
  DAYMARK_CHECK(make_folder(folder));
  DAYMARK_CHECK(write_file(file, bytes_of(credential + "\n"), FileMode::secret));
  DAYMARK_CHECK(grants.grant({{authority::Role::agent, {}}, hash, clock.now()}));
  return file;
}

Outcome<Exit> serve_releases(ServeReleaseOptions options, const Session& session) {
  if (!options.policy.empty()) {
    DAYMARK_TRY(options.policy, read_text(options.policy, sealing::policy_size_max));
    DAYMARK_CHECK(sealing::parse_policy(options.policy));
  }
  DAYMARK_CHECK(OwnerDesk::open(options.key));
  net::HttpServerOptions& http = options.http;
  const bool exposed = http.allow_public && http.tls.empty() && !options.insecure_cleartext;
  if (exposed) return refuse(errc::net_cleartext, http.address);
  const std::unique_ptr<Clock> clock = session.clock();
  const std::string folder = with_ending(options.key, ".hosts");
  DAYMARK_TRY(const std::string credential, credential_for_hosts(folder, *clock));
  ReleaseServer releases(options, folder, *clock, session);
  http.body_max = sealing::request_size_max;
  DAYMARK_TRY(net::HttpServer server,
              net::HttpServer::listen(
                  http, [&](const net::HttpRequest& request) { return releases.answer(request); }));
  const net::StopSignals signals([&] { server.stop(); });
  session.print({{"url", server.url()}, {"credential", credential}},
                fmt::format("Serving key requests at {}. Hosts authenticate with the credential {}",
                            server.url(), credential));
  server.run();
  return Exit::success;
}

}  // namespace

void add_seal_serve(CLI::App& family, Session& session) {
  auto options = std::make_shared<ServeReleaseOptions>();
  net::HttpServerOptions& http = options->http;
  CLI::App* command = family.add_subcommand(
      "serve", "Answer key requests over HTTP, with the same checks as `daymark seal release`");
  command->add_option("--key", options->key, "Key file written by `daymark seal`")->required();
  command->add_option("--policy", options->policy,
                      "Policy file to use instead of the one that the data was sealed with");
  command->add_option("--port", http.port, "Port")->required();
  command->add_option("--address", http.address, "Address")->capture_default_str();
  CLI::Option* certificate =
      command->add_option("--tls-cert", http.tls.certificate_file,
                          "TLS certificate chain (PEM); hosts then connect with https");
  CLI::Option* key =
      command->add_option("--tls-key", http.tls.key_file, "TLS private key (PEM, mode 0600)");
  certificate->needs(key);
  key->needs(certificate);
  command->add_flag("--allow-public", http.allow_public,
                    "Allow listening on addresses other than loopback");
  command->add_flag("--insecure-cleartext", options->insecure_cleartext,
                    "Allow a non-loopback address without TLS; anyone on the network path can then "
                    "read credentials");
  command->footer(
      "Example: daymark seal serve --key data.key --port 7443 --address 192.0.2.1 --allow-public\n"
      "  --tls-cert tls.pem --tls-key tls.key\n"
      "Then, on the host: daymark unseal data.sealed --owner https://192.0.2.1:7443 "
      "--owner-credential hosts.credential --out data");
  session.on_run(*command, [options, &session] { return serve_releases(*options, session); });
}

}  // namespace daymark::cli
