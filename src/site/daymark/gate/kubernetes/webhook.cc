#include "daymark/gate/kubernetes/webhook.h"

#include "daymark/base/json.h"
#include "daymark/base/log.h"

namespace daymark::kubernetes {

namespace {

/// A Kubernetes Status response (meta/v1/types.go in apimachinery).
net::HttpResponse status_answer(unsigned code, const char* reason, const std::string& message) {
  using Json = nlohmann::ordered_json;
  const Json status{{"kind", "Status"},    {"apiVersion", "v1"}, {"metadata", Json::object()},
                    {"status", "Failure"}, {"message", message}, {"reason", reason},
                    {"code", code}};
  return net::json_response(code, print_json(status));
}

net::HttpResponse answer_admit(const net::HttpRequest& request, const ReviewRules& rules) {
  if (request.method != "POST")
    return status_answer(405, "MethodNotAllowed", "POST an AdmissionReview to /admit.");
  const Outcome<ReviewResponse> answer = answer_review(request.body, rules);
  if (!answer)
    return status_answer(400, "BadRequest", "daymark: " + describe(answer.error(), rules.language));
  if (!answer->note.empty())
    write_log(answer->allowed ? LogLevel::info : LogLevel::warning, "webhook", answer->note);
  return net::json_response(200, answer->json);
}

/// In observe-only mode nothing may be refused, not even by a failurePolicy of Fail.
net::HttpResponse answer_ready(const ReviewRules& rules) {
  const Outcome<void> ready = rules.ready && !rules.observe ? rules.ready() : Outcome<void>();
  if (!ready) return net::text_response(503, describe(ready.error(), rules.language));
  return net::text_response(200, "ok");
}

}  // namespace

net::HttpHandler webhook_handler(ReviewRules rules) {
  return [rules = std::move(rules)](const net::HttpRequest& request) {
    if (request.path == "/admit") return answer_admit(request, rules);
    if (request.path == "/healthz") return net::text_response(200, "ok");
    if (request.path == "/readyz") return answer_ready(rules);
    return status_answer(404, "NotFound", "Send admission reviews to /admit.");
  };
}

}  // namespace daymark::kubernetes
