// Reads the nodes in the output of `kubectl get nodes -o json`, and counts their physical
// accelerators.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/catalog/cards.h"
#include "daymark/inventory/list/cluster_nodes_internal.h"
#include "daymark/inventory/list/json_items_internal.h"
#include "daymark/inventory/list/readers_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census::internal {
namespace {

using NodeFields = std::map<std::string_view, std::string_view>;

/// An Atlas server can hold this many Ascend 310 chips, with four on each card.
constexpr std::uint32_t ascend_310_chips_max = 64;

struct NodeResource {
  std::string_view name;
  ResourceMeaning meaning;
  std::uint32_t amount = 0;  ///< It is 0 for an amount that is no count, such as "640Gi".
  bool is_allocatable = true;
};

using NodeResources = std::vector<NodeResource>;

NodeFields fields_below(const JsonItem& node, std::string_view prefix) {
  NodeFields out;
  for (const auto& [path, value] : node.values)
    if (path.starts_with(prefix)) out.emplace(std::string_view(path).substr(prefix.size()), value);
  return out;
}

/// Returns the value of the first of `names` that is present. They are separated by spaces.
std::string_view first_field(const NodeFields& fields, std::string_view names) {
  for (const std::string_view name : split_tokens(names))
    if (const auto found = fields.find(name); found != fields.end()) return found->second;
  return {};
}

class KubernetesCounter {
 public:
  explicit KubernetesCounter(const JsonItem& node)
      : node_(node), labels_(fields_below(node, "metadata/labels/")) {}

  NodeDevices run() {
    read_resources();
    read_registers();
    if (label_number(nvidia_count_labels) > 0) resources_.try_emplace("NVIDIA");
    for (const auto& [vendor, resources] : resources_)
      if (!vendor.empty() && !registered_.contains(vendor)) count_vendor(vendor, resources);
    // A scheduler's own resources describe the same devices as the vendor's.
    if (out_.groups.empty() && resources_.contains("")) count_vendor("", resources_.at(""));
    out_.count_cards();
    if (!out_.has_accelerators()) report_missing_count();
    return std::move(out_);
  }

 private:
  static constexpr std::string_view nvidia_count_labels =
      "nvidia.com/gpu.count aliyun.accelerator/nvidia_count";

  [[nodiscard]] std::string_view label(std::string_view names) const {
    return first_field(labels_, names);
  }

  [[nodiscard]] std::uint32_t label_number(std::string_view names) const {
    const std::uint32_t number = parse_digits(label(names)).value_or(0);
    return number <= node_devices_max ? number : 0;
  }

  [[nodiscard]] std::string_view model_label(std::string_view vendor) const {
    if (vendor == "AMD") return label("amd.com/gpu.product-name beta.amd.com/gpu.product-name");
    if (vendor == "Huawei") return label("node.kubernetes.io/npu.chip.name");
    if (vendor != "NVIDIA" && !vendor.empty()) return {};
    return label(
        "nvidia.com/gpu.product aliyun.accelerator/nvidia_name cloud.google.com/gke-accelerator");
  }

  /// The capacity includes unhealthy devices, which still belong in an inventory.
  void read_resources() {
    const NodeFields allocatable = fields_below(node_, "status/allocatable/");
    NodeFields capacity = fields_below(node_, "status/capacity/");
    capacity.insert(allocatable.begin(), allocatable.end());
    // The Neuron plugin offers the same devices under two names.
    if (capacity.contains("aws.amazon.com/neuron")) capacity.erase("aws.amazon.com/neurondevice");
    for (const auto& [name, value] : capacity) {
      NodeResource resource{name, meaning_of_resource(name),
                            parse_resource_quantity(value).value_or(0)};
      const ResourceRole role = resource.meaning.role;
      if (value == "0" && role == ResourceRole::device) empty_resource_ = name;
      if (value == "0" || role == ResourceRole::unrelated) continue;
      if (role == ResourceRole::unknown) {
        out_.remark(NodeFinding::unknown_resource, name);
        continue;
      }
      const auto usable = parse_resource_quantity(first_field(allocatable, name));
      if (role == ResourceRole::device && usable && *usable < resource.amount)
        out_.remark(NodeFinding::unhealthy, name, resource.amount - *usable);
      resource.is_allocatable = usable != 0U;
      resources_[resource.meaning.vendor].push_back(std::move(resource));
    }
  }

