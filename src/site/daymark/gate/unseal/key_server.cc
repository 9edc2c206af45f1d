#include "daymark/gate/unseal/key_server.h"

#include <utility>

#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"

namespace daymark::unseal {

namespace {

/// A host asks at most once per job.
constexpr authority::RateLimit release_rate{1, 60};

/// key_client.cc parses this body.
net::HttpResponse refusal_response(const Failure& why) {
  using Json = nlohmann::ordered_json;
  const Errc code = why.error.code;
  const Json error{{"code", std::to_underlying(code)},
                   {"name", entry_of(code).name},
                   {"text", sentence(code, Language::english)}};
  const Json body{{"error", error}, {"clause", why.subject}, {"detail", why.detail}};
  constexpr unsigned forbidden = 403;
  return net::json_response(forbidden, print_json(body));
}

}  // namespace

KeyServer::KeyServer(sealing::ReleaseService service, KeyServerOptions options, Clock& clock,
                     Random& random)
    : service_(std::move(service)),
      options_(std::move(options)),
      clock_(clock),
      random_(random),
      grants_(authority::GrantFolder(options_.credentials)),
      access_(&grants_, release_rate, clock) {}

net::HttpResponse KeyServer::handle(const net::HttpRequest& request) {
  if (request.path != "/release" || request.method != "POST") {
    return authority::error_response(Failure(errc::authority_not_found, request.path));
  }
  const auto caller = access_.admit(request, authority::Role::agent);
  if (!caller) return authority::error_response(caller.error());
  if (access_.wait_of(*caller).value > 0) return net::text_response(429, "too many requests");
  const auto answer =
      service_.answer({bytes_of(request.body), options_.policy, {}, clock_.now()}, random_);
  if (!answer) return authority::error_response(answer.error());
  options_.on_decision(*answer, request.peer);
  if (!answer->grant) return refusal_response(answer->grant.error());
  net::HttpResponse out;
  out.content_type = "application/cbor";
  out.body = text_of(*answer->grant);
  return out;
}

Outcome<std::string> ensure_host_credential(const std::string& directory, UnixMillis now,
                                            Random& random) {
  std::string file = directory + "/hosts.credential";
  const authority::GrantFolder grants(directory);
  DAYMARK_TRY(const authority::Grants known, grants.read());
  if (!known.empty()) return file;
  const std::string credential = authority::make_credential(random);
  DAYMARK_TRY(const Digest hash, authority::credential_hash(credential));
  DAYMARK_CHECK(make_folder(directory));
  // The file is written first, so that no credential is granted that nobody has.
  DAYMARK_CHECK(write_file(file, bytes_of(credential + "\n"), FileMode::secret));
  DAYMARK_CHECK(grants.grant({{authority::Role::agent, {}}, hash, now}));
  return file;
}

}  // namespace daymark::unseal
