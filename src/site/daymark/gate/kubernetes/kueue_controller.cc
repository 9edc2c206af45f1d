#include "daymark/gate/kubernetes/kueue_controller.h"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/base/log.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/kueue_internal.h"

namespace daymark::kubernetes {

namespace {

using nlohmann::json;

constexpr int answer_depth = 70;
constexpr int page_size = 100;
constexpr std::size_t event_size_max = std::size_t{32} << 20U;
constexpr unsigned gone = 410;

std::string version_of(const json& object) {
  return text_field(json_field(object, "metadata"), "resourceVersion");
}

/// Describes an error response, including the message if the body is a Kubernetes Status.
std::string describe_response(const net::HttpResponse& answer) {
  const Result<json> status = parse_json(answer.body);
  const std::string message = status ? text_field(*status, "message") : std::string();
  return fmt::format("{} {}", answer.status, message.empty() ? "(no message)" : message);
}

/// Parses the body of a successful response.
Outcome<json> document_of(const ApiClient::Answer& answer, const std::string& path) {
  if (!answer) return std::unexpected(answer.error());
  if (answer->status / 100 != 2)
    return refuse(errc::admission_api, path, describe_response(*answer));
  return about(parse_json(answer->body, answer_depth), path);
}

/// Splits a stream into lines.
class Lines {
 public:
  void feed(std::string_view piece) { text_.append(piece); }

  /// The next complete line, or nothing if it has not arrived yet.
  std::optional<std::string> next() {
    const std::size_t end = text_.find('\n');
    if (end == std::string::npos) return std::nullopt;
    std::string line = text_.substr(0, end);
    text_.erase(0, end + 1);
    return line;
  }

  [[nodiscard]] std::size_t size() const { return text_.size(); }

