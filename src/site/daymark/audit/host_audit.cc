#include "daymark/audit/host_audit.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/error_table.h"

namespace daymark::audit {

namespace {

void note(LevelReadiness& level, bool is_met, std::string present, std::string missing) {
  if (is_met) {
    level.present.push_back(std::move(present));
  } else {
    level.missing.push_back(std::move(missing));
  }
}

bool has_bank(const HostFiles& files, std::string_view bank) {
  return std::ranges::find(files.tpm_banks, bank) != files.tpm_banks.end();
}

LevelReadiness declared_level(const HostAudit& audit) {
  LevelReadiness out{Level::declared, {}, {}};
  const bool any = !audit.nvml.devices.empty() || !audit.files.accelerators.empty();
  note(out, any,
       fmt::format("the driver lists {} GPUs, and the PCI bus has {}", audit.nvml.devices.size(),
                   audit.files.accelerators.size()),
       "no NVIDIA GPU was found, so there is nothing to declare");
  return out;
}

const std::string& no_device_reason(const HostAudit& audit) {
  static const std::string none = "none found";
  if (audit.nvml_problem.empty()) return none;
  return audit.nvml_cause.empty() ? audit.nvml_problem : audit.nvml_cause;
}

LevelReadiness signed_level(const HostAudit& audit) {
  LevelReadiness out{Level::host_signed, {}, {}};
  note(out, !audit.nvml.devices.empty(),
       "the driver reports device identities, which the host can sign",
       fmt::format("the driver reports no device ({})", no_device_reason(audit)));
  return out;
}

void note_tpm(LevelReadiness& out, const HostFiles& files) {
  if (files.tpm_version.empty() && files.tpm_shown) {
    out.unknown.emplace_back("this kernel does not report the TPM version");
    return;
  }
  note(out, files.tpm_version == "2", "a TPM 2.0",
       files.tpm_version.empty() ? "the kernel reports no TPM" : "the TPM is older than 2.0");
}

void note_banks(LevelReadiness& out, const HostFiles& files) {
  if (files.tpm_banks.empty() && files.tpm_shown) {
    out.unknown.push_back(
        fmt::format("this kernel ({}) does not list the TPM's PCR banks (Linux 5.12 and later do); "
                    "run tpm2_getcap pcrs to check for a SHA-256 or SHA-384 bank",
                    files.kernel.empty() ? "version unknown" : files.kernel));
    return;
  }
  note(out, has_bank(files, "sha256") || has_bank(files, "sha384"), "a SHA-256 or SHA-384 PCR bank",
       "no SHA-256 or SHA-384 PCR bank was found; SHA-1 is not accepted");
}

LevelReadiness tpm_level(const HostAudit& audit) {
  const HostFiles& files = audit.files;
  LevelReadiness out{Level::tpm_bound, {}, {}};
  note_tpm(out, files);
  note_banks(out, files);
  note(out, files.tpm_device, "the device /dev/tpmrm0", "the device /dev/tpmrm0 does not exist");
  // These make a quote more informative, but L2 does not require them.
  if (files.event_log.empty()) {
    out.present.emplace_back("a boot event log in the crypto-agile format");
  }
  if (files.secure_boot == Switch::on) out.present.emplace_back("Secure Boot is on");
  return out;
}

LevelReadiness device_level(const HostAudit& audit) {
  LevelReadiness out{Level::device_attested, {}, {}};
  const device::Protection& state = audit.nvml.protection;
  const bool over_pcie = state.protected_pcie.value_or(false);
  note(out, over_pcie || state.confidential.value_or(false),
       over_pcie ? "protected PCIe is on, so signed reports can be requested"
                 : "confidential computing is on, so signed reports can be requested",
       state.confidential
           ? "confidential computing is off, and Hopper GPUs do not sign reports without it"
           : "the driver does not report whether confidential computing is on");
  if (state.developer_mode.value_or(false)) {
    out.missing.emplace_back(
        "developer mode is on, so measurements will not match the reference values");
  }
  return out;
}

LevelReadiness enforced_level() {
  return {Level::enforced, {}, {"no GPU runs Daymark's governor in its firmware or silicon"}};
}

void add_version(HostAudit& out, const VulnerabilityList& list, std::string_view component,
                 const std::string& version) {
  if (version.empty()) return;
  out.versions.push_back(
      {std::string(component), version, find_vulnerabilities(list, component, version)});
}

void warn_if(HostAudit& out, bool condition, std::string sentence) {
  if (condition) out.warnings.push_back(std::move(sentence));
}

void add_warnings(HostAudit& out) {
  const HostFiles& files = out.files;
  warn_if(out, files.secure_boot == Switch::off, "Secure Boot is off: any kernel can be booted");
  warn_if(out, files.secure_boot == Switch::unknown,
          files.efi ? "the Secure Boot state is unknown: its EFI variable cannot be read"
                    : "the Secure Boot state is unknown: no EFI was found on this machine");
  warn_if(out, files.setup_mode == Switch::on,
          "Secure Boot is in setup mode: its keys can be replaced");
  warn_if(out, files.iommu_groups == 0,
          "the kernel reports no IOMMU group: devices may be able to access all memory");
  warn_if(out, files.lockdown == "none",
          "kernel lockdown is off: root can change the running kernel");
  warn_if(out, files.ptrace_scope == 0,
          "any process can debug other processes of the same user (ptrace_scope 0)");
  warn_if(out, files.sysrq == 1, "all magic SysRq functions are enabled");
  warn_if(out, files.kexec_disabled == 0,
          "root can start another kernel without rebooting (kexec)");
  warn_if(out, !files.event_log.empty(),
          fmt::format("the boot event log cannot be used: {}", files.event_log));
  warn_if(out, !out.nvml_cause.empty(), out.nvml_cause);
  warn_if(out, has_bank(files, "sha384") && !has_bank(files, "sha256"),
          "the TPM has no SHA-256 PCR bank, which `daymark service governor --tpm` needs to seal "
          "its key");
  const bool counts_differ =
      out.nvml_problem.empty() && out.nvml.devices.size() != files.accelerators.size();
  warn_if(out, counts_differ, "the driver and the PCI bus report different numbers of GPUs");
}

}  // namespace

HostAudit audit_host(const AuditSources& sources) {
  return audit_host(sources, read_nvml(sources.nvml));
}

HostAudit audit_host(const AuditSources& sources, Outcome<NvmlReport> nvml) {
  HostAudit out;
  out.time = sources.now;
  out.list_as_of = sources.vulnerabilities.as_of;
  out.files = read_host_files(sources.root);
  if (nvml) {
    out.nvml = *std::move(nvml);
  } else {
    out.nvml_problem = entry_of(nvml.error().error.code).name;
    out.nvml_cause = nvml.error().detail;
  }
  const std::string& driver = out.nvml.driver.empty() ? out.files.driver : out.nvml.driver;
  add_version(out, sources.vulnerabilities, "nvidia-driver", driver);
  add_version(out, sources.vulnerabilities, "triton", out.files.triton);
  out.levels = {declared_level(out), signed_level(out), tpm_level(out), device_level(out),
                enforced_level()};
  add_warnings(out);
  out.management_as_of = sources.management.as_of;
  out.management_looked_for = sources.management.functions.size();
  out.management = find_management(sources.management.functions, sources.root, sources.egress);
  return out;
}

evidence::HostDescription describe_host(const HostAudit& audit) {
  evidence::HostDescription out;
  out.driver = audit.nvml.driver;
  out.devices = audit.nvml.devices;
  return out;
}

}  // namespace daymark::audit
