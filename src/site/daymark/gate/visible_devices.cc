#include "daymark/gate/visible_devices.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <future>
#include <sstream>

#include <fmt/format.h>
#include <unistd.h>

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/device/matching.h"

namespace daymark::gate {

namespace {

using Devices = std::vector<VisibleDevice>;

constexpr const char* cuda_variable = "CUDA_VISIBLE_DEVICES";

/// Each of these selects by index among the GPUs that ROCR_VISIBLE_DEVICES leaves visible.
constexpr std::array hip_variables{"HIP_VISIBLE_DEVICES", cuda_variable, "GPU_DEVICE_ORDINAL"};

std::string variable_of_vendor(const std::string& vendor) {
  if (vendor == "amd") return "ROCR_VISIBLE_DEVICES";
  return vendor == "ascend" ? "ASCEND_RT_VISIBLE_DEVICES" : cuda_variable;
}

std::map<std::string, std::uint64_t> kfd_properties(const std::string& node) {
  std::istringstream words(read_text(node + "/properties", 65'536).value_or(""));
  std::map<std::string, std::uint64_t> out;
  std::uint64_t value = 0;
  for (std::string name; words >> name >> value;)
    out[name] = value;
  return out;
}

/// A device of AMD's runtime.
struct KfdDevice {
  std::string pci;
  std::uint64_t unique_id = 0;
};

/// The runtime counts the nodes that are GPUs and that this process may read.
std::vector<KfdDevice> read_kfd_devices(const std::string& nodes) {
  std::vector<KfdDevice> out;
  for (unsigned node = 0; path_exists(fmt::format("{}/{}", nodes, node)); ++node) {
    auto properties = kfd_properties(fmt::format("{}/{}", nodes, node));
    if (properties["simd_count"] == 0) continue;
    const std::uint64_t location = properties["location_id"];
    out.push_back({fmt::format("{:04x}:{:02x}:{:02x}.{:x}", properties["domain"], location >> 8U,
                               location >> 3U & 31U, location & 7U),
                   properties["unique_id"]});
  }
  return out;
}

/// Partitions differ at most in the PCI function, and the dies of a card have their own addresses.
bool belongs_to(const KfdDevice& node, const device::Identity& card) {
  const auto without_function = [](std::string_view pci) {
    const std::string address = device::canonical_pci_address(pci);
    return address.substr(0, address.find('.'));
  };
  return device::canonical_pci_address(card.pci) == node.pci ||
         std::ranges::any_of(card.parts, [&](const device::Part& part) {
           return without_function(part.pci) == without_function(node.pci);
         });
}

/// Returns none if the runtime does not list the card.
Devices amd_runtime_devices(const device::Identity& card, const std::vector<KfdDevice>& nodes) {
  Devices out;
  for (unsigned i = 0; i < nodes.size(); ++i) {
    if (!belongs_to(nodes[i], card)) continue;
    // The partitions of a card can share one ID.
    const std::uint64_t id = nodes[i].unique_id;
    const bool is_unique = id != 0 && std::ranges::count(nodes, id, &KfdDevice::unique_id) == 1;
    out.push_back({"amd", i, is_unique ? fmt::format("GPU-{:016x}", id) : "", card});
  }
  return out;
}

using CardQuestions = std::vector<std::future<Outcome<device::Identity>>>;

CardQuestions ask_cards(const device::Vendor& vendor) {
  CardQuestions out;
  device::Driver* const driver = vendor.driver ? vendor.driver->get() : nullptr;
  for (unsigned i = 0; driver != nullptr && i < driver->chips(); ++i)
    out.push_back(std::async(std::launch::async, &device::Driver::identify, driver, i));
  return out;
}

/// Waits a millisecond for each card that has not answered.
std::size_t count_unanswered(const std::vector<CardQuestions>& vendors) {
  const auto is_open = [](const auto& question) {
    return question.wait_for(std::chrono::milliseconds(1)) != std::future_status::ready;
  };
  std::size_t out = 0;
  for (const CardQuestions& questions : vendors)
    out += static_cast<std::size_t>(std::ranges::count_if(questions, is_open));
  return out;
}

/// A card that does not answer is assumed to have as many parts as the others.
void add_devices_of(CardQuestions& questions, const std::string& vendor,
                    const std::vector<KfdDevice>& kfd, Devices& out) {
  std::vector<Outcome<device::Identity>> cards;
  std::size_t most_parts = 1;
  for (auto& question : questions) {
    cards.push_back(question.get());
    if (cards.back()) most_parts = std::max(most_parts, cards.back()->parts.size());
  }
  unsigned next = 0;
  for (const Outcome<device::Identity>& card : cards) {
    const unsigned first = next;
    next += static_cast<unsigned>(card ? std::max<std::size_t>(card->parts.size(), 1) : most_parts);
    if (!card) continue;
    const Devices listed = vendor == "amd" ? amd_runtime_devices(*card, kfd) : Devices();
    out.insert(out.end(), listed.begin(), listed.end());
    for (unsigned index = first; listed.empty() && index < next; ++index)
      out.push_back({vendor, index, vendor == "nvidia" ? card->uuid : "", *card});
  }
}

/// An item is an index or the start of a UUID. As in the runtimes, the list ends at an item that
/// names no device, or several.
Devices select_devices(const Devices& from, const std::string& list, bool counts_positions) {
  Devices out;
  std::istringstream items(list);
  for (std::string text; std::getline(items, text, ',');) {
    const std::string_view item = trim(text);
    const auto is_named = [&](const VisibleDevice& device) {
      const auto index = counts_positions ? &device - from.data() : device.index;
      return item.starts_with("GPU-") ? starts_with_ignore_case(device.uuid, item)
                                      : item == std::to_string(index);
    };
    if (std::ranges::count_if(from, is_named) != 1) break;
    const VisibleDevice& device = *std::ranges::find_if(from, is_named);
    if (std::ranges::count(out, device.index, &VisibleDevice::index) == 0) out.push_back(device);
  }
  return out;
}

Devices allowed_of_vendor(Devices devices, const std::string& vendor, Environment environment) {
  if (vendor != "nvidia" && std::ranges::count(devices, "nvidia", &VisibleDevice::vendor) != 0) {
    environment.erase(cuda_variable);
  }
  std::erase_if(devices, [&](const VisibleDevice& device) { return device.vendor != vendor; });
  std::ranges::sort(devices, {}, &VisibleDevice::index);
  const auto own = environment.find(variable_of_vendor(vendor));
  if (own != environment.end()) devices = select_devices(devices, own->second, false);
  if (vendor != "amd") return devices;
  for (const char* const name : hip_variables) {
    const auto found = environment.find(name);
    // Slurm can set all of these variables to the same list.
    if (found == environment.end() || (own != environment.end() && own->second == found->second)) {
      continue;
    }
    return select_devices(devices, found->second, true);
  }
  return devices;
}

}  // namespace

Environment current_environment() {
  Environment out;
  for (char* const* entry = environ; *entry != nullptr; ++entry) {
    const std::string_view text = *entry;
    const std::size_t sign = text.find('=');
    if (sign != std::string_view::npos) out.emplace(text.substr(0, sign), text.substr(sign + 1));
  }
  return out;
}

Devices list_devices(std::span<device::Vendor> vendors, const HangingCards& hanging,
                     const std::string& kfd_nodes) {
  std::vector<CardQuestions> asked(vendors.size());
  std::ranges::transform(vendors, asked.begin(), ask_cards);
  if (hanging.count > 0) {
    while (count_unanswered(asked) > hanging.count)
      continue;
    // The card may still answer some calls, and then a healthy one could be the last.
    const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(200);
    while (count_unanswered(asked) > 0 && std::chrono::steady_clock::now() < end)
      continue;
    hanging.cancel();
  }
  Devices out;
  const std::vector<KfdDevice> kfd = read_kfd_devices(kfd_nodes);
  for (std::size_t i = 0; i < vendors.size(); ++i)
    add_devices_of(asked[i], vendors[i].name, kfd, out);
  return out;
}

std::optional<Devices> allowed_devices(const Devices& all, const Environment& environment) {
  const auto cuda = environment.find(cuda_variable);
  if (cuda != environment.end() && cuda->second.contains("MIG-")) return std::nullopt;
  Devices out;
  for (const char* const vendor : {"nvidia", "amd", "ascend"}) {
    const Devices some = allowed_of_vendor(all, vendor, environment);
    out.insert(out.end(), some.begin(), some.end());
  }
  return out;
}

void show_only(Devices chosen, Environment& environment) {
  const auto has = [&](const char* vendor) {
    return std::ranges::count(chosen, vendor, &VisibleDevice::vendor) != 0;
  };
  if (has("ascend")) std::ranges::sort(chosen, {}, &VisibleDevice::index);
  if (has("amd")) {
    for (const char* const name : hip_variables)
      environment.erase(name);
  }
  Environment lists;
  for (const VisibleDevice& device : chosen) {
    std::string& list = lists[variable_of_vendor(device.vendor)];
    if (!list.empty()) list += ',';
    list += device.uuid.empty() ? std::to_string(device.index) : device.uuid;
  }
  for (auto& [name, list] : lists)
    environment[name] = std::move(list);
}

}  // namespace daymark::gate
