// A client for the Kubernetes API server that authenticates with a service account.
#pragma once

#include <functional>
#include <stop_token>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/net/http/http.h"

namespace daymark::kubernetes {

struct ApiAccess {
  std::string url;         ///< "https://10.96.0.1:443"
  std::string token_file;  ///< Read for each request, because the kubelet renews the token.
  std::string ca_file;
  Millis patience = seconds(30);  ///< The response timeout.
};

/// The directory in which Kubernetes mounts a pod's service account.
inline constexpr const char* service_account_folder =
    "/var/run/secrets/kubernetes.io/serviceaccount";

/// The API calls that a controller needs. Each returns the response, whatever its HTTP status.
/// Errors: those of http_get and read_text.
struct ApiClient {
  using Answer = Outcome<net::HttpResponse>;

  std::function<Answer(const std::string& path)> get;
  /// Server-side apply. We take ownership of the fields in `object`, and other fields are
  /// unchanged.
  std::function<Answer(const std::string& path, const std::string& object)> apply;
  /// Passes each chunk of the response to `take`, until that returns false or the response ends.
  std::function<Answer(const std::string& path, const std::function<bool(std::string_view)>& take)>
      watch;
};

/// The body of a response to `get`. Errors: errc::admission_missing, errc::admission_api if we may
/// not read the object, and those of the request and of body_of, which may be temporary.
[[nodiscard]] Outcome<std::string> object_in(ApiClient::Answer answer, const std::string& path);

/// Requesting `stop` ends a running watch.
[[nodiscard]] ApiClient cluster_calls(ApiAccess access, std::stop_token stop);

}  // namespace daymark::kubernetes