  void read_registers() {
    for (const auto& [name, value] : fields_below(node_, "metadata/annotations/")) {
      const auto vendor = vendor_of_register(name);
      if (!vendor) continue;
      const auto devices = parse_register(value);
      if (devices && devices->empty()) continue;
      if (devices && devices->size() <= node_devices_max) {
        take_register(name, *vendor, *devices);
      } else if (*vendor == "NVIDIA" && label_number(nvidia_count_labels) > 0) {
        continue;
      } else {
        out_.remark(NodeFinding::count_missing, name);
      }
      // The annotation of an unknown vendor may describe any of the resources.
      for (const auto& [other, resources] : resources_)
        if (vendor->empty()) registered_.insert(other);
      registered_.insert(*vendor);
    }
  }

  /// Two schedulers may register the same device. Short IDs are unique only in one annotation.
  void take_register(std::string_view name, std::string_view vendor,
                     const std::vector<RegisteredDevice>& devices) {
    constexpr std::size_t unique_id_bytes = 16;
    for (const RegisteredDevice& device : devices) {
      const bool is_unique = device.id.size() >= unique_id_bytes;
      if (is_unique && !device_ids_.insert(device.id).second) continue;
      std::string_view model = device.model;
      if (model.starts_with("NVIDIA-")) model.remove_prefix(model.find('-') + 1);
      out_.add(vendor, model.empty() ? model_label(vendor) : model, 1);
    }
    out_.remark(NodeFinding::slices_converted, name);
    const std::uint32_t labelled = label_number(nvidia_count_labels);
    if (vendor == "NVIDIA" && labelled > devices.size() && !single_mig_profile(1))
      out_.remark(NodeFinding::counts_differ, fmt::format("nvidia.com/gpu.count, {}", name));
  }

  void count_vendor(std::string_view vendor, const NodeResources& resources) {
    if (vendor == "NVIDIA") return count_nvidia(resources);
    NodeResources slices;
    const std::uint64_t before = out_.total();
    bool has_devices = false;
    for (const NodeResource& resource : resources) {
      const ResourceRole role = resource.meaning.role;
      if (vendor == "AMD" && (role == ResourceRole::device || role == ResourceRole::slice)) {
        count_amd(resource);
      } else if (role == ResourceRole::device) {
        if (!count_intel_cards(resource)) count_plain(resource, resource.amount);
      } else if (role == ResourceRole::slice) {
        slices.push_back(resource);
      }
      has_devices = has_devices || role == ResourceRole::device;
    }
    if (vendor == "Huawei" && count_ascend_slices(slices)) return;
    if (!has_devices && out_.total() == before && count_by_cores(resources)) return;
    // These schedulers divide the devices that were counted above.
    if (vendor.empty() && out_.total() > before) return;
    for (const NodeResource& slice : slices)
      out_.remark(NodeFinding::slices_uncounted, slice.name, slice.amount);
    if (!out_.has_accelerators()) out_.remark(NodeFinding::count_missing, resources.front().name);
  }

  /// A number that no server can hold means that the devices are shared, although nothing says so.
  void count_plain(const NodeResource& resource, std::uint32_t count) {
    const ResourceMeaning& meaning = resource.meaning;
    const bool is_small_chip = meaning.model.starts_with("Ascend310");
    if (count == 0) return out_.remark(NodeFinding::count_missing, resource.name);
    if (count > (is_small_chip ? ascend_310_chips_max : node_devices_usual_max))
      return out_.remark(NodeFinding::slices_uncounted, resource.name, count);
    const std::string_view model = model_label(meaning.vendor);
    out_.add(meaning.vendor,
             model.empty() ? std::string(meaning.model)
                           : catalog::card_name(model, catalog::is_die_name(model) ? 2 : 1),
             count);
  }

  /// Returns false, without a remark, if the amount is no multiple of `per_device`.
  bool count_divided(const NodeResource& resource, std::uint32_t per_device) {
    if (per_device == 0 || resource.amount == 0 || resource.amount % per_device != 0) return false;
    if (per_device > 1) out_.remark(NodeFinding::slices_converted, resource.name);
    count_plain(resource, resource.amount / per_device);
    return true;
  }

