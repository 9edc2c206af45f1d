#include "daymark/authority/postgres/forward.h"

#include <fmt/format.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/error_table.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/url.h"

namespace daymark::authority::postgres {

namespace {

/// A leader that has stopped must not delay a request for longer than a failover takes. Drafting a
/// million leaves needs more time.
net::HttpLimits limits_for(const net::HttpRequest& request) {
  const Millis patience = request.path == "/batches" ? minutes(10) : seconds(15);
  return {.connect_timeout = seconds(1), .answer_timeout = patience};
}

/// Authentication has already checked that the scheme is "Bearer".
std::string credential_in(const net::HttpRequest& request) {
  const std::string_view header = net::header_of(request.headers, "Authorization");
  return std::string(header.substr(header.find(' ') + 1));
}

bool leads_no_more(const net::HttpResponse& answer) {
  const std::string_view name = entry_of(errc::authority_not_leader).name;
  return answer.status == 503 && answer.body.contains(fmt::format(R"("name":"{}")", name));
}

}  // namespace

bool is_forwarded(const net::HttpRequest& request) {
  return net::query_value(request.query, "forwarded").has_value();
}

Outcome<net::HttpResponse> ask_leader(const ReplicaAddress& leader, const net::HttpRequest& request,
                                      bool insecure_cleartext) {
  // None of the leader's routes reads the query.
  const std::string url = net::join_url(leader.url, request.path) + "?forwarded=1";
  const net::HttpAccess access{
      credential_in(request), {.ca_file = {}, .pin = leader.pin}, insecure_cleartext};
  Outcome<net::HttpResponse> answer =
      request.method == "GET" ? net::http_get(url, access, limits_for(request))
                              : net::http_post(url, {request.body}, access, limits_for(request));
  if (!answer) {
    return refuse(errc::authority_not_leader, leader.url,
                  std::string(sentence(answer.error().error.code)));
  }
  if (leads_no_more(*answer)) return refuse(errc::authority_not_leader, leader.url);
  const std::string wait(net::header_of(answer->headers, "Retry-After"));
  answer->headers.clear();
  if (!wait.empty()) answer->headers.push_back({"Retry-After", wait});
  return answer;
}

}  // namespace daymark::authority::postgres