 private:
  std::string text_;
};

/// Returns true if `stop` was requested.
bool wait_or_stop(const std::stop_token& stop, std::chrono::seconds span) {
  std::mutex mutex;
  std::condition_variable_any changed;
  std::unique_lock lock(mutex);
  return changed.wait_for(lock, stop, span, [&] { return stop.stop_requested(); });
}

}  // namespace

KueueController::KueueController(KueueOptions options, ApiClient cluster, Clock& clock)
    : options_(std::move(options)), cluster_(std::move(cluster)), clock_(clock) {}

std::string KueueController::path_of(std::string_view rest) const {
  return fmt::format("/apis/kueue.x-k8s.io/{}/{}", api_, rest);
}

Outcome<void> KueueController::pass() {
  if (api_.empty()) DAYMARK_CHECK(find_version());
  DAYMARK_CHECK(keep_active());
  if (resume_version_.empty()) DAYMARK_CHECK(list());
  DAYMARK_CHECK(retry_undecided());
  return watch();
}

Outcome<void> KueueController::find_version() {
  const std::string path = "/apis/kueue.x-k8s.io";
  const ApiClient::Answer answer = cluster_.get(path);
  if (answer && answer->status == 404)
    return refuse(errc::admission_kueue, "kueue.x-k8s.io", "Kueue is not installed");
  DAYMARK_TRY(const json group, document_of(answer, path));
  for (const char* const known : {"v1beta2", "v1beta1"}) {
    for (const json& served : json_field(group, "versions"))
      if (api_.empty() && json_field(served, "version") == known) api_ = known;
  }
  if (api_.empty()) {
    return refuse(errc::admission_kueue, "kueue.x-k8s.io",
                  "the cluster does not serve API version v1beta2");
  }
  return {};
}

Outcome<void> KueueController::keep_active() {
  const std::string path = path_of("admissionchecks/" + options_.check);
  const ApiClient::Answer answer = cluster_.get(path);
  if (answer && answer->status == 404) {
    api_.clear();  // The server may have stopped serving this API version.
    return refuse(errc::admission_check, options_.check,
                  "create it as described in docs/guides/kubernetes-webhook.md");
  }
  DAYMARK_CHECK(document_of(answer, path));
  DAYMARK_TRY(const auto object, activate_check(answer->body, api_, clock_.now()));
  if (!object) return {};
  DAYMARK_CHECK(
      document_of(cluster_.apply(path + "/status?fieldManager=daymark&force=true", *object), path));
  write_log(LogLevel::info, "kueue", options_.check + " is active");
  return {};
}

Outcome<void> KueueController::list() {
  std::string more;
  std::string version;
  undecided_.clear();
  do {
    const std::string path = path_of(
        fmt::format("workloads?limit={}{}{}", page_size, more.empty() ? "" : "&continue=", more));
    DAYMARK_TRY(const json page, document_of(cluster_.get(path), path));
    for (const json& workload : json_field(page, "items"))
      DAYMARK_CHECK(decide(workload));
    version = version_of(page);
    more = text_field(json_field(page, "metadata"), "continue");
  } while (!more.empty());
  resume_version_ = std::move(version);
  return {};
}

Outcome<void> KueueController::retry_undecided() {
  for (const std::string& path : std::exchange(undecided_, {})) {
    const ApiClient::Answer answer = cluster_.get(path);
    if (answer && answer->status == 404) continue;
    const Outcome<json> workload = document_of(answer, path);
    if (!workload) undecided_.insert(path);
    DAYMARK_CHECK(workload);
    DAYMARK_CHECK(decide(*workload));
  }
  return {};
}

Outcome<void> KueueController::watch() {
  const std::string path = path_of(
      fmt::format("workloads?watch=1&allowWatchBookmarks=true&resourceVersion={}&timeoutSeconds={}",
                  resume_version_, undecided_.empty() ? 60 : 10));
  Lines lines;
  Outcome<void> handled;
  const bool was_decided = undecided_.empty();
  const ApiClient::Answer answer = cluster_.watch(path, [&](std::string_view piece) {
    lines.feed(piece);
    while (handled && !resume_version_.empty()) {
      const std::optional<std::string> line = lines.next();
      if (!line) break;
      handled = handle_event(*line);
    }
    const bool continues = handled && !resume_version_.empty() && lines.size() < event_size_max;
    // End the watch early if a workload became undecided, so that it is retried soon.
    return continues && was_decided == undecided_.empty();
  });
  if (!handled) return handled;
  if (!answer) return std::unexpected(answer.error());
  if (answer->status == gone) resume_version_.clear();
  const bool is_expected = answer->status == 200 || answer->status == gone;
  return is_expected ? Outcome<void>()
                     : refuse(errc::admission_api, "workloads", describe_response(*answer));
}

Outcome<void> KueueController::handle_event(std::string_view line) {
  DAYMARK_TRY(const json event, about(parse_json(line, answer_depth), "watch"));
  const std::string type = text_field(event, "type");
  const json& object = json_field(event, "object");
  if (type == "ERROR") {
    const bool is_old = count_field(object, "code", 0) == gone;
    resume_version_.clear();
    return is_old ? Outcome<void>()
                  : refuse(errc::admission_api, "watch", text_field(object, "message"));
  }
  if (type == "ADDED" || type == "MODIFIED") DAYMARK_CHECK(decide(object));
  const std::string version = version_of(object);
  if (!version.empty()) resume_version_ = version;
  return {};
}

Outcome<void> KueueController::decide(const json& object) {
  const auto fetch = [this](const std::string& path) {
    return object_in(cluster_.get(path), path);
  };
  const auto read =
      read_workload(object, options_.check, options_.names, fetch, options_.gpus_per_node);
  // A malformed workload must not block the others.
  if (!read)
    write_log(LogLevel::warning, "kueue", "skipping a workload: " + describe(read.error()));
  const std::optional<WaitingWorkload> waiting = read ? *read : std::nullopt;
  if (!waiting) return {};
  const bool exempt = std::ranges::find(options_.exempt, waiting->space) != options_.exempt.end();
  CheckVerdict verdict =
      exempt ? CheckVerdict{CheckState::ready, "The workload's namespace is exempt."}
             : judge_workload(*waiting, options_.ask, options_.language);
  if (options_.observe && verdict.state != CheckState::ready) {
    verdict = {CheckState::ready,
               fmt::format("Daymark is in observe-only mode; otherwise this check would be {}: {}",
                           name_of(verdict.state), verdict.message)};
  }
  if (verdict.state == CheckState::pending) {
    undecided_.insert(
        path_of(fmt::format("namespaces/{}/workloads/{}", waiting->space, waiting->name)));
    if (verdict.message == waiting->message) return {};
  }
  return write_verdict(*waiting, verdict);
}

Outcome<void> KueueController::write_verdict(const WaitingWorkload& workload,
                                             const CheckVerdict& verdict) {
  const std::string path =
      path_of(fmt::format("namespaces/{}/workloads/{}/status?fieldManager=daymark&force=true",
                          workload.space, workload.name));
  const ApiClient::Answer answer =
      cluster_.apply(path, print_check(workload, verdict, options_.check, api_, clock_.now()));
  // The workload was deleted or has changed. The watch will deliver that event.
  if (answer && (answer->status == 404 || answer->status == 409)) return {};
  if (answer && (answer->status == 400 || answer->status == 422)) {
    write_log(LogLevel::warning, "kueue", path + ": " + describe_response(*answer));
    return {};
  }
  DAYMARK_CHECK(document_of(answer, path));
  const bool permitted = verdict.state == CheckState::ready;
  write_log(permitted ? LogLevel::info : LogLevel::warning, "kueue",
            fmt::format("{}/{}: {}: {}", workload.space, workload.name, name_of(verdict.state),
                        verdict.message));
  return {};
}

void run_kueue(KueueController& controller, const std::stop_token& stop) {
  constexpr std::chrono::seconds longest{30};
  std::chrono::seconds pause{1};
  std::string logged;
  while (!stop.stop_requested()) {
    const Outcome<void> passed = controller.pass();
    const std::string problem = passed || stop.stop_requested() ? "" : describe(passed.error());
    if (std::exchange(logged, problem) != problem && !problem.empty())
      write_log(LogLevel::warning, "kueue", problem);
    if (problem.empty()) {
      pause = std::chrono::seconds(1);
    } else if (wait_or_stop(stop, pause)) {
      return;
    } else {
      pause = std::min(2 * pause, longest);
    }
  }
}

}  // namespace daymark::kubernetes
