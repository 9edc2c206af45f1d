// Counts the GPUs that work together in each kind of workload. A kind is recognised by a field of
// its spec that the others don't have, so that all versions of its API are read alike.
#include <algorithm>
#include <array>
#include <bitset>

#include "daymark/gate/kubernetes/gpu_demand_internal.h"

namespace daymark::kubernetes {

namespace {

/// `count` pods from the `template` field of `parent`.
GpuTally pods_from(const ObjectField& parent, std::uint64_t count, const DemandContext& context) {
  return GpuTally().add(need_of_pod(parent["template"]["spec"], context), count);
}

GpuTally need_of_job(const ObjectField& spec, const DemandContext& context) {
  const std::uint64_t at_once =
      std::min(spec["parallelism"].count(1), spec["completions"].count(count_max));
  return pods_from(spec, at_once, context);
}

GpuTally need_of_cron_job(const ObjectField& spec, const DemandContext& context) {
  const ObjectField job = spec["jobTemplate"]["spec"];
  return job["suspend"].is_true() ? GpuTally() : need_of_job(job, context);
}

/// Each replica of a Deployment, ReplicaSet, StatefulSet or DaemonSet runs by itself.
GpuTally need_of_template(const ObjectField& spec, const DemandContext& context) {
  if (!spec["replicas"].exists()) return need_of_job(spec, context);
  return pods_from(spec, std::min<std::uint64_t>(spec["replicas"].count(1), 1), context);
}

constexpr std::size_t ordered_jobs_max = 64;

/// One entry of a JobSet's `replicatedJobs`.
struct ReplicatedJob {
  std::string name;
  GpuTally need;
  std::bitset<ordered_jobs_max> after;  ///< The entries that must complete before it starts.
};

/// A job can depend only on entries before it, and it inherits what they wait for.
std::bitset<ordered_jobs_max> completed_before(const ObjectField& job,
                                               const std::vector<ReplicatedJob>& earlier) {
  std::bitset<ordered_jobs_max> out;
  for (const ObjectField& dependency : job["dependsOn"].items()) {
    const auto found = std::ranges::find(earlier, dependency["name"].text(), &ReplicatedJob::name);
    if (found == earlier.end()) continue;
    out |= found->after;
    if (dependency["status"].text() == "Complete")
      out.set(static_cast<std::size_t>(found - earlier.begin()));
  }
  return out;
}

/// jobset.x-k8s.io. The result is the most that runs at the moment when one of the jobs starts.
GpuTally need_of_job_set(const ObjectField& spec, const DemandContext& context) {
  const std::vector<ObjectField> entries = spec["replicatedJobs"].items();
  std::vector<ReplicatedJob> jobs;
  GpuTally all;
  for (const ObjectField& entry : entries) {
    GpuTally need;
    need.add(need_of_job(entry["template"]["spec"], context), entry["replicas"].count(1));
    all.add(need);
    if (jobs.size() < ordered_jobs_max)
      jobs.push_back({entry["name"].text(), std::move(need), completed_before(entry, jobs)});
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
GpuTally need_of_leader_group(const ObjectField& spec, const DemandContext& context) {
  if (spec["replicas"].count(1) == 0) return {};
  const ObjectField group = spec["leaderWorkerTemplate"];
  const GpuTally worker = need_of_pod(group["workerTemplate"]["spec"], context);
  const ObjectField leader = group["leaderTemplate"];
  GpuTally out = leader.exists() ? need_of_pod(leader["spec"], context) : worker;
  return out.add(worker, std::max<std::uint64_t>(group["size"].count(1), 1) - 1);
}

/// ray.io. The autoscaler grows a cluster by changing `replicas`, which is checked like any update.
GpuTally need_of_ray_cluster(const ObjectField& spec, const DemandContext& context) {
  if (spec["suspend"].is_true()) return {};
  GpuTally out = pods_from(spec["headGroupSpec"], 1, context);
  for (const ObjectField& group : spec["workerGroupSpecs"].items()) {
    if (group["suspend"].is_true()) continue;
    const std::uint64_t replicas =
        std::min(std::max(group["replicas"].count(0), group["minReplicas"].count(0)),
                 group["maxReplicas"].count(count_max));
    out.add(pods_from(group, times_capped(replicas, group["numOfHosts"].count(1)), context));
  }
  return out;
}

GpuTally need_of_ray_job(const ObjectField& spec, const DemandContext& context) {
  return need_of_ray_cluster(spec["rayClusterSpec"], context);
}

GpuTally need_of_ray_service(const ObjectField& spec, const DemandContext& context) {
  return need_of_ray_cluster(spec["rayClusterConfig"], context);
}

/// A Volcano Job. `minAvailable` only says when the job starts; all tasks run if there is room.
GpuTally need_of_volcano_job(const ObjectField& spec, const DemandContext& context) {
  GpuTally out;
  for (const ObjectField& task : spec["tasks"].items())
    out.add(pods_from(task, task["replicas"].count(0), context));
  return out;
}

/// A Volcano PodGroup.
GpuTally need_of_pod_group(const ObjectField& spec, const DemandContext& context) {
  return {parts_of_list(spec["minResources"], context), spec["minMember"].count(1)};
}

GpuTally need_of_claim(const ObjectField& spec, const DemandContext& context) {
  return {.parts = parts_of_claim(spec, context)};
}

GpuTally need_of_claim_template(const ObjectField& spec, const DemandContext& context) {
  return need_of_claim(spec["spec"], context);
}

/// kubeflow.org. Each kind has a map of roles, such as `pytorchReplicaSpecs` or `mpiReplicaSpecs`.
GpuTally need_of_roles(const ObjectField& roles, const DemandContext& context) {
  GpuTally out;
  for (const auto& [name, role] : roles.fields())
    out.add(pods_from(role, role["replicas"].count(1), context));
  return out;
}

struct WorkloadKind {
  std::string_view field;
  GpuTally (*need)(const ObjectField& spec, const DemandContext& context);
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

GpuDemand need_of_object(const ObjectField& object, const DemandContext& context) {
  const ObjectField spec = object["spec"];
  if (spec["suspend"].is_true() || spec["runPolicy"]["suspend"].is_true()) return {};
  for (const auto& [name, field] : spec.fields())
    if (name.ends_with("ReplicaSpecs")) return need_of_roles(field, context).total();
  for (const WorkloadKind& kind : workload_kinds)
    if (spec[kind.field].exists()) return kind.need(spec, context).total();
  return {};
}

}  // namespace daymark::kubernetes
