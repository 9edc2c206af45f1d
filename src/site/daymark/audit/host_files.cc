#include "daymark/audit/host_files.h"

#include <fmt/format.h>

#include "daymark/audit/root_reader_internal.h"
#include "daymark/base/error_table.h"
#include "daymark/evidence/tpm/tpm_event_log.h"

namespace daymark::audit {

namespace {

constexpr std::string_view efi_global = "-8be4df61-93ca-11d2-aa0d-00e098032b8c";

std::vector<PciAccelerator> read_accelerators(const RootReader& root) {
  const std::string directory = "/sys/bus/pci/devices";
  std::vector<PciAccelerator> out;
  for (const std::string& name : root.names(directory)) {
    const std::string device = fmt::format("{}/{}", directory, name);
    const bool nvidia = root.text(device + "/vendor") == "0x10de";
    if (!nvidia || !root.text(device + "/class").starts_with("0x03")) continue;
    out.push_back({name, root.text(device + "/device"), root.exists(device + "/iommu_group")});
  }
  return out;
}

/// Reads a one-byte EFI variable. efivarfs puts four bytes of attributes before the value.
Switch read_efi_switch(const RootReader& root, std::string_view name) {
  const auto content =
      root.bytes("/sys/firmware/efi/efivars/" + std::string(name) + std::string(efi_global), 64);
  if (!content || content->size() != 5 || content->back() > 1) return Switch::unknown;
  return content->back() == 1 ? Switch::on : Switch::off;
}

std::string read_log_state(const RootReader& root) {
  const auto log =
      root.bytes("/sys/kernel/security/tpm0/binary_bios_measurements", evidence::event_log_max);
  if (!log) {
    return root.exists("/sys/kernel/security/tpm0/binary_bios_measurements") ? "unreadable"
                                                                             : "absent";
  }
  const auto parsed = evidence::parse_event_log(*log);
  return parsed ? std::string() : std::string(entry_of(parsed.error().code).name);
}

/// Returns the selected value, in brackets, from text such as "[none] integrity confidentiality".
std::string selected_value(const std::string& text) {
  const std::size_t open = text.find('[');
  const std::size_t close = text.find(']');
  if (open == std::string::npos || close == std::string::npos || close < open) return {};
  return {text.begin() + static_cast<std::ptrdiff_t>(open + 1),
          text.begin() + static_cast<std::ptrdiff_t>(close)};
}

std::vector<std::string> read_banks_of(const RootReader& root) {
  constexpr std::string_view prefix = "pcr-";
  std::vector<std::string> out;
  for (const std::string& name : root.names("/sys/class/tpm/tpm0")) {
    if (name.starts_with(prefix)) out.emplace_back(name.begin() + prefix.size(), name.end());
  }
  return out;
}

/// Linux 5.6 and later have tpm_version_major. On older kernels, the resource manager device or the
/// ACPI description indicates TPM 2.0, and the capabilities file indicates TPM 1.x.
std::string read_tpm_version(const RootReader& root) {
  const std::string directory = "/sys/class/tpm/tpm0";
  if (!root.exists(directory)) return {};
  std::string stated = root.text(directory + "/tpm_version_major");
  if (!stated.empty()) return stated;
  const bool is_tpm2 = root.exists("/dev/tpmrm0") ||
                       root.text(directory + "/device/description").starts_with("TPM 2.0");
  if (is_tpm2) return "2";
  return root.text(directory + "/device/caps").find("TCG version: 1.") != std::string::npos ? "1"
                                                                                            : "";
}

}  // namespace

HostFiles read_host_files(const std::string& root) {
  const RootReader reader(root);
  HostFiles out;
  out.accelerators = read_accelerators(reader);
  out.driver = reader.text("/sys/module/nvidia/version");
  out.efi = reader.exists("/sys/firmware/efi");
  out.secure_boot = read_efi_switch(reader, "SecureBoot");
  out.setup_mode = read_efi_switch(reader, "SetupMode");
  out.iommu_groups = reader.names("/sys/kernel/iommu_groups").size();
  out.tpm_shown = reader.exists("/sys/class/tpm/tpm0");
  out.tpm_version = read_tpm_version(reader);
  out.tpm_banks = read_banks_of(reader);
  out.tpm_device = reader.exists("/dev/tpmrm0");
  out.event_log = read_log_state(reader);
  out.lockdown = selected_value(reader.text("/sys/kernel/security/lockdown"));
  out.ptrace_scope = reader.number("/proc/sys/kernel/yama/ptrace_scope");
  out.sysrq = reader.number("/proc/sys/kernel/sysrq");
  out.kexec_disabled = reader.number("/proc/sys/kernel/kexec_load_disabled");
  out.kernel = reader.text("/proc/sys/kernel/osrelease");
  out.triton = reader.text("/opt/tritonserver/TRITON_VERSION");
  return out;
}

}  // namespace daymark::audit