  /// Intel's plugin offers each GPU once for each container that may share it. Its labels, such as
  /// "gpu.intel.com/device-id.0380-0bd5.count", count the cards. Returns false without them.
  bool count_intel_cards(const NodeResource& resource) {
    if (!resource.name.starts_with("gpu.intel.com/")) return false;
    std::uint32_t cards = 0;
    for (const auto& [name, value] : labels_) {
      if (name.starts_with("gpu.intel.com/device-id.") && name.ends_with(".count"))
        cards += label_number(name);
    }
    return cards > 0 &&
           count_divided(resource, resource.amount % cards == 0 ? resource.amount / cards : 0);
  }

  void count_amd(const NodeResource& resource) {
    const std::string_view mode =
        resource.name == "amd.com/gpu"
            ? label("amd.com/compute-memory-partition amd.com/gpu.compute-memory-partition")
            : resource.name.substr(resource.name.find('/') + 1);
    const std::uint32_t partitions = catalog::amd_partitions_per_gpu(mode, model_label("AMD"));
    const bool is_other_slice = resource.meaning.role == ResourceRole::slice && partitions == 1;
    if (is_other_slice || !count_divided(resource, partitions))
      out_.remark(NodeFinding::slices_uncounted, resource.name, resource.amount);
  }

  /// Ascend's plugin states the AI cores of one chip in a label such as "Ascend910B-20".
  [[nodiscard]] std::uint32_t ascend_cores_per_chip() const {
    const std::string_view type = label("servertype");
    return parse_digits(type.substr(type.rfind('-') + 1)).value_or(0);
  }

  /// A virtual NPU such as "Ascend310P-2c.1cpu" has two AI cores of a chip that is not offered
  /// whole.
  bool count_ascend_slices(const NodeResources& slices) {
    if (slices.empty()) return false;
    NodeResource sum = slices.front();
    const std::string_view name = sum.name.substr(sum.name.find('/') + 1);
    sum.meaning.model = name.substr(0, name.find('-'));
    sum.amount = 0;
    for (const NodeResource& slice : slices) {
      const auto words = split_tokens(slice.name.substr(slice.name.find('/') + 1), "-.");
      if (words.size() < 2 || !is_listed_word(words[0], sum.meaning.model)) return false;
      const auto cores = parse_digits(trim_right(words[1], "c"));
      if (!cores || *cores > node_devices_max || slice.amount > node_devices_max) return false;
      sum.amount += *cores * slice.amount;
    }
    const std::uint32_t cores = ascend_cores_per_chip();
    return count_divided(sum, cores == 0 && sum.meaning.model == "Ascend310P" ? 8 : cores);
  }

  bool count_by_cores(const NodeResources& resources) {
    return std::ranges::any_of(resources, [&](const NodeResource& resource) {
      if (resource.meaning.role != ResourceRole::cores) return false;
      const bool is_ascend = resource.name == "huawei.com/npu-core";
      return count_divided(resource,
                           is_ascend ? ascend_cores_per_chip() : resource.meaning.units_per_device);
    });
  }

  /// With the MIG strategy "single", nvidia.com/gpu and its labels describe slices.
  [[nodiscard]] std::optional<catalog::MigSlices> single_mig_profile(std::uint32_t count) const {
    if (const auto own = catalog::find_mig_profile(label("nvidia.com/gpu.product"), count))
      return own;
    const bool is_single = label("nvidia.com/mig.strategy") == "single";
    if (is_single && label("nvidia.com/gpu.product").empty())
      return catalog::find_mig_profile(label("nvidia.com/mig.config"), count);
    return catalog::find_mig_profile(label("cloud.google.com/gke-gpu-partition-size"), count);
  }

  /// Undoes time slicing and MPS. Returns nothing for shares whose number per device is unknown.
  [[nodiscard]] std::optional<std::uint32_t> without_replicas(const NodeResource& resource) const {
    std::string_view name = resource.name;
    const bool is_renamed = name.ends_with(".shared");
    if (is_renamed) name = name.substr(0, name.rfind('.'));
    const std::uint32_t replicas = label_number(
        fmt::format("{}.replicas cloud.google.com/gke-max-shared-clients-per-gpu", name));
    if (replicas > 1) {
      return resource.amount % replicas == 0 ? std::optional(resource.amount / replicas)
                                             : std::nullopt;
    }
    const bool is_shared = is_renamed || label(fmt::format("{}.product", name)).ends_with("SHARED");
    return is_shared ? std::nullopt : std::optional(resource.amount);
  }

