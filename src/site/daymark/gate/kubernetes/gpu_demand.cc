// Counts the GPUs of a Kubernetes object from the bottom up: claims, pods, each kind of workload,
// and then the gang that the object belongs to. All sums and products are capped at count_max.
#include <algorithm>
#include <array>
#include <bitset>
#include <functional>
#include <map>

#include "daymark/base/text.h"
#include "daymark/gate/kubernetes/gpu_demand_internal.h"

namespace daymark::kubernetes {

namespace {

std::uint64_t plus_capped(std::uint64_t a, std::uint64_t b) {
  return std::min(a + b, count_max);
}

std::uint64_t times_capped(std::uint64_t a, std::uint64_t b) {
  return a != 0 && b > count_max / a ? count_max : a * b;
}

// Counts the GPUs in the claims of Dynamic Resource Allocation (k8s.io/api/resource, Kubernetes
// 1.32 to 1.34).

/// With this prefix, the name of a device class is also a resource name (KEP-5004).
constexpr std::string_view device_class_prefix = "deviceclass.resource.kubernetes.io/";

/// Tries each version of the API, because a cluster serves only some of them.
JsonNode read_dra_object(ObjectAddress address, ObjectLookup& lookup) {
  for (const char* const version : {"v1", "v1beta2", "v1beta1"}) {
    address.api = std::string("resource.k8s.io/") + version;
    if (!lookup.find(address).is_null()) break;
  }
  return lookup.read(address);
}

/// The driver in a CEL selector such as `device.driver == "gpu.nvidia.com"`, or an empty string.
std::string driver_in_selector(std::string expression) {
  constexpr std::string_view comparison = "device.driver==";
  std::erase_if(expression, [](char c) { return c == ' ' || c == '\n' || c == '\t'; });
  const std::size_t at = expression.find(comparison);
  if (at == std::string::npos) return {};
  const std::size_t start = std::min(at + comparison.size() + 1, expression.size());
  return expression.substr(start, expression.find_first_of("'\"", start) - start);
}

/// A site can define classes of its own, such as "h100". Each vendor's driver has the same name as
/// the vendor's class.
std::uint32_t parts_of_unlisted_class(const std::string& name, const DemandContext& context) {
  const JsonNode spec = read_dra_object({{}, "deviceclasses", name, false}, context.lookup)["spec"];
  if (const std::uint32_t parts =
          context.names.parts_of(spec["extendedResourceName"].text_or_empty()))
    return parts;
  for (const JsonNode& selector : spec["selectors"].items_or_none()) {
    const std::string driver = driver_in_selector(selector["cel"]["expression"].text_or_empty());
    if (!driver.empty()) return context.names.parts_of(std::string(device_class_prefix) + driver);
  }
  return 0;
}

/// The GPU parts in one unit of a resource. For a device class that is not listed by name, this
/// looks up the class's driver.
std::uint32_t parts_of_resource(const std::string& name, const DemandContext& context) {
  if (!name.starts_with(device_class_prefix) || context.names.lists(name))
    return context.names.parts_of(name);
  return parts_of_unlisted_class(name.substr(device_class_prefix.size()), context);
}

/// `request` is an ExactDeviceRequest, a DeviceSubRequest, or a DeviceRequest of v1beta1.
std::uint64_t parts_of_request(const JsonNode& request, const DemandContext& context) {
  const std::string device_class = request["deviceClassName"].text_or_empty();
  // Admin access allocates nothing. It lets a monitor see devices that other pods are using.
  if (device_class.empty() || request["adminAccess"].is_true()) return 0;
  const std::uint32_t parts =
      parts_of_resource(std::string(device_class_prefix) + device_class, context);
  if (request["allocationMode"].text_or_empty() != "All")
    return times_capped(count_of(request["count"], 1), parts);
  return parts == 0 ? 0 : times_capped(context.gpus_per_node, chip_parts);
}

/// The GPU parts that the spec of a ResourceClaim requests.
std::uint64_t parts_of_claim(const JsonNode& spec, const DemandContext& context) {
  GpuTally out;
  for (const JsonNode& request : spec["devices"]["requests"].items_or_none()) {
    std::uint64_t parts =
        parts_of_request(request["exactly"].is_null() ? request : request["exactly"], context);
    // The scheduler does not know the licence, and may choose any alternative.
    for (const JsonNode& alternative : request["firstAvailable"].items_or_none())
      parts = std::max(parts, parts_of_request(alternative, context));
    out.add({.parts = parts});
  }
  return out.parts;
}

/// The GPUs in a pod's `resourceClaims`. A claim that does not exist yet counts as none.
GpuTally need_of_claims(const JsonNode& claims, const DemandContext& context) {
  GpuTally out;
  for (const JsonNode& claim : claims.items_or_none()) {
    const std::string shared = claim["resourceClaimName"].text_or_empty();
    const std::string per_pod = claim["resourceClaimTemplateName"].text_or_empty();
    if (!shared.empty()) {
      const JsonNode found = read_dra_object({{}, "resourceclaims", shared}, context.lookup);
      if (const std::uint64_t parts = parts_of_claim(found["spec"], context))
        out.shared[shared] = parts;
    } else if (!per_pod.empty()) {
      const JsonNode found =
          read_dra_object({{}, "resourceclaimtemplates", per_pod}, context.lookup);
      out.add({.parts = parts_of_claim(found["spec"]["spec"], context)});
    }
  }
  return out;
}

/// GPU parts, keyed by the name of the resource.
using ResourceParts = std::map<std::string, std::uint64_t, std::less<>>;

/// See parse_quantity. A missing field reads as 0.
std::uint64_t quantity_of(const JsonNode& node) {
  if (node.is_null()) return 0;
  std::string written = node.value().is_number() ? print_json(node.value()) : std::string();
  if (node.is_text()) written = node.text_or_empty();
  // The API server removes the sign from built-in kinds, but not from custom resources.
  if (written.starts_with('+')) written.erase(0, 1);
  const Result<std::uint64_t> units = parse_quantity(written);
  if (!units) node.store_problem(units.error());
  return units.value_or(0);
}

/// Raises each entry of `out` to the amount in the ResourceList.
void take_largest(const JsonNode& list, const DemandContext& context, ResourceParts& out) {
  for (const auto& [name, amount] : list.fields_or_none()) {
    const std::uint32_t parts = parts_of_resource(name, context);
    if (parts != 0) out[name] = std::max(out[name], times_capped(quantity_of(amount), parts));
  }
}

/// For extended resources the limit and the request are equal, and a manifest may give only one.
ResourceParts parts_of_container(const JsonNode& container, const DemandContext& context) {
  ResourceParts out;
  for (const char* const list : {"limits", "requests"})
    take_largest(container["resources"][list], context, out);
  return out;
}

/// The parts of one resource that a pod uses over its lifetime.
struct ResourceUse {
  std::uint64_t sidecars = 0;  ///< Used by sidecars.
  std::uint64_t peak = 0;      ///< The peak while init containers run.
  std::uint64_t running = 0;   ///< Used by regular containers.

