#include "daymark/node/health/report/bug_report.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/node/health/probes.h"

namespace daymark::health {

namespace {

constexpr std::string_view withheld = "[withheld]";

/// Decides which text from outside Daymark may appear in a bug report.
class Redactor {
 public:
  /// Adds a serial number or UUID. Placeholders of a few characters, such as "0", are ignored.
  void add_identifier(std::string_view identifier);
  /// Adds the name of a host or user.
  void add_name(std::string_view name);

  /// Returns a model or version, or `withheld` if it is long, has unusual characters, contains an
  /// identifier, or has ten or more hexadecimal digits in a row, as unknown identifiers do.
  [[nodiscard]] std::string label(std::string_view text) const;

  /// Whoever builds a kernel can append a name to its release. Only the version number remains of
  /// such a release. Other labels are not searched for names, because hosts and users are often
  /// named after a distribution, vendor or model.
  [[nodiscard]] std::string kernel_release(std::string_view release) const;

 private:
  std::vector<std::string> identifiers_;
  std::vector<std::string> names_;
};

bool contains_any_of(std::string_view text, std::span<const std::string> parts) {
  return std::ranges::any_of(parts, [&](const std::string& part) { return text.contains(part); });
}

std::size_t longest_hexadecimal_run(std::string_view text) {
  std::size_t longest = 0;
  std::size_t run = 0;
  for (const char c : text) {
    run = std::string_view("0123456789abcdef").contains(c) ? run + 1 : 0;
    longest = std::max(longest, run);
  }
  return longest;
}

void Redactor::add_identifier(std::string_view identifier) {
  constexpr std::size_t size_min = 5;
  if (identifier.size() >= size_min) identifiers_.push_back(ascii_lower(identifier));
}

void Redactor::add_name(std::string_view name) {
  if (!name.empty()) names_.push_back(ascii_lower(name.substr(0, name.find('.'))));
}

std::string Redactor::label(std::string_view text) const {
  constexpr std::size_t size_max = 64;
  constexpr std::size_t hexadecimal_run_max = 9;
  const std::string lower = ascii_lower(text);
  const bool is_plain = lower.find_first_not_of(
                            "abcdefghijklmnopqrstuvwxyz0123456789 .,_+-/()[]") == std::string::npos;
  const bool is_public = is_plain && text.size() <= size_max && !text.starts_with('/') &&
                         longest_hexadecimal_run(lower) <= hexadecimal_run_max &&
                         !contains_any_of(lower, identifiers_);
  return std::string(is_public ? text : withheld);
}

std::string Redactor::kernel_release(std::string_view release) const {
  const bool has_name = contains_any_of(ascii_lower(release), names_);
  return label(has_name ? release.substr(0, release.find_first_not_of("0123456789.")) : release);
}

/// Returns the name of a user or group that a vendor's driver uses, or else "other".
std::string_view public_account_name(std::string_view name) {
  constexpr std::array<std::string_view, 5> known{"root", "video", "render", "HwHiAiUser",
                                                  "daymark"};
  const auto* const found = std::ranges::find(known, name);
  return found == known.end() ? "other" : *found;
}

/// Extracts the code from a detail such as "DCMI returned -8005" or "... (code 18)".
std::optional<int> vendor_error_code(std::string_view detail) {
  for (const std::string_view before : {"code ", " returned "}) {
    const std::size_t at = detail.find(before);
    if (at == std::string_view::npos) continue;
    const std::string_view rest = detail.substr(at + before.size());
    std::int16_t code = 0;  // This type is too small for a serial number.
    const char* const end = std::to_address(rest.end());
    if (std::from_chars(std::to_address(rest.begin()), end, code).ec == std::errc{}) return code;
  }
  return std::nullopt;
}

using ReportJson = nlohmann::ordered_json;

constexpr std::string_view bug_report_format = "daymark-doctor-report-1";

/// Small values keep more decimals, so that an error in a unit remains visible.
ReportJson rounded_reading(std::optional<double> value) {
  if (!value) return {};
  const double scale = std::abs(*value) < 1 ? 1e6 : 100;
  return std::round(*value * scale) / scale;
}

ReportJson failure_fields(const Failure& failure) {
  return {{"name", entry_of(failure.error.code).name},
          {"vendor_code", value_or_null(vendor_error_code(failure.detail))}};
}

ReportJson failure_or_null(const std::optional<Failure>& failure) {
  return failure ? failure_fields(*failure) : ReportJson();
}

void add_identifiers(const VendorSurvey& vendor, Redactor& redactor) {
  const auto add = [&](const auto& device) {
    redactor.add_identifier(device.serial);
    redactor.add_identifier(device.uuid);
  };
  for (const SurveyedGpu& gpu : vendor.gpus) {
    add(gpu.card.identity);
    std::ranges::for_each(gpu.card.identity.parts, add);
  }
  if (vendor.tool) std::ranges::for_each(vendor.tool->cards, add);
}

class BugReportWriter {
 public:
  explicit BugReportWriter(const BugReport& report) : report_(report) {
    for (const std::string& name : report.private_names)
      redactor_.add_name(name);
    for (const VendorSurvey& vendor : report.vendors)
      add_identifiers(vendor, redactor_);
  }

