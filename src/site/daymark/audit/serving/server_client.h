// The way to a model server's HTTP interface: questions that only read, and no redirect is
// followed.
#pragma once

#include <functional>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "daymark/base/failure.h"
#include "daymark/net/http_client.h"

namespace daymark::serving {

/// Asks one path of the server. Implementations: open_door, and tests' own.
struct ServerClient {
  std::string url;  ///< what the paths are put behind
  std::function<Outcome<net::HttpResponse>(const std::string& path)> get;
  /// With "{}" as JSON: for the one question of Triton's that reads by POST.
  std::function<Outcome<net::HttpResponse>(const std::string& path)> post;
};

/// As people type it: "localhost:8000", "http://host:8000/v1/". The answer to a question has ten
/// seconds and 8 MiB.
[[nodiscard]] ServerClient open_door(const std::string& url, const net::TlsTrust& trust);

/// The answer's JSON. Errors: those of the way; errc::serving_redirect with where it leads;
/// errc::net_status for other statuses than 200; errc::serving_answer where it is no JSON.
[[nodiscard]] Outcome<nlohmann::json> json_in(Outcome<net::HttpResponse> answer,
                                              const std::string& path);

}  // namespace daymark::serving
