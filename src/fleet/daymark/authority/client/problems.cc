#include "daymark/authority/client/problems.h"

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"

namespace daymark::authority {

Outcome<ProblemReport> fetch_problems(const AuthorityClient& client) {
  DAYMARK_TRY(net::HttpResponse response, client.exchange("GET", "/problems", {}, {}));
  const UnixMillis certificate_end = response.certificate_end;
  ProblemReport out;
  out.supported = response.status != 404;
  if (out.supported) {
    DAYMARK_TRY(const std::string body,
                checked_body(std::move(response), client.url() + "/problems"));
    DAYMARK_TRY(out, parse_problems(body));
  }
  note_certificate(out, certificate_end);
  return out;
}

Outcome<void> report_refusal(const AuthorityClient& client, const Digest& root,
                             std::string_view party, std::string_view reason) {
  const nlohmann::json body{{"root", to_hex(root)},
                            {"party", party},
                            {"reason", sanitise(utf8_prefix(reason, refusal_reason_max))}};
  DAYMARK_CHECK(
      client.post("/batches/draft/refusal", bytes_of(print_json(body)), "application/json"));
  return {};
}

}  // namespace daymark::authority
