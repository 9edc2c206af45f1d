#include <algorithm>
#include <functional>
#include <map>

#include "daymark/gate/kubernetes/gpu_demand_internal.h"

namespace daymark::kubernetes {

namespace {

std::uint64_t plus_capped(std::uint64_t a, std::uint64_t b) {
  return std::min(a + b, count_max);
}

/// GPU parts, keyed by the name of the resource.
using ResourceParts = std::map<std::string, std::uint64_t, std::less<>>;

/// Raises each entry of `out` to the amount in the ResourceList.
void take_largest(const ObjectField& list, const DemandContext& context, ResourceParts& out) {
  for (const auto& [name, amount] : list.fields()) {
    const std::uint32_t parts = parts_of_resource(name, context);
    if (parts != 0) out[name] = std::max(out[name], times_capped(amount.quantity(), parts));
  }
}

/// For extended resources the limit and the request are equal, and a manifest may give only one.
ResourceParts parts_of_container(const ObjectField& container, const DemandContext& context) {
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

std::uint64_t times_capped(std::uint64_t a, std::uint64_t b) {
  return a != 0 && b > count_max / a ? count_max : a * b;
}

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

std::uint64_t parts_of_list(const ObjectField& list, const DemandContext& context) {
  ResourceParts resources;
  take_largest(list, context, resources);
  std::uint64_t out = 0;
  for (const auto& [name, parts] : resources)
    out = plus_capped(out, parts);
  return out;
}

GpuTally need_of_pod(const ObjectField& spec, const DemandContext& context) {
  std::map<std::string, ResourceUse, std::less<>> uses;
  for (const ObjectField& container : spec["initContainers"].items()) {
    const bool is_sidecar = container["restartPolicy"].text() == "Always";
    for (const auto& [name, parts] : parts_of_container(container, context)) {
      ResourceUse& use = uses[name];
      use.peak = std::max(use.peak, use.sidecars + parts);
      if (is_sidecar) use.sidecars = plus_capped(use.sidecars, parts);
    }
  }
  for (const ObjectField& container : spec["containers"].items()) {
    for (const auto& [name, parts] : parts_of_container(container, context))
      uses[name].running = plus_capped(uses[name].running, parts);
  }
  GpuTally out = need_of_claims(spec["resourceClaims"], context);
  for (const auto& [name, use] : uses)
    out.parts = plus_capped(out.parts, use.most());
  out.pods = out.total().parts > 0 ? 1 : 0;
  return out;
}

}  // namespace daymark::kubernetes
