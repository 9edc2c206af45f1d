#include <algorithm>
#include <array>

#include "daymark/base/text.h"
#include "daymark/catalog/cards.h"
#include "daymark/inventory/list/cluster_nodes_internal.h"
#include "daymark/inventory/list/json_items_internal.h"
#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census::internal {

namespace {

struct ResourceVendor {
  std::string_view name;
  std::string_view domains;
  std::string_view register_words;  ///< They identify the vendor in the name of an annotation.
};

constexpr auto resource_vendors = std::to_array<ResourceVendor>({
    {"NVIDIA", "nvidia.com", "nvidia vgpu"},
    {"AMD", "amd.com", "amd"},
    {"Huawei", "huawei.com", "ascend"},
    {"Intel", "habana.ai gpu.intel.com intel.com", ""},
    {"Cambricon", "cambricon.com", "mlu"},
    {"Hygon", "hygon.com hygon.cn", "dcu"},
    {"Iluvatar", "iluvatar.ai iluvatar.com", "iluvatar mr bi mrv biv"},
    {"Moore Threads", "mthreads.com", "mthreads"},
    {"MetaX", "metax-tech.com", "metax"},
    {"Enflame", "enflame.com", "enflame gcu"},
    {"Kunlunxin", "kunlunxin.com baidu.com", "kunlun xpu"},
    {"Biren", "birentech.com", "biren"},
    {"Alibaba", "alibabacloud.com", ""},
    {"AWS", "aws.amazon.com", ""},
    {"Google", "google.com", ""},
    {"", "aliyun.com tencent.com tke.cloud.tencent.com volcano.sh koordinator.sh", ""},
});

constexpr std::string_view unrelated_resource_words =
    "rdma roce sriov hostdev mlnxnics mlnx hca ib infiniband efa eni erdma nic net network "
    "networking netdevice kubevirt hugepages cpu batch mid attachable fuse kvm tun vhost sgx qat "
    "ip privateipv monitoring priority storage topolvm";
constexpr std::string_view slice_resource_words =
    "shared share sliced vgpu sgpu qgpu vcuda vmlu smlu mim vxpu vgcu vnpu vdcu dcunum mig vf grid";
constexpr std::string_view device_resource_words =
    "gpu pgpu npu dcu mlu gcu xpu tpu ppu gaudi ascend neuron neurondevice xe";

std::string_view without_number(std::string_view word) {
  return word.substr(0, word.find_first_of("0123456789"));
}

/// True for the size in "Ascend310P-4c.3cpu" or in NVIDIA's vGPU type "NVIDIA_A10-12Q".
bool is_slice_size(std::string_view word) {
  return word.size() > 1 && word.size() <= 3 && std::string_view("cqab").contains(word.back()) &&
         parse_digits(word.substr(0, word.size() - 1));
}

ResourceRole role_of_vendor_resource(std::string_view name, std::string_view vendor) {
  const auto words = split_tokens(name, "-._");
  if (words.empty()) return ResourceRole::unknown;
  const auto has = [&](auto test) { return std::ranges::any_of(words, test); };
  if (name.contains("mem") || has([](auto word) { return is_listed_word(word, "tiles dvpp"); }))
    return ResourceRole::memory;
  if (has([](auto word) { return word.ends_with("core") || word.ends_with("cores"); }))
    return ResourceRole::cores;
  const bool is_partition = catalog::amd_partitions_per_gpu(name, "") > 1 && vendor == "AMD";
  if (has([](auto word) { return is_listed_word(word, slice_resource_words); }) ||
      has(is_slice_size) || is_partition)
    return ResourceRole::slice;
  const bool is_device = is_listed_word(without_number(words.front()), device_resource_words) ||
                         is_listed_word(words.front(), "i915 spx") ||
                         classify_item(name).kind == ItemKind::accelerator;
  return is_device ? ResourceRole::device : ResourceRole::unknown;
}

/// Most schedulers that share accelerators measure the compute of each in per cent.
std::uint32_t core_units_per_device(std::string_view name, std::string_view vendor) {
  if (vendor == "Moore Threads") return 16;
  if (vendor == "Intel") return 1000;
  return vendor == "Huawei" || name.contains("neuron") ? 0 : 100;
}

bool is_unrelated_resource(std::string_view resource) {
  const auto words = split_tokens(resource, "-._/");
  return std::ranges::any_of(words, [](std::string_view word) {
    return word.contains("rdma") || is_listed_word(without_number(word), unrelated_resource_words);
  });
}

std::optional<std::vector<RegisteredDevice>> parse_json_register(std::string_view value) {
  std::vector<RegisteredDevice> out;
  const auto parsed = each_item(value, "", [&](const JsonItem& device) -> Outcome<void> {
    const std::string_view id = device.at("id").empty() ? device.at("uuid") : device.at("id");
    out.push_back({std::string(id), std::string(device.at("type"))});
    return {};
  });
  return parsed ? std::optional(std::move(out)) : std::nullopt;
}

}  // namespace

