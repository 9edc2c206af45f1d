// A libnvidia-ml.so.1 without a GPU: what it is made of, linked to and signs.
#include <algorithm>
#include <map>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/device/fake/nvml_machine_internal.h"
#include "daymark/device/simulated_maker.h"

namespace daymark::fake {

namespace {

constexpr std::size_t links_max = 18;

struct Fabric {
  unsigned version;
  unsigned char cluster[16];
  int status;
  unsigned clique;
  unsigned char state;
  unsigned health;
};

struct Platform {
  unsigned version;
  unsigned char guid[16];
  char chassis[16];
  unsigned char places[5];
};

struct ConfComputeSettings {
  unsigned version;
  unsigned environment;
  unsigned feature;
  unsigned developer;
  unsigned several;
};

struct Report {
  unsigned has_cec;
  unsigned size;
  unsigned cec_size;
  unsigned char nonce[32];
  unsigned char report[8192];
  unsigned char cec[4096];
};

struct Certificate {
  unsigned size;
  unsigned attestation_size;
  unsigned char chain[4096];
  char attestation_chain[5120];
};

/// A line `firmware NAME VERSION`.
int give_firmware(void* device, const std::string& name, char* out, std::size_t size) {
  return nvml_machine().with(device, "firmware", [&](const Chip& chip, const std::string&) {
    for (const std::string& line : chip.all("firmware")) {
      if (!line.starts_with(name + " ")) continue;
      return copy_text(line.substr(name.size() + 1), out, size) ? 0 : nvml_codes.too_small;
    }
    return nvml_codes.unsupported;
  });
}

/// Asks for the line `link KIND PCI` of that number.
template <class Use>
int with_link(void* device, unsigned number, Use use) {
  if (number >= links_max) return nvml_codes.invalid;
  return nvml_machine().with(device, "link", [&](const Chip& chip, const std::string&) {
    const std::vector<std::string> links = chip.all("link");
    if (number >= links.size()) return use("", "");
    const std::size_t space = std::min(links[number].find(' '), links[number].size());
    const std::size_t pci = std::min(space + 1, links[number].size());
    return use(links[number].substr(0, space), links[number].substr(pci));
  });
}

int give_report(ByteView report, Report& out) {
  if (report.empty()) return nvml_codes.unsupported;
  if (report.size() > sizeof(out.report)) return nvml_codes.too_small;
  std::ranges::copy(report, out.report);
  out.size = static_cast<unsigned>(report.size());
  out.has_cec = 0;
  return 0;
}

int give_chain(const std::string& chain, Certificate& out) {
  out.size = 0;
  out.attestation_size = static_cast<unsigned>(chain.size());
  const bool fits = copy_text(chain, out.attestation_chain, sizeof(out.attestation_chain));
  return fits ? 0 : nvml_codes.too_small;
}

/// The device of a line `maker FILE NAME`, kept: its key takes a while to make. Whoever calls holds
/// the machine's lock.
const device::SimulatedDevice* made_by(Chip& chip, const std::string& line) {
  static std::map<std::string, device::SimulatedMaker> makers;
  static std::map<std::string, device::SimulatedDevice> made;
  const std::size_t space = std::min(line.find(' '), line.size());
  const std::string name =
      space < line.size() ? line.substr(space + 1) : chip.line("uuid").value_or("");
  const std::string file = line.substr(0, space);
  const std::string key = file + '\n' + name;
  if (const auto found = made.find(key); found != made.end()) return &found->second;
  if (!makers.contains(file)) {
    const auto maker = device::SimulatedMaker::open(file);
    if (!maker) return nullptr;
    makers.emplace(file, *maker);
  }
  return &made.emplace(key, makers.at(file).device(name)).first->second;
}

/// Asks the simulated device behind an accelerator; it answers in confidential mode alone.
template <class Use>
int with_made(void* device, Use use) {
  const std::string mode = nvml_machine().line("confidential");
  if (mode.empty() || mode == "off") return nvml_codes.unsupported;
  return nvml_machine().with(device, "maker", [&](Chip& chip, const std::string& line) {
    const device::SimulatedDevice* const made = made_by(chip, line);
    return made == nullptr ? nvml_codes.invalid : use(*made);
  });
}

}  // namespace

// NOLINTBEGIN(readability-identifier-naming): the names are NVIDIA's
extern "C" {

int nvmlSystemGetConfComputeSettings(ConfComputeSettings* out) {
  if (out->version != (sizeof(ConfComputeSettings) | 1U << 24U)) return nvml_struct_mismatch;
  const std::string confidential = nvml_machine().line("confidential");
  out->feature = confidential.empty() || confidential == "off" ? 0 : 1;
  out->developer = confidential == "developer" ? 1 : 0;
  out->several = nvml_machine().line("protected-pcie") == "on" ? 1 : 0;
  return 0;
}

int nvmlSystemGetConfComputeState(unsigned* state) {
  ConfComputeSettings settings{sizeof(ConfComputeSettings) | 1U << 24U, 0, 0, 0, 0};
  const int code = nvmlSystemGetConfComputeSettings(&settings);
  state[0] = settings.environment;
  state[1] = settings.feature;
  state[2] = settings.developer;
  return code;
}

int nvmlDeviceGetBoardPartNumber(void* device, char* out, unsigned size) {
  return nvml_machine().text(device, "part", out, size);
}

int nvmlDeviceGetInforomImageVersion(void* device, char* out, unsigned size) {
  return give_firmware(device, "InfoROM", out, size);
}

int nvmlDeviceGetGspFirmwareVersion(void* device, char* out) {
  constexpr std::size_t size = 64;
  return give_firmware(device, "GSP", out, size);
}

int nvmlDeviceGetMigMode(void* device, unsigned* current, unsigned* pending) {
  return nvml_machine().with(device, "mig", [&](const Chip&, const std::string& line) {
    *current = *pending = line == "on" ? 1 : 0;
    return 0;
  });
}

int nvmlDeviceGetNvLinkState(void* device, unsigned link, unsigned* active) {
  return with_link(device, link, [&](const std::string& kind, const std::string&) {
    *active = kind.empty() ? 0 : 1;
    return 0;
  });
}

int nvmlDeviceGetNvLinkRemoteDeviceType(void* device, unsigned link, int* type) {
  constexpr int gpu = 0;
  constexpr int nvswitch = 2;
  return with_link(device, link, [&](const std::string& kind, const std::string&) {
    *type = kind == "switch" ? nvswitch : gpu;
    return kind.empty() ? nvml_codes.unsupported : 0;
  });
}

int nvmlDeviceGetNvLinkRemotePciInfo_v2(void* device, unsigned link, NvmlPci* out) {
  *out = {};
  return with_link(device, link, [&](const std::string&, const std::string& pci) {
    return copy_text(pci, out->name, sizeof(out->name)) ? 0 : nvml_codes.too_small;
  });
}

/// As a driver that is too old for the third version.
int nvmlDeviceGetGpuFabricInfoV(void* device, Fabric* out) {
  constexpr unsigned char completed = 3;
  if (out->version != (sizeof(Fabric) | 2U << 24U)) return nvml_struct_mismatch;
  return nvml_machine().with(device, "domain", [&](const Chip&, const std::string& line) {
    const std::size_t space = std::min(line.find(' '), line.size());
    if (!from_hex_into(line.substr(0, space), out->cluster)) return nvml_codes.unsupported;
    const std::vector<unsigned> clique = numbers_in(line.substr(space));
    out->clique = clique.empty() ? 0 : clique.front();
    out->status = 0;
    out->state = completed;
    return 0;
  });
}

int nvmlDeviceGetPlatformInfo(void* device, Platform* out) {
  if (out->version != (sizeof(Platform) | 2U << 24U)) return nvml_struct_mismatch;
  return nvml_machine().with(device, "place", [&](const Chip&, const std::string& line) {
    const std::size_t space = std::min(line.find(' '), line.size());
    const std::vector<unsigned> numbers = numbers_in(line.substr(space));
    if (numbers.size() != 4) return nvml_codes.unsupported;
    // The kind of the peer stands between host and module.
    out->places[0] = static_cast<unsigned char>(numbers[0]);
    out->places[1] = static_cast<unsigned char>(numbers[1]);
    out->places[2] = static_cast<unsigned char>(numbers[2]);
    out->places[4] = static_cast<unsigned char>(numbers[3]);
    return copy_text(line.substr(0, space), out->chassis, sizeof(out->chassis))
               ? 0
               : nvml_codes.too_small;
  });
}

int nvmlDeviceGetConfComputeGpuAttestationReport(void* device, Report* out) {
  const int code = nvml_machine().with(device, "report", [&](Chip&, const std::string& file) {
    std::string digits = read_text(file).value_or("");
    std::erase(digits, '\n');
    return give_report(from_hex(digits).value_or(std::vector<Byte>()), *out);
  });
  if (code != nvml_codes.unsupported) return code;
  return with_made(device, [&](const device::SimulatedDevice& made) {
    return give_report(made.sign_report(std::to_array(out->nonce)), *out);
  });
}

int nvmlDeviceGetConfComputeGpuCertificate(void* device, Certificate* out) {
  const int code = nvml_machine().with(device, "chain", [&](Chip&, const std::string& file) {
    return give_chain(read_text(file).value_or(""), *out);
  });
  if (code != nvml_codes.unsupported) return code;
  return with_made(
      device, [&](const device::SimulatedDevice& made) { return give_chain(made.chain(), *out); });
}
}
// NOLINTEND(readability-identifier-naming)

}  // namespace daymark::fake
