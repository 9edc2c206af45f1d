
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/cbor/encode.h"

namespace daymark::authority::findings {

Outcome<net::HttpResponse> post_finding(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const StoredFinding finding,
              authority.findings().submit(bytes_of(call.request->body)));
  const nlohmann::ordered_json out{{"hash", to_hex(finding.hash)},
                                   {"index", finding.index.value},
                                   {"logged_at", to_rfc3339(finding.logged_at)}};
  return json_response(out);
}

Outcome<net::HttpResponse> get_finding(Authority& authority, const RouteCall& call) {
  const std::string name(call.arguments[0]);
  DAYMARK_TRY(const Digest hash, about(from_hex_fixed<32>(name), name));
  DAYMARK_TRY(const auto finding, authority.records().finding(hash));
  if (!finding) return refuse(errc::authority_not_found, name);
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    writer.put_bytes(finding->file);
    writer.put_text(finding->proof);
  }));
}

}  // namespace daymark::authority::findings
