// Formats a host audit as JSON and as text.
#include <fmt/format.h>

#include "daymark/audit/host_audit.h"
#include "daymark/base/json.h"
#include "daymark/base/level_name.h"
#include "daymark/base/time.h"
#include "daymark/device/inventory_json_internal.h"

namespace daymark::audit {

namespace {

using Json = nlohmann::ordered_json;

std::string_view switch_name(Switch state) {
  if (state == Switch::unknown) return "unknown";
  return state == Switch::on ? "on" : "off";
}

Json accelerators_json(const HostFiles& files) {
  Json out = Json::array();
  for (const PciAccelerator& one : files.accelerators) {
    out.push_back({{"address", one.address}, {"device_id", one.device_id}, {"iommu", one.iommu}});
  }
  return out;
}

Json devices_json(const NvmlReport& report) {
  Json out = Json::array();
  for (std::size_t i = 0; i < report.devices.size(); ++i) {
    const evidence::ReportedDevice& one = report.devices[i];
    Json device{{"product", one.product},
                {"uuid", one.uuid},
                {"serial", text_or_null(one.serial)},
                {"pci", one.pci},
                {"vbios", one.vbios}};
    device.update(device::internal::to_json(report.inventories[i]));
    out.push_back(std::move(device));
  }
  return out;
}

Json confidential_json(const NvmlReport& report) {
  const device::Protection& protection = report.protection;
  if (!protection.confidential) return nullptr;
  Json out{{"enabled", *protection.confidential},
           {"dev_tools", protection.developer_mode.value_or(false)}};
  out.update(device::internal::to_json(protection));
  return out;
}

Json vulnerability_json(const Vulnerability& entry) {
  return {{"ids", entry.ids},
          {"before", entry.before},
          {"published", entry.published},
          {"source", entry.source}};
}

Json versions_json(const HostAudit& audit) {
  Json out = Json::array();
  for (const AuditedVersion& one : audit.versions) {
    Json found = Json::array();
    for (const Vulnerability& entry : one.finding.matches)
      found.push_back(vulnerability_json(entry));
    out.push_back({{"component", one.component},
                   {"version", one.version},
                   {"branch_listed", one.finding.branch_listed},
                   {"version_valid", one.finding.is_version_valid},
                   {"vulnerabilities", std::move(found)}});
  }
  return out;
}

Json levels_json(const HostAudit& audit) {
  Json out = Json::array();
  for (const LevelReadiness& one : audit.levels) {
    out.push_back({{"level", level_name(one.level)},
                   {"reachable", one.reachable()},
                   {"present", one.present},
                   {"missing", one.missing},
                   {"unknown", one.unknown}});
  }
  return out;
}

Json tpm_json(const HostFiles& files) {
  return {{"version", text_or_null(files.tpm_version)},
          {"banks", files.tpm_banks},
          {"device", files.tpm_device},
          {"event_log", files.event_log.empty() ? "crypto-agile" : files.event_log}};
}

Json host_json(const HostFiles& files) {
  return {{"kernel", text_or_null(files.kernel)},
          {"efi", files.efi},
          {"secure_boot", switch_name(files.secure_boot)},
          {"setup_mode", switch_name(files.setup_mode)},
          {"iommu_groups", files.iommu_groups},
          {"lockdown", text_or_null(files.lockdown)},
          {"ptrace_scope", value_or_null(files.ptrace_scope)},
          {"sysrq", value_or_null(files.sysrq)},
          {"kexec_load_disabled", value_or_null(files.kexec_disabled)},
          {"tpm", tpm_json(files)}};
}

Json management_json(const HostAudit& audit) {
  Json found = Json::array();
  for (const ManagementFinding& one : audit.management) {
    found.push_back({{"name", one.function.name},
                     {"of", one.function.vendor},
                     {"kind", one.function.kind},
                     {"state", name_of(one.state)},
                     {"here", one.here},
                     {"can", one.function.can},
                     {"shut", one.shut},
                     {"sources", one.function.sources}});
  }
  return {{"as_of", text_or_null(audit.management_as_of)},
          {"looked_for", audit.management_looked_for},
          {"functions", std::move(found)}};
}

std::string management_lines(const HostAudit& audit) {
  std::string out =
      fmt::format("Remote management functions (list dated {})\n", audit.management_as_of);
  for (const ManagementFinding& one : audit.management) {
    out += fmt::format("  {} ({}, {}): {}\n", one.function.name, one.function.vendor,
                       one.function.kind, name_of(one.state));
    for (const std::string& sentence : one.here)
      out += fmt::format("    found    {}\n", sentence);
    out += fmt::format("    can      {}\n", one.function.can);
    for (const std::string& sentence : one.shut)
      out += fmt::format("    disable  {}\n", sentence);
    out += fmt::format("    source   {}\n", one.function.sources.front());
  }
  return out + fmt::format(
                   "  Found {} of the {} listed functions. Software inside chips and management "
                   "controllers is not visible to this audit, so it does not prove that any "
                   "function is absent.\n",
                   audit.management.size(), audit.management_looked_for);
}

std::string version_line(const AuditedVersion& one) {
  if (!one.finding.is_version_valid) {
    return fmt::format("  {} {}: not compared, because this is not a release number\n",
                       one.component, one.version);
  }
  if (!one.finding.branch_listed) {
    return fmt::format("  {} {}: the list does not cover this release branch\n", one.component,
                       one.version);
  }
  if (one.finding.matches.empty()) {
    return fmt::format("  {} {}: no listed vulnerability\n", one.component, one.version);
  }
  std::string out;
  for (const Vulnerability& entry : one.finding.matches) {
    out += fmt::format("  {} {}: {}, fixed in {} ({}, {})\n", one.component, one.version,
                       fmt::join(entry.ids, " "), entry.before, entry.published, entry.source);
  }
  return out;
}

std::string_view state_of(const LevelReadiness& one) {
  if (one.reachable()) return "achievable";
  return one.missing.empty() ? "unknown" : "requirements are missing";
}

std::string level_lines(const LevelReadiness& one) {
  std::string out = fmt::format("  L{}: {}\n", static_cast<unsigned>(one.level), state_of(one));
  for (const std::string& sentence : one.present)
    out += fmt::format("    has      {}\n", sentence);
  for (const std::string& sentence : one.missing)
    out += fmt::format("    missing  {}\n", sentence);
  for (const std::string& sentence : one.unknown)
    out += fmt::format("    unknown  {}\n", sentence);
  return out;
}

}  // namespace

std::string to_json(const HostAudit& audit) {
  const Json driver{{"module", text_or_null(audit.files.driver)},
                    {"library", text_or_null(audit.nvml.driver)},
                    {"problem", text_or_null(audit.nvml_problem)},
                    {"cause", text_or_null(audit.nvml_cause)},
                    {"devices", devices_json(audit.nvml)},
                    {"confidential_computing", confidential_json(audit.nvml)}};
  const Json out{{"time", to_rfc3339(audit.time)},
                 {"verified", false},
                 {"host", host_json(audit.files)},
                 {"accelerators", accelerators_json(audit.files)},
                 {"driver", driver},
                 {"list_as_of", text_or_null(audit.list_as_of)},
                 {"versions", versions_json(audit)},
                 {"warnings", audit.warnings},
                 {"levels", levels_json(audit)},
                 {"management", management_json(audit)}};
  return print_json(out, 2);
}

std::string to_text(const HostAudit& audit) {
  std::string out = fmt::format(
      "Self-reported by this host at {}. Nothing was verified, and nothing was sent anywhere.\n",
      to_rfc3339(audit.time));
  for (const evidence::ReportedDevice& one : audit.nvml.devices) {
    out += fmt::format("  {} {} serial {} at {}, VBIOS {}\n", one.product, one.uuid,
                       one.serial.empty() ? "not stated" : one.serial, one.pci, one.vbios);
  }
  out += fmt::format("Known vulnerabilities (list date: {})\n",
                     audit.list_as_of.empty() ? "unknown" : audit.list_as_of);
  if (audit.versions.empty()) out += "  no driver or inference server was found\n";
  for (const AuditedVersion& one : audit.versions)
    out += version_line(one);
  out += "Security settings\n";
  for (const std::string& sentence : audit.warnings)
    out += fmt::format("  {}\n", sentence);
  if (audit.warnings.empty()) out += "  no insecure setting was found\n";
  out += "Levels\n";
  for (const LevelReadiness& one : audit.levels)
    out += level_lines(one);
  if (audit.management_looked_for > 0) out += management_lines(audit);
  return out;
}

}  // namespace daymark::audit
