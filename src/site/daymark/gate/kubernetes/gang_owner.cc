// Finds the gang that an object belongs to, from its owner references, labels and annotations.
#include <array>

#include "daymark/gate/kubernetes/gpu_demand_internal.h"

namespace daymark::kubernetes {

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
ObjectAddress owner_address(const ObjectField& metadata, const GangKind& kind) {
  const std::string group = std::string(kind.group) + "/";
  const std::string resource(kind.resource);
  for (const ObjectField& owner : metadata["ownerReferences"].items()) {
    const std::string api = owner["apiVersion"].text();
    if (owner["kind"].text() == kind.kind && api.starts_with(group))
      return {api, resource, owner["name"].text()};
  }
  if (kind.label.empty()) return {};
  return {group + std::string(kind.version), resource, metadata["labels"][kind.label].text()};
}

/// Without `minResources`, a PodGroup says only how many pods it has, so they are taken to be
/// alike.
Gang find_pod_group(const ObjectField& metadata, const GpuDemand& own,
                    const DemandContext& context) {
  std::string name = metadata["annotations"]["scheduling.k8s.io/group-name"].text();
  if (name.empty()) name = metadata["annotations"]["scheduling.volcano.sh/group-name"].text();
  const ObjectField group =
      context.lookup.read({"scheduling.volcano.sh/v1beta1", "podgroups", name});
  if (!group.exists()) return {};
  const std::uint64_t members = group["spec"]["minMember"].count(1);
  GpuDemand need = need_of_object(group, context);
  if (need.parts == 0 && own.pods == 1) need = {times_capped(own.parts, members), members};
  return {"PodGroup " + name, need};
}

}  // namespace

Gang find_gang(const ObjectField& object, const GpuDemand& own, const DemandContext& context) {
  const ObjectField metadata = object["metadata"];
  for (const GangKind& kind : gang_kinds) {
    const ObjectAddress address = owner_address(metadata, kind);
    const ObjectField owner = context.lookup.read(address);
    if (owner.exists())
      return {std::string(kind.kind) + " " + address.name, need_of_object(owner, context)};
  }
  return find_pod_group(metadata, own, context);
}

}  // namespace daymark::kubernetes