  [[nodiscard]] std::uint64_t most() const { return std::max(peak, sidecars + running); }
};

}  // namespace

GpuTally& GpuTally::add(const GpuTally& other, std::uint64_t copies) {
  if (copies == 0) return *this;
  parts = plus_capped(parts, times_capped(other.parts, copies));
  pods = plus_capped(pods, times_capped(other.pods, copies));
  shared.insert(other.shared.begin(), other.shared.end());
  return *this;
}

GpuDemand GpuTally::total() const {
  GpuDemand out{parts, pods};
  for (const auto& [claim, claimed] : shared)
    out.parts = plus_capped(out.parts, claimed);
  return out;
}

std::uint64_t parts_of_list(const JsonNode& list, const DemandContext& context) {
  ResourceParts resources;
  take_largest(list, context, resources);
  std::uint64_t out = 0;
  for (const auto& [name, parts] : resources)
    out = plus_capped(out, parts);
  return out;
}

GpuTally need_of_pod(const JsonNode& spec, const DemandContext& context) {
  std::map<std::string, ResourceUse, std::less<>> uses;
  for (const JsonNode& container : spec["initContainers"].items_or_none()) {
    const bool is_sidecar = container["restartPolicy"].text_or_empty() == "Always";
    for (const auto& [name, parts] : parts_of_container(container, context)) {
      ResourceUse& use = uses[name];
      use.peak = std::max(use.peak, use.sidecars + parts);
      if (is_sidecar) use.sidecars = plus_capped(use.sidecars, parts);
    }
  }
  for (const JsonNode& container : spec["containers"].items_or_none()) {
    for (const auto& [name, parts] : parts_of_container(container, context))
      uses[name].running = plus_capped(uses[name].running, parts);
  }
  GpuTally out = need_of_claims(spec["resourceClaims"], context);
  for (const auto& [name, use] : uses)
    out.parts = plus_capped(out.parts, use.most());
  out.pods = out.total().parts > 0 ? 1 : 0;
  return out;
}

// Counts the GPUs that work together in each kind of workload. A kind is recognised by a field of
// its spec that the others don't have, so that all versions of its API are read alike.

namespace {

/// `count` pods from the `template` field of `parent`.
GpuTally pods_from(const JsonNode& parent, std::uint64_t count, const DemandContext& context) {
  return GpuTally().add(need_of_pod(parent["template"]["spec"], context), count);
}

GpuTally need_of_job(const JsonNode& spec, const DemandContext& context) {
  const std::uint64_t at_once =
      std::min(count_of(spec["parallelism"], 1), count_of(spec["completions"], count_max));
  return pods_from(spec, at_once, context);
}

GpuTally need_of_cron_job(const JsonNode& spec, const DemandContext& context) {
  const JsonNode job = spec["jobTemplate"]["spec"];
  return job["suspend"].is_true() ? GpuTally() : need_of_job(job, context);
}

/// Each replica of a Deployment, ReplicaSet, StatefulSet or DaemonSet runs by itself.
GpuTally need_of_template(const JsonNode& spec, const DemandContext& context) {
  if (spec["replicas"].is_null()) return need_of_job(spec, context);
  return pods_from(spec, std::min<std::uint64_t>(count_of(spec["replicas"], 1), 1), context);
}

constexpr std::size_t ordered_jobs_max = 64;

/// One entry of a JobSet's `replicatedJobs`.
struct ReplicatedJob {
  std::string name;
  GpuTally need;
  std::bitset<ordered_jobs_max> after;  ///< The entries that must complete before it starts.
};

/// A job can depend only on entries before it, and it inherits what they wait for.
std::bitset<ordered_jobs_max> completed_before(const JsonNode& job,
                                               const std::vector<ReplicatedJob>& earlier) {
  std::bitset<ordered_jobs_max> out;
  for (const JsonNode& dependency : job["dependsOn"].items_or_none()) {
    const auto found =
        std::ranges::find(earlier, dependency["name"].text_or_empty(), &ReplicatedJob::name);
    if (found == earlier.end()) continue;
    out |= found->after;
    if (dependency["status"].text_or_empty() == "Complete")
      out.set(static_cast<std::size_t>(found - earlier.begin()));
  }
  return out;
}

/// jobset.x-k8s.io. The result is the most that runs at the moment when one of the jobs starts.
GpuTally need_of_job_set(const JsonNode& spec, const DemandContext& context) {
  const std::vector<JsonNode> entries = spec["replicatedJobs"].items_or_none();
  std::vector<ReplicatedJob> jobs;
  GpuTally all;
  for (const JsonNode& entry : entries) {
    GpuTally need;
    need.add(need_of_job(entry["template"]["spec"], context), count_of(entry["replicas"], 1));
    all.add(need);
    if (jobs.size() < ordered_jobs_max) {
      jobs.push_back(
          {entry["name"].text_or_empty(), std::move(need), completed_before(entry, jobs)});
    }
  }
  if (entries.size() > ordered_jobs_max) return all;
  GpuTally peak;
  for (const ReplicatedJob& starting : jobs) {
    GpuTally running;
    for (std::size_t i = 0; i < jobs.size(); ++i)
      if (!starting.after[i] && (jobs[i].after & ~starting.after).none()) running.add(jobs[i].need);
    if (running.total().parts > peak.total().parts) peak = std::move(running);
  }
  return peak;
}

/// leaderworkerset.x-k8s.io. The groups are independent replicas, and `size` includes the leader.
GpuTally need_of_leader_group(const JsonNode& spec, const DemandContext& context) {
  if (count_of(spec["replicas"], 1) == 0) return {};
  const JsonNode group = spec["leaderWorkerTemplate"];
  const GpuTally worker = need_of_pod(group["workerTemplate"]["spec"], context);
  const JsonNode leader = group["leaderTemplate"];
  GpuTally out = leader.is_null() ? worker : need_of_pod(leader["spec"], context);
  return out.add(worker, std::max<std::uint64_t>(count_of(group["size"], 1), 1) - 1);
}

/// ray.io. The autoscaler grows a cluster by changing `replicas`, which is checked like any update.
GpuTally need_of_ray_cluster(const JsonNode& spec, const DemandContext& context) {
  if (spec["suspend"].is_true()) return {};
  GpuTally out = pods_from(spec["headGroupSpec"], 1, context);
  for (const JsonNode& group : spec["workerGroupSpecs"].items_or_none()) {
    if (group["suspend"].is_true()) continue;
    const std::uint64_t replicas =
        std::min(std::max(count_of(group["replicas"], 0), count_of(group["minReplicas"], 0)),
                 count_of(group["maxReplicas"], count_max));
    out.add(pods_from(group, times_capped(replicas, count_of(group["numOfHosts"], 1)), context));
  }
  return out;
}

GpuTally need_of_ray_job(const JsonNode& spec, const DemandContext& context) {
  return need_of_ray_cluster(spec["rayClusterSpec"], context);
}

GpuTally need_of_ray_service(const JsonNode& spec, const DemandContext& context) {
  return need_of_ray_cluster(spec["rayClusterConfig"], context);
}

/// A Volcano Job. `minAvailable` only says when the job starts; all tasks run if there is room.
GpuTally need_of_volcano_job(const JsonNode& spec, const DemandContext& context) {
  GpuTally out;
  for (const JsonNode& task : spec["tasks"].items_or_none())
    out.add(pods_from(task, count_of(task["replicas"], 0), context));
  return out;
}

/// A Volcano PodGroup.
GpuTally need_of_pod_group(const JsonNode& spec, const DemandContext& context) {
  return {parts_of_list(spec["minResources"], context), count_of(spec["minMember"], 1)};
}

GpuTally need_of_claim(const JsonNode& spec, const DemandContext& context) {
  return {.parts = parts_of_claim(spec, context)};
}

GpuTally need_of_claim_template(const JsonNode& spec, const DemandContext& context) {
  return need_of_claim(spec["spec"], context);
}

/// kubeflow.org. Each kind has a map of roles, such as `pytorchReplicaSpecs` or `mpiReplicaSpecs`.
GpuTally need_of_roles(const JsonNode& roles, const DemandContext& context) {
  GpuTally out;
  for (const auto& [name, role] : roles.fields_or_none())
    out.add(pods_from(role, count_of(role["replicas"], 1), context));
  return out;
}

struct WorkloadKind {
  std::string_view field;
  GpuTally (*need)(const JsonNode& spec, const DemandContext& context);
};

constexpr auto workload_kinds = std::to_array<WorkloadKind>({
    {"containers", need_of_pod},
    {"template", need_of_template},
    {"jobTemplate", need_of_cron_job},
    {"replicatedJobs", need_of_job_set},
    {"leaderWorkerTemplate", need_of_leader_group},
    {"headGroupSpec", need_of_ray_cluster},
    {"rayClusterSpec", need_of_ray_job},
    {"rayClusterConfig", need_of_ray_service},
    {"tasks", need_of_volcano_job},
    {"minResources", need_of_pod_group},
    {"devices", need_of_claim},
    {"spec", need_of_claim_template},
});

}  // namespace

GpuDemand need_of_object(const JsonNode& object, const DemandContext& context) {
  const JsonNode spec = object["spec"];
  if (spec["suspend"].is_true() || spec["runPolicy"]["suspend"].is_true()) return {};
  for (const auto& [name, field] : spec.fields_or_none())
    if (name.ends_with("ReplicaSpecs")) return need_of_roles(field, context).total();
  for (const WorkloadKind& kind : workload_kinds)
    if (!spec[kind.field].is_null()) return kind.need(spec, context).total();
  return {};
}

// Finds the gang that an object belongs to, from its owner references, labels and annotations.

namespace {

struct GangKind {
  std::string_view group;
  std::string_view kind;
  std::string_view resource;
  /// For kinds that own their pods through a Job or StatefulSet: the label that names the gang.
  std::string_view label = {};
  std::string_view version = {};
};

/// packaging/kubernetes/webhook.yaml grants the right to read each of these.
constexpr auto gang_kinds = std::to_array<GangKind>({
    {"jobset.x-k8s.io", "JobSet", "jobsets", "jobset.sigs.k8s.io/jobset-name", "v1alpha2"},
    {"leaderworkerset.x-k8s.io", "LeaderWorkerSet", "leaderworkersets",
     "leaderworkerset.sigs.k8s.io/name", "v1"},
    {"kubeflow.org", "PyTorchJob", "pytorchjobs"},
    {"kubeflow.org", "TFJob", "tfjobs"},
    {"kubeflow.org", "MPIJob", "mpijobs"},
    {"kubeflow.org", "XGBoostJob", "xgboostjobs"},
    {"kubeflow.org", "PaddleJob", "paddlejobs"},
    {"kubeflow.org", "JAXJob", "jaxjobs"},
    {"ray.io", "RayCluster", "rayclusters"},
    {"batch.volcano.sh", "Job", "jobs"},
});

/// The name is empty if the object has no owner of this kind.
ObjectAddress owner_address(const JsonNode& metadata, const GangKind& kind) {
  const std::string group = std::string(kind.group) + "/";
  const std::string resource(kind.resource);
  for (const JsonNode& owner : metadata["ownerReferences"].items_or_none()) {
    const std::string api = owner["apiVersion"].text_or_empty();
    if (owner["kind"].text_or_empty() == kind.kind && api.starts_with(group))
      return {api, resource, owner["name"].text_or_empty()};
  }
  if (kind.label.empty()) return {};
  return {group + std::string(kind.version), resource,
          metadata["labels"][kind.label].text_or_empty()};
}

/// Without `minResources`, a PodGroup says only how many pods it has, so they are taken to be
/// alike.
Gang find_pod_group(const JsonNode& metadata, const GpuDemand& own, const DemandContext& context) {
  std::string name = metadata["annotations"]["scheduling.k8s.io/group-name"].text_or_empty();
  if (name.empty())
    name = metadata["annotations"]["scheduling.volcano.sh/group-name"].text_or_empty();
  const JsonNode group = context.lookup.read({"scheduling.volcano.sh/v1beta1", "podgroups", name});
  if (group.is_null()) return {};
  const std::uint64_t members = count_of(group["spec"]["minMember"], 1);
  GpuDemand need = need_of_object(group, context);
  if (need.parts == 0 && own.pods == 1) need = {times_capped(own.parts, members), members};
  return {"PodGroup " + name, need};
}

}  // namespace

Gang find_gang(const JsonNode& object, const GpuDemand& own, const DemandContext& context) {
  const JsonNode metadata = object["metadata"];
  for (const GangKind& kind : gang_kinds) {
    const ObjectAddress address = owner_address(metadata, kind);
    const JsonNode owner = context.lookup.read(address);
    if (!owner.is_null())
      return {std::string(kind.kind) + " " + address.name, need_of_object(owner, context)};
  }
  return find_pod_group(metadata, own, context);
}

}  // namespace daymark::kubernetes
