// The API server of a cluster, as a process with a service account reaches it.
#pragma once

#include <functional>
#include <stop_token>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/net/http.h"

namespace daymark::kubernetes {

struct ApiAccess {
  std::string url;         ///< "https://10.96.0.1:443"
  std::string token_file;  ///< read anew for each request: the kubelet renews it
  std::string ca_file;
  Millis patience = seconds(30);  ///< for an answer
};

/// Where every pod finds its account.
inline constexpr const char* service_account_folder =
    "/var/run/secrets/kubernetes.io/serviceaccount";

/// What a controller does there. Each gives the answer whatever its status is. Errors: those of
/// http_get and of read_text.
struct ApiClient {
  using Answer = Outcome<net::HttpResponse>;

  std::function<Answer(const std::string& path)> get;
  /// Server-side apply: the fields in `object` become ours, others stay.
  std::function<Answer(const std::string& path, const std::string& object)> apply;
  /// Each piece of the answer as it comes, until `take` says no or the server has said all.
  std::function<Answer(const std::string& path, const std::function<bool(std::string_view)>& take)>
      watch;
};

/// `stop` ends a watch.
[[nodiscard]] ApiClient cluster_calls(ApiAccess access, std::stop_token stop);

}  // namespace daymark::kubernetes
