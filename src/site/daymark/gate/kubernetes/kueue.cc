#include "daymark/gate/kubernetes/kueue.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/cluster/errors.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/gpu_demand_internal.h"
#include "daymark/gate/kubernetes/kueue_internal.h"
#include "daymark/gate/levels.h"
#include "daymark/governor/errors.h"

namespace daymark::kubernetes {

namespace {

using nlohmann::json;
using OrderedJson = nlohmann::ordered_json;

/// Licences, suspensions and allowances change over hours, so frequent retries would not help.
constexpr int retry_seconds = 300;

/// True if `conditions` contains this type with the status True.
bool has_condition(const json& status, std::string_view type) {
  const json& conditions = json_field(status, "conditions");
  return std::ranges::any_of(conditions, [&](const json& condition) {
    return json_field(condition, "type") == type && json_field(condition, "status") == "True";
  });
}

/// Returns a text field of the admission check named `check`, or an empty string.
std::string check_field(const json& status, std::string_view check, std::string_view field) {
  for (const json& entry : json_field(status, "admissionChecks"))
    if (json_field(entry, "name") == check) return text_field(entry, field);
  return {};
}

bool waits_for(const json& status, std::string_view check) {
  const bool undecided = check_field(status, check, "state") == "Pending";
  const bool over = has_condition(status, "Admitted") || has_condition(status, "Finished") ||
                    has_condition(status, "Evicted");
  return undecided && has_condition(status, "QuotaReserved") && !over;
}

/// Kueue's `resourceUsage` is the total of all pods, and includes the claims that Kueue was
/// configured to count. It can also omit or rename resources, so the template is counted too. With
/// partial admission, the assigned `count` is smaller than the requested one.
GpuTally need_of_pod_set(const JsonNode& set, const JsonNode& assigned,
                         const DemandContext& context) {
  const std::uint64_t pods = count_of(assigned["count"], count_of(set["count"], 1));
  GpuTally out;
  out.add(need_of_pod(set["template"]["spec"], context), pods);
  const std::uint64_t used = parts_of_list(assigned["resourceUsage"], context);
  return used > out.total().parts ? GpuTally{used, pods} : out;
}

GpuDemand need_of_workload(const JsonNode& workload, const DemandContext& context) {
  const JsonNode admission = workload["status"]["admission"];
  std::map<std::string, JsonNode> assignments;
  for (const JsonNode& assigned : admission["podSetAssignments"].items_or_none())
    assignments.emplace(assigned["name"].text_or_empty(), assigned);
  GpuTally out;
  for (const JsonNode& set : workload["spec"]["podSets"].items_or_none()) {
    const auto found = assignments.find(set["name"].text_or_empty());
    out.add(need_of_pod_set(set, found == assignments.end() ? set : found->second, context));
  }
  return out.total();
}

CheckState state_after(Errc refusal) {
  constexpr auto permanent = std::to_array<Errc>(
      {errc::gov_cluster, errc::gov_job_class, errc::gov_program, errc::gov_level});
  if (std::ranges::find(permanent, refusal) != permanent.end()) return CheckState::rejected;
  constexpr auto no_decision = std::to_array<Errc>({errc::gov_response, errc::gov_message});
  const bool asked = std::ranges::find(no_decision, refusal) == no_decision.end() &&
                     entry_of(refusal).name.starts_with("gov_");
  const bool may_change = refusal == errc::pod_sum || refusal == errc::admission_node_only;
  return asked || may_change ? CheckState::retry : CheckState::pending;
}

/// Kubernetes timestamps have whole seconds.
std::string moment(UnixMillis now) {
  return to_rfc3339(UnixMillis{now.value - now.value % 1000});
}

/// The header of a Kueue object, to which the caller adds a status.
OrderedJson object_of(std::string_view api, const char* kind, OrderedJson metadata) {
  return {{"apiVersion", fmt::format("kueue.x-k8s.io/{}", api)},
          {"kind", kind},
          {"metadata", std::move(metadata)}};
}

}  // namespace

std::string_view name_of(CheckState state) {
  constexpr std::array<std::string_view, 4> names{"Pending", "Ready", "Retry", "Rejected"};
  return names.at(std::to_underlying(state));
}

Result<std::optional<WaitingWorkload>> parse_workload(std::string_view text, std::string_view check,
                                                      const AcceleratorNames& names) {
  DAYMARK_TRY(const json workload, parse_json(text, object_depth_max));
  auto out = read_workload(workload, check, names, {}, default_gpus_per_node);
  if (!out) return std::unexpected(out.error().error);
  return *std::move(out);
}

Outcome<std::optional<WaitingWorkload>> read_workload(const json& workload, std::string_view check,
                                                      const AcceleratorNames& names,
                                                      const ObjectFetch& fetch,
                                                      std::uint32_t gpus_per_node) {
  const json& metadata = json_field(workload, "metadata");
  WaitingWorkload out;
  DAYMARK_TRY(out.name, required_text_field(metadata, "name"));
  DAYMARK_TRY(out.space, required_text_field(metadata, "namespace"));
  DAYMARK_TRY(out.version, required_text_field(metadata, "resourceVersion"));
  const json& status = json_field(workload, "status");
  if (!waits_for(status, check)) return std::nullopt;
  std::optional<Failure> problem;
  const JsonFile file = object_file(problem);
  ObjectLookup lookup(fetch, out.space);
  out.need = need_of_workload({workload, file, out.name}, {names, lookup, gpus_per_node});
  if (problem) return std::unexpected(*problem);
  // Only a network or server failure goes away by itself. Waiting for anything else, such as the
  // rights that the manifests of earlier releases lack, would hold the workload for ever.
  const std::optional<Failure>& unread = lookup.problem();
  if (unread && entry_of(unread->error.code).name.starts_with("net_")) out.unread = unread;
  out.uid = text_field(metadata, "uid");
  out.message = check_field(status, check, "message");
  return out;
}

CheckVerdict judge_workload(const WaitingWorkload& workload, const gate::JobCheck& ask,
                            Language language) {
  if (workload.unread) return {CheckState::pending, describe(*workload.unread, language)};
  if (workload.need.parts == 0) return {CheckState::ready, "The workload requests no GPUs."};
  const gate::JobRequest request{.job = "kubernetes:" + workload.space + "/" + workload.name,
                                 .chips = workload.need.chips(),
                                 .chips_here = 0};
  const std::string asked = workload.need.words();
  const Outcome<void> answer = ask(request);
  if (answer) return {CheckState::ready, "The licences allow " + asked + "."};
  return {state_after(answer.error().error.code),
          fmt::format("{}: {} {}", asked, describe(answer.error(), language),
                      gate::level_note(gate::GateKind::kubernetes))};
}

std::string print_check(const WaitingWorkload& workload, const CheckVerdict& verdict,
                        std::string_view check, std::string_view api, UnixMillis now) {
  OrderedJson out = object_of(api, "Workload",
                              {{"name", workload.name},
                               {"namespace", workload.space},
                               {"uid", workload.uid},
                               {"resourceVersion", workload.version}});
  OrderedJson state{{"name", check},
                    {"state", name_of(verdict.state)},
                    {"lastTransitionTime", moment(now)},
                    {"message", verdict.message}};
  if (verdict.state == CheckState::retry && api != "v1beta1")
    state["requeueAfterSeconds"] = retry_seconds;
  out["status"]["admissionChecks"] = OrderedJson::array({std::move(state)});
  return print_json(out);
}

Outcome<std::optional<std::string>> activate_check(std::string_view text, std::string_view api,
                                                   UnixMillis now) {
  constexpr const char* subject = "AdmissionCheck";
  DAYMARK_TRY(const json check, about(parse_json(text, object_depth_max), subject));
  const json& metadata = json_field(check, "metadata");
  DAYMARK_TRY(const std::string name, about(required_text_field(metadata, "name"), subject));
  const std::string controller = text_field(json_field(check, "spec"), "controllerName");
  if (controller != kueue_controller_name) {
    return refuse(
        errc::admission_check, name,
        fmt::format("its controllerName is {}, not {}", controller, kueue_controller_name));
  }
  if (has_condition(json_field(check, "status"), "Active")) return std::nullopt;
  OrderedJson out = object_of(api, subject, {{"name", name}});
  out["status"]["conditions"] =
      OrderedJson::array({{{"type", "Active"},
                           {"status", "True"},
                           {"reason", "Active"},
                           {"message", "Daymark checks each workload against the GPUs' licences."},
                           {"lastTransitionTime", moment(now)},
                           {"observedGeneration", count_field(metadata, "generation", 1)}}});
  return print_json(out);
}

}  // namespace daymark::kubernetes
