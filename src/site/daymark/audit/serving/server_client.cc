#include "daymark/audit/serving/server_client.h"

#include "daymark/audit/serving/errors.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/net/url.h"

namespace daymark::serving {

namespace {

constexpr std::size_t location_size_max = 200;

/// Users often paste the URL that they give to model clients, which ends with the API version.
std::string base_url(std::string url) {
  if (!url.contains("://")) url.insert(0, "http://");
  for (const std::string_view ending : {"/", "/v1", "/v2", "/"}) {
    if (url.ends_with(ending)) url.resize(url.size() - ending.size());
  }
  return url;
}

}  // namespace

ServerClient make_client(const std::string& url, const net::TlsTrust& trust) {
  net::HttpLimits limits;
  limits.answer_timeout = seconds(10);
  net::HttpAccess access;
  access.trust = trust;
  ServerClient out;
  out.url = base_url(url);
  out.get = [=, base = out.url](const std::string& path) {
    return net::http_get(net::join_url(base, path), access, limits);
  };
  out.post = [=, base = out.url](const std::string& path) {
    return net::http_post(net::join_url(base, path), {"{}", "application/json"}, access, limits);
  };
  return out;
}

Outcome<nlohmann::json> json_in(Outcome<net::HttpResponse> answer, const std::string& path) {
  if (!answer) return std::unexpected(std::move(answer).error());
  if (answer->status >= 300 && answer->status < 400) {
    const std::string_view to = net::header_of(answer->headers, "Location");
    return refuse(errc::serving_redirect, path, sanitise(utf8_prefix(to, location_size_max)));
  }
  DAYMARK_TRY(const std::string body, net::body_of(*std::move(answer), path));
  auto out = parse_json(body);
  if (!out) return refuse(errc::serving_answer, path, "the response is not JSON");
  return *std::move(out);
}

}  // namespace daymark::serving
