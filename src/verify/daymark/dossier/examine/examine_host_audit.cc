// Examines the output of `daymark audit host --json`.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/evidence/evidence_text_internal.h"

namespace daymark::dossier::internal {

namespace {

using AuditJson = nlohmann::json;

/// Returns the array with this name, or an empty one.
const AuditJson& list_in(const AuditJson& object, const char* name) {
  static const AuditJson none = AuditJson::array();
  const AuditJson& value = json_field(object, name);
  return value.is_array() ? value : none;
}

std::size_t vulnerable_versions(const AuditJson& audit) {
  return static_cast<std::size_t>(std::ranges::count_if(
      list_in(audit, "versions"),
      [](const AuditJson& version) { return !list_in(version, "vulnerabilities").empty(); }));
}

KnownVulnerability vulnerability_of(const AuditJson& version, const AuditJson& entry) {
  std::vector<std::string> ids;
  for (const AuditJson& id : list_in(entry, "ids"))
    if (id.is_string()) ids.push_back(id.get<std::string>());
  return {text_field(version, "component"), text_field(version, "version"), std::move(ids),
          text_field(entry, "before"), text_field(entry, "source")};
}

std::vector<KnownVulnerability> vulnerabilities_in(const AuditJson& audit) {
  std::vector<KnownVulnerability> out;
  for (const AuditJson& version : list_in(audit, "versions")) {
    for (const AuditJson& entry : list_in(version, "vulnerabilities"))
      out.push_back(vulnerability_of(version, entry));
  }
  return out;
}

Serials serials_in(const AuditJson& audit) {
  Serials out;
  for (const AuditJson& device : list_in(json_field(audit, "driver"), "devices"))
    out.insert(name_of_accelerator(text_field(device, "serial"), text_field(device, "uuid")));
  out.erase("");
  return out;
}

/// Lists the management functions that are permitted, running or listening, not merely installed.
std::string open_functions(const AuditJson& audit) {
  WordCount out;
  for (const AuditJson& function : list_in(json_field(audit, "management"), "functions")) {
    const auto name = required_text_field(function, "name");
    const auto state = required_text_field(function, "state");
    if (name && state && *state != "present") {
      out.add(fmt::format("{} ({})", *name, *state));
    }
  }
  return out.text();
}

report::Translated audit_in_words(const AuditJson& audit) {
  const std::size_t warnings = list_in(audit, "warnings").size();
  const std::size_t vulnerable = vulnerable_versions(audit);
  const std::string open = open_functions(audit);
  const Translated open_text =
      open.empty() ? Translated{} : phrase::open_functions.format_all(open);
  return phrase::audit_counts.format_all(warnings, vulnerable, open_text);
}

/// Cites only counts, because the name of a control says little about what it does.
void add_driver_summary(const AuditJson& audit, Translated& out) {
  const AuditJson& driver = json_field(audit, "driver_interface");
  const std::string version = text_field(driver, "version");
  if (version.empty()) return;
  const AuditJson& counts = json_field(driver, "counts");
  if (!counts.is_object()) return add_line(out, phrase::driver_unlisted.format_all(version));
  const auto count = [&](const char* name) {
    const AuditJson& value = json_field(counts, name);
    return value.is_number_unsigned() ? print_json(value) : "?";
  };
  add_line(out, phrase::driver_counts.format_all(version, count("controls"), count("to_firmware"),
                                                 count("calls"), count("events")));
  if (const AuditJson& changes = json_field(driver, "changes"); changes.is_object()) {
    add_line(out, phrase::driver_changes.format_all(
                      text_field(changes, "since"), list_in(changes, "added").size(),
                      list_in(changes, "removed").size(), list_in(changes, "changed").size()));
  }
  if (text_field(driver, "module") != "open") add_line(out, phrase::driver_maybe_closed);
  add_line(out, phrase::driver_limit);
}

}  // namespace

void examine_host_audit(const evidence::NamedContent& file, Context& context, Exhibit& out) {
  const auto audit = parse_json(evidence::plain_text(file.content));
  if (!audit) return;
  Finding finding = finding_of(Proof::host, Bearing::declares, errc::dossier_host_word);
  finding.words = audit_in_words(*audit);
  add_driver_summary(*audit, finding.words);
  const Serials serials = serials_in(*audit);
  if (!serials.empty()) context.equipment.add_host("", serials);
  const UnixMillis time = time_field(*audit, "time").value_or(UnixMillis{});
  support(finding, serials.empty() ? Serials{unnamed_accelerator} : serials,
          evidence::Basis::reported(evidence::Source::host, Level::declared, time));
  out.vulnerabilities = vulnerabilities_in(*audit);
  out.findings.push_back(std::move(finding));
}

}  // namespace daymark::dossier::internal
