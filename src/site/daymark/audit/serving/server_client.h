// A read-only HTTP client for a model server. It does not follow redirects.
#pragma once

#include <functional>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "daymark/base/failure.h"
#include "daymark/net/http/http_client.h"

namespace daymark::serving {

/// Sends requests to one server. Tests replace the two functions.
struct ServerClient {
  std::string url;  ///< The base URL.
  std::function<Outcome<net::HttpResponse>(const std::string& path)> get;
  /// Sends the JSON body "{}". Triton's repository index is a read-only endpoint that needs POST.
  std::function<Outcome<net::HttpResponse>(const std::string& path)> post;
};

/// Accepts URLs such as "localhost:8000" and "http://host:8000/v1/". Each response is limited to 10
/// seconds and 8 MiB.
[[nodiscard]] ServerClient make_client(const std::string& url, const net::TlsTrust& trust);

/// Parses a response as JSON. Errors: the error in `answer`; errc::serving_redirect with the
/// target; errc::net_status for any other status than 200; errc::serving_answer if the body is not
/// JSON.
[[nodiscard]] Outcome<nlohmann::json> json_in(Outcome<net::HttpResponse> answer,
                                              const std::string& path);

// Names from version 0.2.

[[nodiscard]] inline ServerClient open_door(const std::string& url, const net::TlsTrust& trust) {
  return make_client(url, trust);
}

}  // namespace daymark::serving
