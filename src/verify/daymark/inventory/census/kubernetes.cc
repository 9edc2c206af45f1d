// Reads Kubernetes nodes. Resources give the number of GPUs and labels give their model.
#include <algorithm>
#include <array>
#include <charconv>

#include "daymark/inventory/census/readers_internal.h"

namespace daymark::census::internal {

namespace {

constexpr std::uint32_t devices_of_node_max = 1024;
constexpr std::string_view capacity = "status/capacity/";
constexpr std::string_view labels = "metadata/labels/";

/// A vendor's resource name, and the label that contains the model.
struct VendorResource {
  std::string_view vendor;
  std::string_view resource;  ///< The resource name, or its prefix if the rest is the model.
  std::string_view label;
};

constexpr auto vendor_resources = std::to_array<VendorResource>(
    {{"NVIDIA", "nvidia.com/gpu", "nvidia.com/gpu.product"},
     {"AMD", "amd.com/gpu", "amd.com/gpu.product-name"},
     {"Huawei", "huawei.com/Ascend", "node.kubernetes.io/npu.chip.name"},
     {"Intel", "habana.ai/gaudi", ""},
     {"Cambricon", "cambricon.com/mlu", ""}});

std::uint32_t number_in(std::string_view text) {
  std::uint32_t out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  const bool is_whole = error == std::errc{} && end == text.data() + text.size();
  return is_whole ? std::min(out, devices_of_node_max) : 0;
}

std::string_view label_in(const JsonItem& item, std::string_view name) {
  return name.empty() ? std::string_view() : item.at(std::string(labels) + std::string(name));
}

/// A shared or partitioned GPU is advertised several times or under other names. NVIDIA's label
/// counts physical GPUs.
std::uint32_t gpus_by_label(const JsonItem& item) {
  return number_in(label_in(item, "nvidia.com/gpu.count"));
}

std::string status_of(const JsonItem& item) {
  for (std::size_t i = 0;; ++i) {
    const std::string at = "status/conditions/" + std::to_string(i) + "/";
    const std::string_view type = item.at(at + "type");
    if (type.empty()) return {};
    if (type == "Ready") return item.at(at + "status") == "True" ? "Ready" : "NotReady";
  }
}

/// Returns "Ascend910" for "huawei.com/Ascend910", and nothing for "amd.com/gpu".
std::string_view model_in(std::string_view resource) {
  resource.remove_prefix(resource.find('/') + 1);
  return resource == "gpu" ? std::string_view() : resource;
}

}  // namespace

void take_kubernetes_node(const JsonItem& item, ParsedList& out) {
  Entry entry;
  entry.line = item.line;
  entry.facts[Fact::host] = item.at("metadata/name");
  entry.facts[Fact::status] = status_of(item);
  const std::uint32_t labelled = gpus_by_label(item);
  for (const auto& [path, value] : item.values) {
    if (!path.starts_with(capacity)) continue;
    const std::string_view resource = std::string_view(path).substr(capacity.size());
    const auto* const known =
        std::ranges::find_if(vendor_resources, [&](const VendorResource& one) {
          return one.label.starts_with("node.") ? resource.starts_with(one.resource)
                                                : resource == one.resource;
        });
    if (known == vendor_resources.end()) continue;
    const bool is_nvidia = known == vendor_resources.begin();
    if (is_nvidia && labelled > 0) continue;
    entry.count = number_in(value);
    entry.facts[Fact::vendor] = known->vendor;
    const std::string_view label = label_in(item, known->label);
    entry.facts[Fact::model] = label.empty() ? model_in(resource) : label;
    if (entry.count > 0) out.list.entries.push_back(entry);
  }
  if (labelled == 0) return;
  entry.count = labelled;
  entry.facts[Fact::vendor] = vendor_resources[0].vendor;
  entry.facts[Fact::model] = label_in(item, vendor_resources[0].label);
  out.list.entries.push_back(std::move(entry));
}

}  // namespace daymark::census::internal
