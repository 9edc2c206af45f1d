// JSON requests to a probe network, with the retries that its limits call for.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/json.h"
#include "daymark/net/http/http_client.h"
#include "daymark/probes/network.h"

namespace daymark::probes {

class ApiClient {
 public:
  /// `scheme` precedes the key in the Authorization header, and must outlive the client.
  ApiClient(NetworkAccess access, std::string_view scheme);

  /// `path` is relative to the base URL. Requests are repeated as net/http/retry.h describes.
  [[nodiscard]] Outcome<JsonDocument> get(const std::string& path) const;
  [[nodiscard]] Outcome<JsonDocument> post(const std::string& path,
                                           const nlohmann::json& body) const;

  /// Errors: errc::interrupted.
  [[nodiscard]] Outcome<void> pause(Millis span) const;

  void log(const std::string& line) const { access_.log(line); }

  [[nodiscard]] const std::string& url() const { return access_.url; }

 private:
  [[nodiscard]] Outcome<JsonDocument> send(std::string_view method, const std::string& path,
                                           std::string_view body) const;
  [[nodiscard]] Failure failure_of(const net::HttpResponse& response, const std::string& url) const;

  NetworkAccess access_;
  net::HttpAccess http_;
};

/// Errors: errc::usage_wrong unless `id` has only letters and digits, so that it is safe in a URL.
[[nodiscard]] Outcome<void> check_measurement_id(const std::string& id);

}  // namespace daymark::probes
