#include "daymark/audit/serving/vllm.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/audit/serving/errors.h"
#include "daymark/audit/serving/vllm_responses.h"
#include "daymark/base/json.h"
#include "daymark/net/errors.h"

namespace daymark::serving {

namespace {

constexpr unsigned status_good = 200;
constexpr unsigned status_unauthorized = 401;

class VllmAudit {
 public:
  VllmAudit(const ServerClient& client, const LocalServer* local) : client_(client), local_(local) {
    report_.kind = ServerKind::vllm;
    report_.url = client.url;
    if (local_ != nullptr) report_.process = local_->process;
  }

  ServerReport run() {
    const auto version = json_in(client_.get("/version"), "/version");
    if (version) report_.version = vllm_version_in(*version);
    // A build from source may not know its version, and is audited all the same.
    if (!version || !json_field(*version, "version").is_string()) {
      const bool is_other = version || version.error().error.code == errc::net_status;
      report_.problem = is_other ? Failure(errc::serving_not_vllm, client_.url) : version.error();
      return std::move(report_);
    }
    check_models();
    check_paths();
    check_metrics();
    if (local_ != nullptr && local_->is_everywhere) report_.add(errc::serving_everywhere, true);
    return std::move(report_);
  }

 private:
  /// Returns nothing once a request has failed, and sends no further requests.
  std::optional<net::HttpResponse> request(const std::string& path) {
    if (report_.problem) return std::nullopt;
    auto response = client_.get(path);
    if (response) return *std::move(response);
    report_.problem = response.error();
    return std::nullopt;
  }

  void check_models() {
    auto response = request("/v1/models");
    if (!response) return;
    requires_key_ = response->status == status_unauthorized;
    if (response->status != status_good) return;
    const auto list = json_in(*std::move(response), "/v1/models");
    const auto models = list ? served_models_in(*list) : std::nullopt;
    if (!models) {
      report_.problem = Failure(errc::serving_answer, "/v1/models");
      return;
    }
    report_.models = *models;
    report_.add(errc::serving_keyless, true);
  }

  /// The OpenAPI description may be disabled.
  void check_paths() {
    auto response = request("/openapi.json");
    if (!response || response->status != status_good) return;
    const auto description = json_in(*std::move(response), "/openapi.json");
    if (!description) return;
    OpenPaths open = open_paths_in(*description);
    if (!requires_key_) std::ranges::copy(open.guarded, std::back_inserter(open.controls));
    if (!open.controls.empty()) {
      report_.add(errc::serving_controls, true, fmt::format("{}", fmt::join(open.controls, " ")));
    }
    if (requires_key_ && !open.past_key.empty()) {
      report_.add(errc::serving_past_key, true, fmt::format("{}", fmt::join(open.past_key, " ")));
    }
  }

  void check_metrics() {
    const auto response = request("/metrics");
    if (response && response->status == status_good) report_.add(errc::serving_metrics, false);
  }

  const ServerClient& client_;
  const LocalServer* local_;
  ServerReport report_;
  bool requires_key_ = false;
};

}  // namespace

ServerReport inspect_vllm(const ServerClient& client, const LocalServer* local) {
  return VllmAudit(client, local).run();
}

}  // namespace daymark::serving