  [[nodiscard]] ReportJson document() const {
    ReportJson vendors = ReportJson::array();
    for (const VendorSurvey& vendor : report_.vendors)
      vendors.push_back(vendor_fields(vendor));
    return {{"format", bug_report_format},
            {"daymark", report_.version},
            {"time", to_rfc3339(report_.time)},
            {"result", name_of(report_.result())},
            {"system", system()},
            {"pci_bus", pci_bus()},
            {"device_files", device_files()},
            {"tolerances", tolerances()},
            {"vendors", std::move(vendors)},
            {"installation", installation()}};
  }

 private:
  [[nodiscard]] ReportJson label(std::string_view text) const {
    return text.empty() ? ReportJson() : ReportJson(redactor_.label(text));
  }

  [[nodiscard]] ReportJson system() const {
    constexpr std::array<std::string_view, 4> cgroups{"none", "v1", "v2", "hybrid"};
    const SystemInfo& info = report_.system;
    return {
        {"distribution", label(info.distribution)},
        {"distribution_version", label(info.distribution_version)},
        {"kernel", redactor_.kernel_release(info.kernel)},
        {"architecture", label(info.architecture)},
        {"glibc", label(info.glibc)},
        {"cgroup", cgroups.at((info.has_cgroup_v1 ? 1U : 0U) + (info.has_cgroup_v2 ? 2U : 0U))}};
  }

  [[nodiscard]] static ReportJson pci_id(const std::string& id) {
    const bool is_valid = id.size() == std::string_view("10de:2330").size() && id[4] == ':' &&
                          id.find_first_not_of("0123456789abcdef:") == std::string::npos;
    return is_valid ? ReportJson(id) : ReportJson();
  }

  [[nodiscard]] ReportJson pci_bus() const {
    std::map<std::pair<std::string, std::string>, unsigned> counts;
    for (const device::PciAccelerator& found : report_.pci_bus)
      ++counts[{found.vendor, found.pci_id}];
    ReportJson out = ReportJson::array();
    for (const auto& [kind, count] : counts)
      out.push_back({{"vendor", kind.first}, {"pci_id", pci_id(kind.second)}, {"count", count}});
    return out;
  }

  [[nodiscard]] ReportJson device_files() const {
    ReportJson out = ReportJson::array();
    for (const DeviceFile& file : report_.device_files) {
      out.push_back({{"path", file.path},
                     {"mode", fmt::format("{:04o}", file.mode)},
                     {"owner", public_account_name(file.owner)},
                     {"group", public_account_name(file.group)},
                     {"accessible", file.is_accessible}});
    }
    return out;
  }

  [[nodiscard]] static ReportJson tolerances() {
    ReportJson out;
    for (const ReadingKind& kind : reading_kinds) {
      out[std::string(kind.name)] = {{"absolute", kind.absolute_tolerance},
                                     {"relative", kind.relative_tolerance}};
    }
    return out;
  }

  [[nodiscard]] ReportJson vendor_fields(const VendorSurvey& vendor) const {
    ReportJson gpus = ReportJson::array();
    for (std::size_t i = 0; i < vendor.gpus.size(); ++i) {
      gpus.push_back(gpu_fields(i, vendor.gpus[i]));
      gpus.back()["comparison"] = comparison(vendor, vendor.comparison.cards.at(i));
    }
    const bool tool_has_cards = vendor.tool && !vendor.tool->cards.empty();
    return {{"vendor", vendor.vendor},
            {"result", name_of(vendor.result())},
            {"library_error", failure_or_null(vendor.library_failure)},
            {"tool", vendor.tool ? tool_fields(*vendor.tool, vendor.rounds) : ReportJson()},
            {"cards",
             {{"daymark", vendor.gpus.size()},
              {"tool", tool_has_cards ? ReportJson(vendor.tool->cards.size()) : ReportJson()},
              {"result", name_of(vendor.comparison.card_count)}}},
            {"gpus", std::move(gpus)}};
  }

