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
std::string path_segment(std::string_view name) {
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
class TritonAudit {
 public:
  TritonAudit(const ServerClient& client, const LocalServer* local)
      : client_(client), local_(local) {
    report_.url = client.url;
    if (local_ != nullptr) report_.process = local_->process;
  }

  ServerReport run() {
    const auto metadata = json_in(client_.get("/v2"), "/v2");
    const auto version = metadata ? triton_version_in(*metadata) : std::nullopt;
    if (!version) {
      report_.problem =
          metadata ? Failure(errc::serving_not_triton, client_.url) : metadata.error();
      return std::move(report_);
    }
    report_.version = *version;
    check_models();
    check_shared_memory("/v2/systemsharedmemory/status");
    check_shared_memory("/v2/cudasharedmemory/status");
    if (local_ != nullptr && local_->has_metrics) {
      report_.add(errc::serving_metrics, false, std::to_string(local_->command.metrics_port));
    }
    if (local_ != nullptr && local_->is_everywhere) report_.add(errc::serving_everywhere, true);
    return std::move(report_);
  }

 private:
  /// Returns nothing if the server has stopped responding or rejects the request. A rejection is
  /// not a problem, because the operator may have restricted the endpoint.
  std::optional<nlohmann::json> request(const std::string& path, bool by_post = false) {
    if (report_.problem) return std::nullopt;
    auto response = json_in(by_post ? client_.post(path) : client_.get(path), path);
    if (response) return *std::move(response);
    if (response.error().error.code != errc::net_status) report_.problem = response.error();
    return std::nullopt;
  }

  void check_models() {
    const auto index = request("/v2/repository/index", true);
    if (!index) return;
    const auto models = models_in(*index);
    if (!models) {
      report_.problem = Failure(errc::serving_answer, "/v2/repository/index");
      return;
    }
    report_.models = *models;
    check_repository();
    check_backends();
  }

  /// Called when the repository index was readable without an API key.
  void check_repository() {
    if (local_ == nullptr) {
      report_.add(errc::serving_repository, false);
    } else if (local_->command.loads_models && !local_->command.keeps_repository) {
      report_.add(errc::serving_loads, true);
    } else if (local_->command.polls_repository) {
      report_.add(errc::serving_polls, false);
    }
  }

  void check_backends() {
    std::string on_python;
    std::size_t asked = 0;
    for (ListedModel& model : report_.models) {
      if (model.state != "READY" || asked++ == backends_asked_max) continue;
      const auto config = request(fmt::format("/v2/models/{}/config", path_segment(model.name)));
      if (config) model.backend = backend_in(*config);
      if (model.backend == "python") on_python += (on_python.empty() ? "" : ", ") + model.name;
    }
    if (!on_python.empty()) report_.add(errc::serving_python, false, on_python);
  }

  void check_shared_memory(const std::string& path) {
    const auto status = request(path);
    const auto regions = status ? regions_in(*status) : std::nullopt;
    if (!regions || regions->empty()) return;
    report_.add(errc::serving_memory, true, fmt::format("{}", fmt::join(*regions, ", ")));
  }

  const ServerClient& client_;
  const LocalServer* local_;
  ServerReport report_;
};

}  // namespace

ServerReport inspect_triton(const ServerClient& client, const LocalServer* local) {
  return TritonAudit(client, local).run();
}

}  // namespace daymark::serving
