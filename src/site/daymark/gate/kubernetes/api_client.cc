#include "daymark/gate/kubernetes/api_client.h"

#include <algorithm>
#include <utility>

#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/net/http/http_client.h"

namespace daymark::kubernetes {

namespace {

/// List pages can be large, because they contain whole pod templates.
net::HttpLimits limits_of(const ApiAccess& access) {
  return {.connect_timeout = std::min(access.patience, seconds(5)),
          .answer_timeout = access.patience,
          .answer_max = std::size_t{64} << 20U};
}

/// The controller asks the server to end each watch after a minute (kueue_controller.cc).
constexpr net::HttpLimits watch_limits{.answer_timeout = seconds(90)};

Outcome<net::HttpAccess> account_of(const ApiAccess& access) {
  constexpr std::size_t token_size_max = 65'536;
  net::HttpAccess out;
  out.trust.ca_file = access.ca_file;
  if (access.token_file.empty()) return out;
  DAYMARK_TRY(const std::string token, read_text(access.token_file, token_size_max));
  out.bearer = trim_right(token, " \r\n\t");
  return out;
}

}  // namespace

Outcome<std::string> object_in(ApiClient::Answer answer, const std::string& path) {
  if (!answer) return std::unexpected(answer.error());
  if (answer->status == 404) return refuse(errc::admission_missing, path);
  if (answer->status == 403)
    return refuse(errc::admission_api, path, "the service account may not read it");
  return net::body_of(*std::move(answer), path);
}

ApiClient cluster_calls(ApiAccess access, std::stop_token stop) {
  ApiClient out;
  out.get = [access](const std::string& path) -> ApiClient::Answer {
    DAYMARK_TRY(const net::HttpAccess account, account_of(access));
    return net::http_get(access.url + path, account, limits_of(access));
  };
  out.apply = [access](const std::string& path, const std::string& object) -> ApiClient::Answer {
    DAYMARK_TRY(const net::HttpAccess account, account_of(access));
    // JSON is valid YAML.
    const net::HttpContent content{object, "application/apply-patch+yaml"};
    return net::http_send("PATCH", access.url + path, content, account, limits_of(access));
  };
  out.watch = [access = std::move(access), stop = std::move(stop)](
                  const std::string& path,
                  const std::function<bool(std::string_view)>& take) -> ApiClient::Answer {
    DAYMARK_TRY(const net::HttpAccess account, account_of(access));
    return net::http_listen(access.url + path, account, watch_limits, {take, stop});
  };
  return out;
}

}  // namespace daymark::kubernetes