  [[nodiscard]] ReportJson tool_fields(const ToolResult& tool, unsigned rounds) const {
    ReportJson cards = ReportJson::array();
    for (const ToolCard& card : tool.cards)
      cards.push_back({{"model", label(card.model)}, {"parts", card.parts}});
    return {{"name", tool.tool},
            {"error", tool.error ? ReportJson(entry_of(*tool.error).name) : ReportJson()},
            {"exit_status", value_or_null(tool.exit_status)},
            {"known_messages", tool.messages},
            {"duration_ms", tool.duration.value},
            {"rounds", rounds},
            {"cards", std::move(cards)}};
  }

  [[nodiscard]] ReportJson gpu_fields(std::size_t index, const SurveyedGpu& gpu) const {
    const device::Identity& identity = gpu.card.identity;
    ReportJson calls = ReportJson::object();
    for (const DriverCalls& one : gpu.calls) {
      calls[std::string(one.function)] = {{"longest_ms", one.longest.value},
                                          {"error", failure_or_null(one.failure)}};
    }
    return {{"index", index},
            {"model", label(identity.model)},
            {"pci_id", pci_id(identity.pci_id)},
            {"driver", label(identity.driver)},
            {"firmware", label(identity.firmware)},
            {"parts", std::max<std::size_t>(identity.parts.size(), 1)},
            {"peak", gpu.peak ? peak_fields(*gpu.peak) : ReportJson()},
            {"available", gpu.available},
            {"calls", std::move(calls)}};
  }

  [[nodiscard]] ReportJson peak_fields(const catalog::DevicePeak& peak) const {
    return {{"catalogue_entry", label(peak.model)},
            {"tera_ops", peak.tera_ops},
            {"is_upper_bound", peak.is_upper_bound},
            {"source", name_of(peak.source)}};
  }

  [[nodiscard]] static ReportJson comparison(const VendorSurvey& vendor,
                                             const CardComparison& card) {
    if (!vendor.tool) return {};
    ReportJson out{{"tool_card", value_or_null(card.tool_card)}};
    for (std::size_t i = 0; i < identity_fields.size(); ++i)
      out[std::string(identity_fields[i])] = name_of(card.identity[i]);
    for (std::size_t i = 0; i < reading_kinds.size(); ++i) {
      const ReadingComparison& one = card.readings[i];
      out[std::string(reading_kinds[i].name)] = {{"before", rounded_reading(one.before)},
                                                 {"after", rounded_reading(one.after)},
                                                 {"tool", rounded_reading(one.tool)},
                                                 {"result", name_of(one.result)}};
    }
    return out;
  }

  /// A problem's subject and text name files, hosts and GPUs, so only the counts are reported.
  [[nodiscard]] ReportJson installation() const {
    if (!report_.checks) return {};
    const Outcome<std::vector<Problem>>& checks = *report_.checks;
    if (!checks)
      return {{"error", entry_of(checks.error().error.code).name}, {"problems", nullptr}};
    ReportJson counts;
    for (const std::string_view name : check_names) {
      counts[std::string(name)] = std::ranges::count(
          *checks, name, [](const Problem& problem) { return name_of(problem.check); });
    }
    return {{"error", nullptr}, {"problems", std::move(counts)}};
  }

  const BugReport& report_;
  Redactor redactor_;
};

}  // namespace

bool BugReport::has_gpus_of(const VendorSurvey& vendor) const {
  return !vendor.gpus.empty() || (vendor.tool && !vendor.tool->cards.empty()) ||
         std::ranges::count(pci_bus, vendor.vendor, &device::PciAccelerator::vendor) > 0 ||
         (vendor.library_failure && implies_gpus(*vendor.library_failure));
}

Agreement BugReport::result() const {
  std::vector<Agreement> results;
  for (const VendorSurvey& vendor : vendors)
    if (has_gpus_of(vendor)) results.push_back(vendor.result());
  if (std::ranges::count(results, Agreement::different) > 0) return Agreement::different;
  const bool is_complete =
      !results.empty() && std::ranges::count(results, Agreement::not_compared) == 0;
  return is_complete ? Agreement::same : Agreement::not_compared;
}

nlohmann::ordered_json bug_report_json(const BugReport& report) {
  return BugReportWriter(report).document();
}

Outcome<void> check_report_path(const std::string& path) {
  std::error_code ignored;
  const std::filesystem::file_status status = std::filesystem::symlink_status(path, ignored);
  if (!std::filesystem::exists(status)) return {};
  const std::string start = fmt::format("{{\n  \"format\": \"{}\"", bug_report_format);
  if (std::filesystem::is_regular_file(status) && read_text(path).value_or("").starts_with(start))
    return {};
  return refuse(errc::file_exists, path);
}

Outcome<void> write_bug_report(const std::string& path, const BugReport& report) {
  DAYMARK_CHECK(check_report_path(path));
  return write_text(path, print_json(bug_report_json(report), 2) + "\n");
}

}  // namespace daymark::health
