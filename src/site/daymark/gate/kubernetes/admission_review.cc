#include "daymark/gate/kubernetes/admission_review.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/json_source_internal.h"
#include "daymark/base/text.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/gpu_demand_internal.h"
#include "daymark/gate/levels.h"

namespace daymark::kubernetes {

namespace {

using nlohmann::json;

constexpr const char* review_version = "admission.k8s.io/v1";
constexpr const char* system_namespace = "kube-system";
/// The deepest real object that we have seen had 20 levels.
constexpr int review_depth = 64;

struct Review {
  std::string uid;
  std::string space;  ///< namespace
  std::string label;  ///< Such as "Job default/train".
  GpuDemand need;
  bool needs_check = false;
  bool dry_run = false;
};

/// Names appear in messages and logs, so they are truncated and kept to one line.
std::string name_field(const json& object, const char* name) {
  constexpr std::size_t longest = 253;  // The Kubernetes limit, from RFC 1123.
  const std::string text = text_field(object, name);
  return sanitise(utf8_prefix(text, longest));
}

/// Pods that a controller creates only get their names after admission.
std::string object_name(const json& request) {
  const json& meta = field_of(field_of(request, "object"), "metadata");
  for (const std::string& name :
       {name_field(request, "name"), name_field(meta, "name"), name_field(meta, "generateName")})
    if (!name.empty()) return name;
  return "?";
}

bool is_suspended(const json& object) {
  return field_of(field_of(object, "spec"), "suspend") == true;
}

/// The API path of the object being scaled, or empty if a component is not a valid Kubernetes name.
std::string scaled_path(const json& request) {
  const json& resource = field_of(request, "resource");
  std::string out = "/apis";
  for (const std::string& part : {name_field(resource, "group"), name_field(resource, "version"),
                                  std::string("namespaces"), name_field(request, "namespace"),
                                  name_field(resource, "resource"), name_field(request, "name")}) {
    const bool is_name =
        !part.empty() &&
        part.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") == std::string::npos;
    if (!is_name || part.starts_with('.')) return {};
    out.append("/").append(part);
  }
  return out;
}

/// A Scale object only has the number of pods, so the pod template must be fetched.
Outcome<void> read_scale(const json& request, const ReviewRules& rules, Review& out) {
  const std::string path = scaled_path(request);
  if (!rules.fetch || path.empty()) return {};
  const json& now = field_of(field_of(request, "object"), "spec");
  const json& before = field_of(field_of(request, "oldObject"), "spec");
  const std::uint64_t pods = count_field(now, "replicas", 1);
  if (pods <= count_field(before, "replicas", 1)) return {};
  DAYMARK_TRY(const std::string text, rules.fetch(path));
  DAYMARK_TRY(const json object, about(internal::parse_json(text, review_depth), path));
  const json& pod = field_of(field_of(field_of(object, "spec"), "template"), "spec");
  DAYMARK_TRY(out.need, about(need_of_pods(pod, pods, rules.names), out.label));
  out.needs_check = out.need.parts > 0;
  return {};
}

Outcome<void> read_need(const json& request, const ReviewRules& rules, Review& out) {
  if (field_of(request, "subResource") == "scale") return read_scale(request, rules, out);
  const json& now = field_of(request, "object");
  const json& before = field_of(request, "oldObject");
  DAYMARK_TRY(out.need, about(need_of_object(now, rules.names), out.label));
  const std::string operation = name_field(request, "operation");
  if (operation != "UPDATE") {
    out.needs_check = operation == "CREATE" && out.need.parts > 0;
    return {};
  }
  DAYMARK_TRY(const GpuDemand had, about(need_of_object(before, rules.names), out.label));
  const bool resumes = is_suspended(before) && !is_suspended(now);
  out.needs_check = out.need.parts > (resumes ? 0 : had.parts);
  return {};
}

Outcome<Review> read_review(std::string_view body, const ReviewRules& rules) {
  constexpr const char* subject = "AdmissionReview";
  const Result<json> document = internal::parse_json(body, review_depth);
  if (!document) {
    const Outcome<json> why = internal::read_json(body, subject);
    return refuse(errc::json_malformed, subject, why ? "" : why.error().detail);
  }
  const std::string version = name_field(*document, "apiVersion");
  if (name_field(*document, "kind") != subject) return refuse(errc::admission_review, "kind");
  if (version != review_version) {
    return refuse(errc::admission_review, "apiVersion",
                  version + "; set admissionReviewVersions: [v1]");
  }
  const json& request = field_of(*document, "request");
  Review out;
  out.uid = name_field(request, "uid");
  if (out.uid.empty()) return refuse(errc::admission_review, "request.uid", "the field is missing");
  out.space = name_field(request, "namespace");
  const bool is_scale = field_of(request, "subResource") == "scale";
  const std::string kind = is_scale ? name_field(field_of(request, "resource"), "resource")
                                    : name_field(field_of(request, "kind"), "kind");
  out.label = fmt::format("{} {}/{}", kind, out.space, object_name(request));
  out.dry_run = field_of(request, "dryRun") == true;
  DAYMARK_CHECK(read_need(request, rules, out));
  return out;
}

gate::JobRequest job_request_of(const Review& review) {
  const std::size_t name = std::min(review.label.find(' ') + 1, review.label.size());
  return {.job = "kubernetes:" + review.label.substr(name),
          .chips = review.need.chips(),
          .chips_here = 0};
}

/// The fields of the response other than uid.
struct Verdict {
  std::string refusal = {};
  std::string warning = {};
};

Verdict decide_review(const Review& review, const ReviewRules& rules) {
  const bool exempt = review.space == system_namespace ||
                      std::ranges::find(rules.exempt, review.space) != rules.exempt.end();
  if (!review.needs_check || exempt) return {};
  const gate::JobRequest request = job_request_of(review);
  const Outcome<void> asked = rules.ask(request);
  if (!asked && !rules.observe) {
    return {.refusal = fmt::format("daymark: {} requests {}: {} {}", review.label,
                                   review.need.words(), describe(asked.error(), rules.language),
                                   gate::level_note(gate::GateKind::kubernetes))};
  }
  const Outcome<void> later = asked && rules.foresee ? rules.foresee(request) : asked;
  if (later) return {};
  return {.warning =
              fmt::format("daymark is in observe-only mode; otherwise it would refuse {}: {}",
                          review.label, sentence(later.error().error.code, rules.language))};
}

json answer_of(const Review& review, const Verdict& verdict) {
  json out{{"uid", review.uid}, {"allowed", verdict.refusal.empty()}};
  if (!verdict.refusal.empty())
    out["status"] = {{"code", 403}, {"reason", "Forbidden"}, {"message", verdict.refusal}};
  if (!verdict.warning.empty()) out["warnings"] = json::array({verdict.warning});
  if (review.need.parts > 0)
    out["auditAnnotations"] = {{"accelerators", std::to_string(review.need.chips())}};
  return out;
}

}  // namespace

Outcome<ReviewResponse> answer_review(std::string_view body, const ReviewRules& rules) {
  DAYMARK_TRY(const Review review, read_review(body, rules));
  const Verdict verdict = decide_review(review, rules);
  const json document{{"apiVersion", review_version},
                      {"kind", "AdmissionReview"},
                      {"response", answer_of(review, verdict)}};
  ReviewResponse out{document.dump(-1, ' ', false, json::error_handler_t::replace),
                     verdict.refusal.empty()};
  if (!review.dry_run) out.note = verdict.refusal + verdict.warning;
  return out;
}

}  // namespace daymark::kubernetes
