#include "daymark/device/nvml_inventory.h"

#include <array>

#include "daymark/base/hex.h"
#include "daymark/device/c_text_internal.h"
#include "daymark/device/nvml_reading_internal.h"
#include "daymark/device/nvml_types_internal.h"

namespace daymark::device {

namespace {

namespace nvml = internal::nvml;
using internal::NvmlReading;
using internal::text_in;

void add_firmware(Inventory& out, std::string_view part, std::string version) {
  if (!version.empty()) out.firmware.push_back({std::string(part), std::move(version)});
}

std::string peer_name(std::optional<int> type) {
  if (type == nvml::peer_gpu) return "gpu";
  if (type == nvml::peer_cpu) return "cpu";
  return type == nvml::peer_switch ? "switch" : "";
}

std::vector<Link> read_links(NvmlReading& reading) {
  constexpr unsigned links_max = 64;  // NVLink 5 has 18
  std::vector<Link> out;
  for (unsigned link = 0; link < links_max; ++link) {
    const auto is_up = reading.get<unsigned>("nvmlDeviceGetNvLinkState", link);
    if (!is_up) break;
    if (*is_up == 0) continue;
    const auto type = reading.get<int>("nvmlDeviceGetNvLinkRemoteDeviceType", link);
    const auto pci = reading.get<nvml::PciInfo>("nvmlDeviceGetNvLinkRemotePciInfo_v2", link);
    out.push_back({"nvlink", peer_name(type), pci ? text_in(pci->name) : std::string()});
  }
  return out;
}

/// GPUs that are linked only within one host report a cluster ID of zero.
std::optional<LinkDomain> read_domain(NvmlReading& reading) {
  const auto fabric = reading.get_versioned<nvml::FabricInfo>("nvmlDeviceGetGpuFabricInfoV",
                                                              {nvml::fabric_v3, nvml::fabric_v2});
  if (!fabric || fabric->state != nvml::fabric_completed) return {};
  if (fabric->status != nvml_code::success) return {};
  if (fabric->cluster == decltype(fabric->cluster){}) return {};
  return LinkDomain{to_hex(fabric->cluster), fabric->clique};
}

std::optional<Place> read_place(NvmlReading& reading) {
  const auto found =
      reading.get_versioned<nvml::PlatformInfo>("nvmlDeviceGetPlatformInfo", {nvml::platform_v2});
  if (!found) return std::nullopt;
  return Place{text_in(found->chassis), found->slot, found->tray, found->host, found->module};
}

/// This function, unlike the others that return text, takes no buffer size.
std::string gsp_version(NvmlReading& reading) {
  const auto found =
      reading.get<std::array<char, nvml::gsp_version_size>>("nvmlDeviceGetGspFirmwareVersion");
  return found ? text_in(*found) : std::string();
}

}  // namespace

std::expected<Inventory, int> read_inventory(const NvmlLibrary& library, NvmlDevice device) {
  NvmlReading reading(library, device);
  Inventory out;
  out.board_serial = library.text("nvmlDeviceGetSerial", device);
  out.board_part = library.text("nvmlDeviceGetBoardPartNumber", device);
  add_firmware(out, "VBIOS", library.text("nvmlDeviceGetVbiosVersion", device));
  add_firmware(out, "InfoROM", library.text("nvmlDeviceGetInforomImageVersion", device));
  add_firmware(out, "GSP", gsp_version(reading));
  out.links = read_links(reading);
  out.domain = read_domain(reading);
  out.place = read_place(reading);
  out.partitioned = reading.mig_mode();
  out.protection = read_protection(library);
  if (reading.lost()) return std::unexpected(*reading.lost());
  return out;
}

Protection read_protection(const NvmlLibrary& library) {
  Protection out;
  internal::nvml::ConfidentialSettings settings{};
  settings.version = internal::nvml::confidential_v1;
  internal::nvml::ConfidentialState state{};
  if (library.call("nvmlSystemGetConfComputeSettings", &settings) == nvml_code::success) {
    out.confidential = settings.feature != 0;
    out.developer_mode = settings.developer_mode != 0;
    out.protected_pcie = settings.multi_gpu_mode == internal::nvml::multi_gpu_protected_pcie;
    out.encrypted_links = settings.multi_gpu_mode == internal::nvml::multi_gpu_encrypted_links;
  } else if (library.call("nvmlSystemGetConfComputeState", &state) == nvml_code::success) {
    out.confidential = state.feature != 0;
    out.developer_mode = state.developer_mode != 0;
  }
  return out;
}

}  // namespace daymark::device
