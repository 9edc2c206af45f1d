// Counts the GPUs in the claims of Dynamic Resource Allocation (k8s.io/api/resource, Kubernetes
// 1.32 to 1.34).
#include <algorithm>

#include "daymark/base/text.h"
#include "daymark/gate/kubernetes/gpu_demand_internal.h"

namespace daymark::kubernetes {

namespace {

/// With this prefix, the name of a device class is also a resource name (KEP-5004).
constexpr std::string_view device_class_prefix = "deviceclass.resource.kubernetes.io/";

/// Tries each version of the API, because a cluster serves only some of them.
ObjectField read_dra_object(ObjectAddress address, ObjectLookup& lookup) {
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
  const ObjectField spec =
      read_dra_object({{}, "deviceclasses", name, false}, context.lookup)["spec"];
  if (const std::uint32_t parts = context.names.parts_of(spec["extendedResourceName"].text()))
    return parts;
  for (const ObjectField& selector : spec["selectors"].items()) {
    const std::string driver = driver_in_selector(selector["cel"]["expression"].text());
    if (!driver.empty()) return context.names.parts_of(std::string(device_class_prefix) + driver);
  }
  return 0;
}

/// `request` is an ExactDeviceRequest, a DeviceSubRequest, or a DeviceRequest of v1beta1.
std::uint64_t parts_of_request(const ObjectField& request, const DemandContext& context) {
  const std::string device_class = request["deviceClassName"].text();
  // Admin access allocates nothing. It lets a monitor see devices that other pods are using.
  if (device_class.empty() || request["adminAccess"].is_true()) return 0;
  const std::uint32_t parts =
      parts_of_resource(std::string(device_class_prefix) + device_class, context);
  if (request["allocationMode"].text() != "All")
    return times_capped(request["count"].count(1), parts);
  return parts == 0 ? 0 : times_capped(context.gpus_per_node, chip_parts);
}

}  // namespace

std::uint32_t parts_of_resource(const std::string& name, const DemandContext& context) {
  if (!name.starts_with(device_class_prefix) || context.names.lists(name))
    return context.names.parts_of(name);
  return parts_of_unlisted_class(name.substr(device_class_prefix.size()), context);
}

std::uint64_t parts_of_claim(const ObjectField& spec, const DemandContext& context) {
  GpuTally out;
  for (const ObjectField& request : spec["devices"]["requests"].items()) {
    std::uint64_t parts =
        parts_of_request(request["exactly"].exists() ? request["exactly"] : request, context);
    // The scheduler does not know the licence, and may choose any alternative.
    for (const ObjectField& alternative : request["firstAvailable"].items())
      parts = std::max(parts, parts_of_request(alternative, context));
    out.add({.parts = parts});
  }
  return out.parts;
}

GpuTally need_of_claims(const ObjectField& claims, const DemandContext& context) {
  GpuTally out;
  for (const ObjectField& claim : claims.items()) {
    const std::string shared = claim["resourceClaimName"].text();
    const std::string per_pod = claim["resourceClaimTemplateName"].text();
    if (!shared.empty()) {
      const ObjectField found = read_dra_object({{}, "resourceclaims", shared}, context.lookup);
      if (const std::uint64_t parts = parts_of_claim(found["spec"], context))
        out.shared[shared] = parts;
    } else if (!per_pod.empty()) {
      const ObjectField found =
          read_dra_object({{}, "resourceclaimtemplates", per_pod}, context.lookup);
      out.add({.parts = parts_of_claim(found["spec"]["spec"], context)});
    }
  }
  return out;
}

}  // namespace daymark::kubernetes
