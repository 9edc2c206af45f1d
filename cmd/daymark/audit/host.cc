// daymark audit host: reports the evidence that this host can provide, what is missing for each
// assurance level, its exposed management functions and its driver's controls.
#include <filesystem>

#include "common/commands.h"
#include "common/data_files.h"
#include "common/home.h"

#include "daymark/audit/driver_interface.h"
#include "daymark/audit/egress/record_file.h"
#include "daymark/audit/errors.h"
#include "daymark/audit/host_audit.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/egress/record_print.h"

namespace daymark::cli {

namespace {

struct AuditOptions {
  std::string list;
  std::string management;
  std::string egress;
  std::string root;
  std::string nvml;
  std::string describe;
  std::string driver_table;
  std::string since;
};

/// Returns the file that the user specified, or else the list shipped with Daymark.
std::string list_file(const std::string& named, const char* shipped) {
  return named.empty() ? data_path(shipped) : named;
}

Outcome<audit::DriverInterface> audit_driver(const AuditOptions& options,
                                             const audit::HostAudit& found) {
  const std::string file = list_file(options.driver_table, "audit/nvidia-driver/interface.csv");
  DAYMARK_TRY(const std::string text, read_text(file, audit::driver_table_max));
  DAYMARK_TRY(const audit::DriverTable table, audit::parse_driver_table(text, file));
  // The table describes the kernel module, so prefer the kernel's version to NVML's.
  const std::string& version = found.files.driver.empty() ? found.nvml.driver : found.files.driver;
  return audit::summarise_driver(table, audit::read_installed_driver(options.root, version),
                                 options.since);
}

void print_audit(const audit::HostAudit& found, const audit::DriverInterface& driver,
                 const std::optional<egress::SignedRecord>& egress, const AuditOptions& options,
                 const Session& session) {
  auto json = printed_json(audit::to_json(found));
  json["driver_interface"] = printed_json(audit::to_json(driver));
  std::string text = audit::to_text(found) + audit::to_text(driver, !options.since.empty());
  if (egress) {
    json["egress"] = printed_json(egress::to_json(*egress, session.language()));
    text += egress::to_text(*egress, session.language());
  }
  session.print(json, text);
}

Outcome<Exit> audit(const AuditOptions& options, const Session& session) {
  const std::string versions = list_file(options.list, "audit/vulnerabilities.json");
  const std::string functions = list_file(options.management, "audit/management.json");
  DAYMARK_TRY(const std::string version_text, read_text(versions, audit::vulnerability_list_max));
  DAYMARK_TRY(const std::string function_text, read_text(functions, audit::management_list_max));
  audit::AuditSources sources;
  sources.root = options.root;
  if (std::error_code ignored;
      !options.root.empty() && !std::filesystem::is_directory(options.root, ignored)) {
    session.log("Warning: --root " + options.root +
                " is not a directory, so no files are audited.");
  }
  if (!options.nvml.empty()) sources.nvml = options.nvml;
  DAYMARK_TRY(sources.vulnerabilities, audit::read_vulnerabilities(version_text, versions));
  DAYMARK_TRY(sources.management, audit::read_management(function_text, functions));
  std::optional<egress::SignedRecord> egress;
  if (!options.egress.empty()) {
    DAYMARK_TRY(egress, egress::read_record_file(options.egress));
    sources.egress = &egress->record;
  }
  sources.now = session.clock()->now();
  const auto clock = session.clock();
  const auto nvml =
      audit::read_nvml(device::open_isolated(
                           "nvidia", *clock,
                           {.directory = home_folder(""), .libraries = {.nvidia = {sources.nvml}}}),
                       sources.nvml);
  const audit::HostAudit found = audit::audit_host(sources, nvml);
  DAYMARK_TRY(const audit::DriverInterface driver, audit_driver(options, found));
  if (!options.describe.empty()) {
    if (!nvml) return std::unexpected(nvml.error());
    if (nvml->devices.empty()) return refuse(errc::audit_no_gpus, sources.nvml);
    DAYMARK_CHECK(write_text(options.describe,
                             evidence::print_host_description(audit::describe_host(found))));
  }
  print_audit(found, driver, egress, options, session);
  return Exit::success;
}

}  // namespace

void define_audit_host(CLI::App& command, Session& session) {
  auto options = std::make_shared<AuditOptions>();
  command.add_option("--vulnerabilities", options->list,
                     "JSON file of known vulnerabilities (default: the list shipped with Daymark)");
  command.add_option(
      "--management", options->management,
      "JSON file of management functions to look for (default: the list shipped with Daymark)");
  command.add_option("--since", options->since,
                     "List the controls and firmware messages that changed since this release of "
                     "NVIDIA's open driver, such as 590.48.01");
  command.add_option("--driver-table", options->driver_table,
                     "CSV file of the driver's controls and firmware messages in each release "
                     "(default: the table shipped with Daymark)");
  command.add_option("--egress", options->egress,
                     "Also show this record from `daymark audit egress`");
  command.add_option("--root", options->root,
                     "Inspect the files under this directory instead of /");
  command.add_option("--nvml", options->nvml, "Name or path of NVIDIA's management library (NVML)");
  command.add_option(
      "--describe", options->describe,
      "Write the driver's description of the GPUs to this file, so that a TPM quote can cover it");
  command.footer("Example: daymark audit host --describe host.json");
  session.on_run(command, [options, &session] { return audit(*options, session); });
}

}  // namespace daymark::cli