  void count_nvidia(const NodeResources& resources) {
    NodeResources whole;
    NodeResources slices;
    for (const NodeResource& resource : resources) {
      const ResourceRole role = resource.meaning.role;
      if (role == ResourceRole::device || resource.name == "nvidia.com/gpu.shared") {
        whole.push_back(resource);
      } else if (role == ResourceRole::slice) {
        slices.push_back(resource);
      }
    }
    const std::uint32_t labelled = label_number("nvidia.com/gpu.count");
    const bool is_labelled_as_slice = label("nvidia.com/gpu.product").contains("-MIG") ||
                                      !label("nvidia.com/gpu.slices.gi").empty();
    if (is_labelled_as_slice || single_mig_profile(1)) {
      count_single_mig(whole, labelled);
    } else if (label_number(nvidia_count_labels) > 0) {
      count_by_label(whole, slices);
    } else if (!count_by_cores(resources)) {  // A plugin with cores multiplies nvidia.com/gpu.
      count_by_capacity(whole, slices);
    }
    if (!out_.has_accelerators() && !resources.empty())
      out_.remark(NodeFinding::count_missing, resources.front().name);
  }

  /// Returns the sum of the resources without replicas, or nothing if that is unknown.
  [[nodiscard]] std::optional<std::uint32_t> sum_of_whole(const NodeResources& whole) const {
    std::uint32_t out = 0;
    for (const NodeResource& resource : whole) {
      // If only some GPUs are shared, the others keep the resource's original name.
      const bool is_unshared = whole.size() > 1 && resource.name == "nvidia.com/gpu";
      const auto count = is_unshared ? resource.amount : without_replicas(resource);
      if (!count || *count > node_devices_max) return std::nullopt;
      out += *count;
    }
    return out;
  }

  void count_single_mig(const NodeResources& whole, std::uint32_t labelled) {
    const std::uint32_t count = labelled > 0 ? labelled : sum_of_whole(whole).value_or(0);
    const std::string_view product = model_label("NVIDIA");
    const std::string_view model = product.substr(0, product.find("-MIG"));
    const auto profile = single_mig_profile(count);
    const auto gpus = profile ? catalog::gpus_behind_mig({&*profile, 1}, model) : std::nullopt;
    out_.add("NVIDIA", model, gpus.value_or(0));
    const auto finding = count == 0 ? NodeFinding::count_missing
                         : gpus     ? NodeFinding::slices_converted
                                    : NodeFinding::slices_uncounted;
    out_.remark(finding, product.empty() ? "nvidia.com/gpu" : product, count);
  }

  /// Returns the GPUs behind the resources of the MIG strategy "mixed", if that can be worked out.
  [[nodiscard]] std::optional<std::uint32_t> gpus_of_mixed_mig(const NodeResources& slices) const {
    std::vector<catalog::MigSlices> profiles;
    for (const NodeResource& slice : slices) {
      const auto count = without_replicas(slice);
      const auto profile = catalog::find_mig_profile(slice.name, count.value_or(0));
      if (!count || *count > node_devices_max || !profile) return std::nullopt;
      profiles.push_back(*profile);
    }
    return catalog::gpus_behind_mig(profiles, model_label("NVIDIA"));
  }

  /// The label counts physical GPUs, with and without MIG, but only those of one model.
  void count_by_label(const NodeResources& whole, const NodeResources& slices) {
    std::uint32_t count = label_number(nvidia_count_labels);
    const std::uint32_t offered = sum_of_whole(whole).value_or(count);
    const bool has_slices = std::ranges::any_of(slices, &NodeResource::is_allocatable);
    if (has_slices && offered == count && !whole.empty()) {
      // Every GPU that the label counts is offered whole, so the slices are of other GPUs.
      count_mixed_mig(slices);
    } else if (offered > count && label("nvidia.com/gpu.sharing-strategy") == "none" &&
               label_number("nvidia.com/gpu.replicas") == 1 && offered <= node_devices_usual_max) {
      out_.add("NVIDIA", "", offered - count);
    } else if (offered != count && (offered > count || !has_slices) && offered > 0) {
      out_.remark(NodeFinding::counts_differ, "nvidia.com/gpu.count, nvidia.com/gpu");
      // A multiple is the result of sharing. Any other excess is GPUs of another model.
      if (offered > count && offered % count != 0 && offered <= node_devices_usual_max)
        count = offered;
    }
    if (count > node_devices_usual_max)
      return out_.remark(NodeFinding::slices_uncounted, "nvidia.com/gpu.count", count);
    out_.add("NVIDIA", model_label("NVIDIA"), count);
  }

