#include "daymark/gate/kubernetes/admission_review.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/gpu_demand_internal.h"
#include "daymark/gate/levels.h"

namespace daymark::kubernetes {

namespace {

using nlohmann::json;

constexpr const char* review_version = "admission.k8s.io/v1";
constexpr const char* system_namespace = "kube-system";

struct Review {
  std::string uid;
  std::string space;  ///< namespace
  std::string kind;
  std::string name;
  std::string operation;
  bool dry_run = false;

  /// Such as "Job default/train".
  [[nodiscard]] std::string label() const { return fmt::format("{} {}/{}", kind, space, name); }
};

/// What must be checked. `need` is zero if nothing is.
struct Growth {
  GpuDemand need;
  std::string gang = {};  ///< Set if `need` is that of the object's gang.
  /// True if only the size counts, because the cluster's total may include some of these GPUs.
  bool is_size_only = false;
};

/// Names appear in messages and logs, so they are truncated and kept to one line.
std::string name_in(std::string_view text) {
  constexpr std::size_t longest = 253;  // The Kubernetes limit, from RFC 1123.
  return sanitise(utf8_prefix(text, longest));
}

/// Pods that a controller creates only get their names after admission.
std::string object_name(const JsonNode& request) {
  const JsonNode metadata = request["object"]["metadata"];
  for (const JsonNode& name : {request["name"], metadata["name"], metadata["generateName"]})
    if (!name.text_or_empty().empty()) return name_in(name.text_or_empty());
  return "?";
}

bool is_scale(const JsonNode& request) {
  return request["subResource"].text_or_empty() == "scale";
}

Outcome<json> parse_review(std::string_view body) {
  constexpr const char* subject = "AdmissionReview";
  Result<json> document = parse_json(body, object_depth_max);
  if (!document) {
    const Outcome<json> why = read_json(body, subject);
    return refuse(errc::json_malformed, subject, why ? "" : why.error().detail);
  }
  const std::string version = name_in(text_field(*document, "apiVersion"));
  if (text_field(*document, "kind") != subject) return refuse(errc::admission_review, "kind");
  if (version != review_version) {
    return refuse(errc::admission_review, "apiVersion",
                  version + "; set admissionReviewVersions: [v1]");
  }
  return *std::move(document);
}

Outcome<Review> read_review(const json& document) {
  std::optional<Failure> problem;
  const JsonFile file = object_file(problem);
  const JsonNode request(json_field(document, "request"), file, "request");
  Review out;
  out.uid = name_in(request["uid"].text_or_empty());
  if (out.uid.empty() && !problem)
    return refuse(errc::admission_review, "request.uid", "the field is missing");
  out.space = name_in(request["namespace"].text_or_empty());
  out.kind = name_in((is_scale(request) ? request["resource"]["resource"] : request["kind"]["kind"])
                         .text_or_empty());
  out.name = object_name(request);
  out.operation = request["operation"].text_or_empty();
  out.dry_run = request["dryRun"].is_true();
  const bool stores = out.operation == "CREATE" || out.operation == "UPDATE";
  if (!stores && out.operation != "DELETE" && out.operation != "CONNECT")
    request["operation"].store_must_be("CREATE, UPDATE, DELETE or CONNECT");
  if (stores && request["object"].is_null()) request["object"].store_must_be("an object");
  if (problem) return std::unexpected(*problem);
  return out;
}

/// A malformed object counts as none, so that it can be corrected.
GpuDemand need_of_stored(const json& object, const DemandContext& context) {
  std::optional<Failure> problem;
  const JsonFile file = object_file(problem);
  const GpuDemand out = need_of_object({object, file}, context);
  return problem ? GpuDemand() : out;
}

/// The object as it is after a request to its `scale` subresource.
json with_replicas(json object, std::uint64_t replicas) {
  if (!json_field(object, "spec").is_object()) return object;
  json& spec = object["spec"];
  if (json_field(json_field(spec, "pytorchReplicaSpecs"), "Worker").is_object()) {
    spec["pytorchReplicaSpecs"]["Worker"]["replicas"] = replicas;
  } else {
    spec["replicas"] = replicas;
  }
  return object;
}

/// A Scale object only has the number of pods, and omits it if it is 0.
Growth growth_of_scale(const JsonNode& request, const DemandContext& context) {
  const std::uint64_t now = count_of(request["object"]["spec"]["replicas"], 0);
  const std::uint64_t before = count_of(request["oldObject"]["spec"]["replicas"], 0);
  if (now <= before) return {};
  const JsonNode resource = request["resource"];
  const json& object = context.lookup.find(
      {resource["group"].text_or_empty() + "/" + resource["version"].text_or_empty(),
       resource["resource"].text_or_empty(), request["name"].text_or_empty()});
  const GpuDemand need = need_of_stored(with_replicas(object, now), context);
  const GpuDemand had = need_of_stored(with_replicas(object, before), context);
  if (need.parts <= had.parts) return {};
  return {.need = need, .is_size_only = had.parts > 0};
}

Growth growth_of(const JsonNode& request, const json& old_object, const DemandContext& context) {
  if (is_scale(request)) return growth_of_scale(request, context);
  const JsonNode object = request["object"];
  const GpuDemand need = need_of_object(object, context);
  const GpuDemand had = need_of_stored(old_object, context);
  if (need.parts <= had.parts) return {};
  const Gang gang = find_gang(object, need, context);
  if (gang.need.parts > need.parts) return {gang.need, name_in(gang.label), true};
  // A template allocates nothing.
  const bool is_template = request["kind"]["kind"].text_or_empty() == "ResourceClaimTemplate";
  return {.need = need, .is_size_only = had.parts > 0 || is_template};
}

/// The fields of the response other than uid.
struct Verdict {
  std::string refusal = {};
  std::string warning = {};
  std::uint32_t gpus = 0;
};

std::string unchecked_warning(const Review& review, const Failure& why, Language language) {
  return fmt::format("daymark admitted {} without a complete check: {}", review.label(),
                     sanitise(describe(why, language)));
}

Verdict decide_growth(const Review& review, const Growth& growth, const ReviewRules& rules) {
  if (growth.need.parts == 0) return {};
  const gate::JobRequest request{.job = "kubernetes:" + review.space + "/" + review.name,
                                 .chips = growth.need.chips(),
                                 .chips_here = 0,
                                 .is_queued = growth.is_size_only};
  Verdict out{.gpus = request.chips};
  const Outcome<void> asked = rules.ask(request);
  const Outcome<void> later = asked && rules.foresee ? rules.foresee(request) : asked;
  if (later) return out;
  if (later.error().error.code == errc::admission_no_limits) {
    // The cause names internal addresses, so it is only logged and shown at /readyz.
    out.warning = unchecked_warning(review, {errc::admission_no_limits, {}}, rules.language);
  } else if (asked || rules.observe) {
    out.warning = fmt::format("daymark is in observe-only mode; otherwise it would refuse {}: {}",
                              review.label(), sentence(later.error().error.code, rules.language));
  } else {
    const std::string member = growth.gang.empty() ? "" : " is part of " + growth.gang + ", which";
    out.refusal = fmt::format("daymark: {}{} requests {}: {} {}", review.label(), member,
                              growth.need.words(), describe(asked.error(), rules.language),
                              gate::level_note(gate::GateKind::kubernetes));
  }
  return out;
}

Outcome<Verdict> decide_review(const Review& review, const json& request,
                               const ReviewRules& rules) {
  const bool exempt = review.space == system_namespace ||
                      std::ranges::find(rules.exempt, review.space) != rules.exempt.end();
  if (exempt || (review.operation != "CREATE" && review.operation != "UPDATE")) return Verdict();
  std::optional<Failure> problem;
  const JsonFile file = object_file(problem);
  ObjectLookup lookup(rules.fetch, review.space);
  const Growth growth = growth_of({request, file, "request"}, json_field(request, "oldObject"),
                                  {rules.names, lookup, rules.gpus_per_node});
  if (problem && !rules.observe) return std::unexpected(*problem);
  if (problem) return Verdict{.warning = unchecked_warning(review, *problem, rules.language)};
  Verdict out = decide_growth(review, growth, rules);
  if (lookup.problem() && out.refusal.empty() && out.warning.empty())
    out.warning = unchecked_warning(review, *lookup.problem(), rules.language);
  return out;
}

json answer_of(const Review& review, const Verdict& verdict) {
  json out{{"uid", review.uid}, {"allowed", verdict.refusal.empty()}};
  if (!verdict.refusal.empty())
    out["status"] = {{"code", 403}, {"reason", "Forbidden"}, {"message", verdict.refusal}};
  if (!verdict.warning.empty()) out["warnings"] = json::array({verdict.warning});
  if (verdict.gpus > 0) out["auditAnnotations"] = {{"accelerators", std::to_string(verdict.gpus)}};
  return out;
}

}  // namespace

Outcome<ReviewResponse> answer_review(std::string_view body, const ReviewRules& rules) {
  DAYMARK_TRY(const json asked, parse_review(body));
  DAYMARK_TRY(const Review review, read_review(asked));
  DAYMARK_TRY(const Verdict verdict, decide_review(review, json_field(asked, "request"), rules));
  const json document{{"apiVersion", review_version},
                      {"kind", "AdmissionReview"},
                      {"response", answer_of(review, verdict)}};
  ReviewResponse out{print_json(document), verdict.refusal.empty()};
  if (!review.dry_run) out.note = verdict.refusal + verdict.warning;
  return out;
}

}  // namespace daymark::kubernetes
