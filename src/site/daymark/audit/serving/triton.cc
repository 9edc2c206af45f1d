#include "daymark/audit/serving/triton.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/audit/serving/errors.h"
#include "daymark/audit/serving/triton_responses.h"
#include "daymark/net/errors.h"

namespace daymark::serving {

namespace {

constexpr std::size_t backends_asked_max = 100;

/// Percent-encodes a name as one path segment (RFC 3986 §2.3).
std::string path_part(std::string_view name) {
  std::string out;
  for (const char c : name) {
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                          (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '~';
    if (is_plain) {
      out += c;
    } else {
      fmt::format_to(std::back_inserter(out), "%{:02X}", static_cast<unsigned char>(c));
    }
  }
  return out;
}

/// Queries a Triton server until all checks are done or it stops responding.
class TritonLook {
 public:
  TritonLook(const ServerClient& door, const LocalServer* here) : door_(door), here_(here) {
    report_.url = door.url;
    if (here_ != nullptr) report_.process = here_->process;
  }

  ServerReport look() {
    const auto metadata = json_in(door_.get("/v2"), "/v2");
    const auto version = metadata ? triton_version_in(*metadata) : std::nullopt;
    if (!version) {
      report_.problem = metadata ? Failure(errc::serving_not_triton, door_.url) : metadata.error();
      return std::move(report_);
    }
    report_.version = *version;
    look_at_models();
    look_at_memory("/v2/systemsharedmemory/status");
    look_at_memory("/v2/cudasharedmemory/status");
    if (here_ != nullptr && here_->has_metrics) {
      report_.add(errc::serving_metrics, false, std::to_string(here_->command.metrics_port));
    }
    if (here_ != nullptr && here_->is_everywhere) report_.add(errc::serving_everywhere, true);
    return std::move(report_);
  }

 private:
  /// Returns nothing if the server has stopped responding or rejects the request. A rejection is
  /// not a problem, because the operator may have restricted the endpoint.
  std::optional<nlohmann::json> answer_to(const std::string& path, bool by_post = false) {
    if (report_.problem) return std::nullopt;
    auto answer = json_in(by_post ? door_.post(path) : door_.get(path), path);
    if (answer) return *std::move(answer);
    if (answer.error().error.code != errc::net_status) report_.problem = answer.error();
    return std::nullopt;
  }

  void look_at_models() {
    const auto index = answer_to("/v2/repository/index", true);
    if (!index) return;
    const auto models = models_in(*index);
    if (!models) {
      report_.problem = Failure(errc::serving_answer, "/v2/repository/index");
      return;
    }
    report_.models = *models;
    judge_repository();
    look_at_backends();
  }

  /// Called when the repository index was readable without an API key.
  void judge_repository() {
    if (here_ == nullptr) {
      report_.add(errc::serving_repository, false);
    } else if (here_->command.loads_models && !here_->command.keeps_repository) {
      report_.add(errc::serving_loads, true);
    } else if (here_->command.polls_repository) {
      report_.add(errc::serving_polls, false);
    }
  }

  void look_at_backends() {
    std::string on_python;
    std::size_t asked = 0;
    for (ListedModel& model : report_.models) {
      if (model.state != "READY" || asked++ == backends_asked_max) continue;
      const auto config = answer_to(fmt::format("/v2/models/{}/config", path_part(model.name)));
      if (config) model.backend = backend_in(*config);
      if (model.backend == "python") on_python += (on_python.empty() ? "" : ", ") + model.name;
    }
    if (!on_python.empty()) report_.add(errc::serving_python, false, on_python);
  }

  void look_at_memory(const std::string& path) {
    const auto status = answer_to(path);
    const auto regions = status ? regions_in(*status) : std::nullopt;
    if (!regions || regions->empty()) return;
    report_.add(errc::serving_memory, true, fmt::format("{}", fmt::join(*regions, ", ")));
  }

  const ServerClient& door_;
  const LocalServer* here_;
  ServerReport report_;
};

}  // namespace

ServerReport look_at_triton(const ServerClient& door, const LocalServer* here) {
  return TritonLook(door, here).look();
}

}  // namespace daymark::serving
