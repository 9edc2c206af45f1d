#include "daymark/audit/serving/vllm.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/audit/serving/errors.h"
#include "daymark/audit/serving/vllm_responses.h"
#include "daymark/net/errors.h"

namespace daymark::serving {

namespace {

constexpr unsigned status_good = 200;
constexpr unsigned status_unauthorized = 401;

class VllmLook {
 public:
  VllmLook(const ServerClient& door, const LocalServer* here) : door_(door), here_(here) {
    report_.kind = ServerKind::vllm;
    report_.url = door.url;
    if (here_ != nullptr) report_.process = here_->process;
  }

  ServerReport look() {
    const auto version = json_in(door_.get("/version"), "/version");
    if (version) report_.version = vllm_version_in(*version);
    if (report_.version.empty()) {
      const bool is_other = version || version.error().error.code == errc::net_status;
      report_.problem = is_other ? Failure(errc::serving_not_vllm, door_.url) : version.error();
      return std::move(report_);
    }
    look_at_models();
    look_at_paths();
    look_at_metrics();
    if (here_ != nullptr && here_->is_everywhere) report_.add(errc::serving_everywhere, true);
    return std::move(report_);
  }

 private:
  /// Returns nothing once a request has failed, and sends no further requests.
  std::optional<net::HttpResponse> answer_to(const std::string& path) {
    if (report_.problem) return std::nullopt;
    auto answer = door_.get(path);
    if (answer) return *std::move(answer);
    report_.problem = answer.error();
    return std::nullopt;
  }

  void look_at_models() {
    auto answer = answer_to("/v1/models");
    if (!answer) return;
    asks_for_key_ = answer->status == status_unauthorized;
    if (answer->status != status_good) return;
    const auto list = json_in(*std::move(answer), "/v1/models");
    const auto models = list ? served_models_in(*list) : std::nullopt;
    if (!models) {
      report_.problem = Failure(errc::serving_answer, "/v1/models");
      return;
    }
    report_.models = *models;
    report_.add(errc::serving_keyless, true);
  }

  /// The OpenAPI description may be disabled.
  void look_at_paths() {
    auto answer = answer_to("/openapi.json");
    if (!answer || answer->status != status_good) return;
    const auto description = json_in(*std::move(answer), "/openapi.json");
    if (!description) return;
    OpenPaths open = open_paths_in(*description);
    if (!asks_for_key_) std::ranges::copy(open.guarded, std::back_inserter(open.controls));
    if (!open.controls.empty()) {
      report_.add(errc::serving_controls, true, fmt::format("{}", fmt::join(open.controls, " ")));
    }
    if (asks_for_key_ && !open.past_key.empty()) {
      report_.add(errc::serving_past_key, true, fmt::format("{}", fmt::join(open.past_key, " ")));
    }
  }

  void look_at_metrics() {
    const auto answer = answer_to("/metrics");
    if (answer && answer->status == status_good) report_.add(errc::serving_metrics, false);
  }

  const ServerClient& door_;
  const LocalServer* here_;
  ServerReport report_;
  bool asks_for_key_ = false;
};

}  // namespace

ServerReport look_at_vllm(const ServerClient& door, const LocalServer* here) {
  return VllmLook(door, here).look();
}

}  // namespace daymark::serving