  void count_mixed_mig(const NodeResources& slices) {
    const auto gpus = gpus_of_mixed_mig(slices);
    out_.add("NVIDIA", model_label("NVIDIA"), gpus.value_or(0));
    for (const NodeResource& slice : slices) {
      out_.remark(gpus ? NodeFinding::slices_converted : NodeFinding::slices_uncounted, slice.name,
                  slice.amount);
    }
  }

  void count_by_capacity(const NodeResources& whole, const NodeResources& slices) {
    for (const NodeResource& resource : whole) {
      const bool is_unshared = whole.size() > 1 && resource.name == "nvidia.com/gpu";
      const auto count = is_unshared ? resource.amount : without_replicas(resource);
      if (count && *count != resource.amount)
        out_.remark(NodeFinding::slices_converted, resource.name);
      if (count) count_plain(resource, *count);
      if (!count) out_.remark(NodeFinding::slices_uncounted, resource.name, resource.amount);
    }
    count_mixed_mig(slices);
  }

  /// A node whose device plugin is not running has labels but no capacity.
  void report_missing_count() {
    constexpr std::string_view presence_labels =
        "nvidia.com/gpu.present feature.node.kubernetes.io/pci-10de.present "
        "feature.node.kubernetes.io/amd-gpu nvidia.com/gpu.product amd.com/gpu.product-name "
        "node.kubernetes.io/npu.chip.name cloud.google.com/gke-accelerator";
    for (const std::string_view name : split_tokens(presence_labels)) {
      if (!label(name).empty() && label(name) != "false")
        return out_.remark(NodeFinding::count_missing, name);
    }
    if (empty_resource_.empty()) return;
    out_.remark(NodeFinding::count_missing, empty_resource_);
    out_.has_uncounted = false;  // Nothing shows that the node still has the devices.
  }

  const JsonItem& node_;
  NodeFields labels_;
  std::map<std::string_view, NodeResources> resources_;  ///< By vendor.
  std::set<std::string_view> registered_;                ///< The vendors that have an annotation.
  std::set<std::string> device_ids_;
  std::string_view empty_resource_;
  NodeDevices out_;
};

/// For each vendor, it uses the first of these that the node has: an annotation that lists the
/// devices, a label that counts them, and the capacity. Slices and shares are converted to devices
/// if the node states their size, and are otherwise reported and not counted.
NodeDevices count_kubernetes_devices(const JsonItem& node) {
  return KubernetesCounter(node).run();
}

std::string_view readiness_of(const JsonItem& item) {
  for (const auto& [path, value] : item.values) {
    if (value != "Ready" || !path.starts_with("status/conditions/") || !path.ends_with("/type"))
      continue;
    const std::string status = path.substr(0, path.rfind('/')) + "/status";
    return item.at(status) == "True" ? "Ready" : "NotReady";
  }
  return {};
}

}  // namespace

bool is_kubernetes_node(const JsonItem& item) {
  if (item.at("metadata/name").empty()) return false;
  if (!item.at("kind").empty()) return equals_ignore_case(item.at("kind"), "Node");
  // The items in a response of the API server have no kind.
  return std::ranges::any_of(item.values, [](const auto& value) {
    return value.first.starts_with("status/capacity/") ||
           value.first.starts_with("status/allocatable/");
  });
}

Outcome<void> take_kubernetes_node(const JsonItem& item, ClusterNodes& nodes) {
  const std::string_view name = item.at("metadata/name");
  // Nodes of different clusters can have the same name, but they have different UIDs.
  return nodes.add({item.line,
                    name,
                    {std::string(name)},
                    item.at("metadata/uid"),
                    readiness_of(item),
                    std::make_shared<const NodeDevices>(count_kubernetes_devices(item))});
}

}  // namespace daymark::census::internal
