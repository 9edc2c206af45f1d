#include <algorithm>
#include <functional>
#include <map>

#include "daymark/gate/kubernetes/gpu_demand_internal.h"

namespace daymark::kubernetes {

namespace {

using nlohmann::json;

/// A cap that is larger than any cluster, and small enough to prevent overflow.
constexpr std::uint64_t count_max = std::uint64_t{1} << 50U;

std::uint64_t times_capped(std::uint64_t a, std::uint64_t b) {
  return a != 0 && b > count_max / a ? count_max : a * b;
}

using Units = std::map<std::string, std::uint64_t, std::less<>>;

/// The GPUs that one container requests. For extended resources the limit and the request are
/// equal, and a manifest may give only one of them.
Result<Units> units_of(const json& container, const AcceleratorNames& names) {
  Units out;
  for (const char* const list : {"limits", "requests"}) {
    const json& requested = field_of(field_of(container, "resources"), list);
    if (!requested.is_object()) continue;
    for (const auto& [name, quantity] : requested.items()) {
      if (names.parts_of(name) == 0) continue;
      DAYMARK_TRY(
          const std::uint64_t units,
          parse_quantity(quantity.is_string() ? quantity.get<std::string>() : quantity.dump()));
      out[name] = std::max(out[name], units);
    }
  }
  return out;
}

/// The units of one resource that a pod uses over its lifetime.
struct ResourceUse {
  std::uint64_t sidecars = 0;  ///< Used by sidecars.
  std::uint64_t peak = 0;      ///< The peak while init containers run.
  std::uint64_t running = 0;   ///< Used by regular containers.

  [[nodiscard]] std::uint64_t most() const { return std::max(peak, sidecars + running); }
};

using ResourceUses = std::map<std::string, ResourceUse, std::less<>>;

Result<void> add_init_container(const json& container, const AcceleratorNames& names,
                                ResourceUses& out) {
  const bool is_sidecar = field_of(container, "restartPolicy") == "Always";
  DAYMARK_TRY(const Units requested, units_of(container, names));
  for (const auto& [name, units] : requested) {
    ResourceUse& use = out[name];
    use.peak = std::max(use.peak, use.sidecars + units);
    use.sidecars += is_sidecar ? units : 0;
  }
  return ok();
}

/// The number of pods from a template that run at once.
std::uint64_t pods_of(const json& spec) {
  if (spec.contains("replicas")) return count_field(spec, "replicas", 1);
  return std::min(count_field(spec, "parallelism", 1), count_field(spec, "completions", count_max));
}

}  // namespace

const json& field_of(const json& object, const char* name) {
  static const json none;
  const auto found = object.is_object() ? object.find(name) : object.end();
  return found == object.end() ? none : *found;
}

std::string text_field(const json& object, const char* name) {
  const json& value = field_of(object, name);
  return value.is_string() ? value.get<std::string>() : std::string();
}

std::uint64_t count_field(const json& object, const char* name, std::uint64_t otherwise) {
  const json& value = field_of(object, name);
  if (!value.is_number_integer()) return otherwise;
  const bool is_negative = !value.is_number_unsigned() && value.get<std::int64_t>() < 0;
  return is_negative ? 0 : std::min(value.get<std::uint64_t>(), count_max);
}

Result<GpuDemand> need_of_pod(const json& spec, const AcceleratorNames& names) {
  ResourceUses uses;
  for (const json& container : field_of(spec, "initContainers"))
    DAYMARK_CHECK(add_init_container(container, names, uses));
  for (const json& container : field_of(spec, "containers")) {
    DAYMARK_TRY(const Units requested, units_of(container, names));
    for (const auto& [name, units] : requested)
      uses[name].running += units;
  }
  GpuDemand out{.pods = 1};
  for (const auto& [name, use] : uses)
    out.parts += times_capped(use.most(), names.parts_of(name));
  return out;
}

Result<GpuDemand> need_of_pods(const json& spec, std::uint64_t pods,
                               const AcceleratorNames& names) {
  DAYMARK_TRY(const GpuDemand one, need_of_pod(spec, names));
  return GpuDemand{times_capped(one.parts, pods), pods};
}

Result<GpuDemand> need_of_object(const json& object, const AcceleratorNames& names) {
  const json& spec = field_of(object, "spec");
  if (spec.contains("jobTemplate")) return need_of_object(field_of(spec, "jobTemplate"), names);
  const json& pod = field_of(field_of(spec, "template"), "spec");
  return pod.is_null() ? need_of_pod(spec, names) : need_of_pods(pod, pods_of(spec), names);
}

}  // namespace daymark::kubernetes