ResourceMeaning meaning_of_resource(std::string_view resource) {
  const std::string lower = ascii_lower(resource);
  const std::size_t slash = lower.find('/');
  if (slash == std::string::npos) return {ResourceRole::unrelated};
  const std::string_view domain = std::string_view(lower).substr(0, slash);
  const std::string_view name = std::string_view(lower).substr(slash + 1);
  if (is_unrelated_resource(lower)) return {ResourceRole::unrelated};
  const auto* const vendor = std::ranges::find_if(resource_vendors, [&](const ResourceVendor& one) {
    return is_listed_word(domain, one.domains);
  });
  if (vendor == resource_vendors.end()) return {};
  ResourceMeaning out{role_of_vendor_resource(name, vendor->name), vendor->name};
  if (out.role == ResourceRole::cores)
    out.units_per_device = core_units_per_device(name, out.vendor);
  // Koordinator's resource of this name is in per cent.
  if (lower == "koordinator.sh/gpu") out = {ResourceRole::cores, "", "", 100};
  const bool is_generic = name.starts_with("gpu") || name == "pgpu" || name.contains("nps");
  if (out.role == ResourceRole::device && !is_generic) out.model = resource.substr(slash + 1);
  return out;
}

std::optional<std::uint32_t> parse_resource_quantity(std::string_view text) {
  const std::uint32_t factor = text.ends_with('k') ? 1000 : 1;
  const auto number = parse_digits(factor == 1 ? text : text.substr(0, text.size() - 1));
  return number && *number <= 1'000'000 ? std::optional(*number * factor) : std::nullopt;
}

std::optional<std::string_view> vendor_of_register(std::string_view annotation) {
  const std::size_t slash = annotation.find("/node-");
  if (slash == std::string_view::npos ||
      !is_listed_word(annotation.substr(0, slash), "hami.io 4pd.io volcano.sh"))
    return std::nullopt;
  const std::string name = ascii_lower(annotation.substr(slash + 1));
  const auto words = split_tokens(name, "-");
  if (std::ranges::count(words, std::string_view("register")) == 0) return std::nullopt;
  for (const ResourceVendor& vendor : resource_vendors) {
    for (const std::string_view word : words)
      if (is_listed_word(without_number(word), vendor.register_words)) return vendor.name;
  }
  return "";
}

std::optional<std::vector<RegisteredDevice>> parse_register(std::string_view value) {
  if (trim(value).starts_with('[')) return parse_json_register(value);
  std::vector<RegisteredDevice> out;
  for (const std::string_view record : split_tokens(trim(value), ":")) {
    const auto fields = split_outside_brackets(record, ',');
    if (fields.size() < 4) return std::nullopt;
    // The model follows two numbers in Volcano's records, and three in HAMi's.
    const auto model = std::find_if(fields.begin() + 1, fields.end(),
                                    [](std::string_view field) { return !parse_digits(field); });
    out.push_back({std::string(trim(fields[0])), std::string(model == fields.end() ? "" : *model)});
  }
  return out;
}

}  // namespace daymark::census::internal
