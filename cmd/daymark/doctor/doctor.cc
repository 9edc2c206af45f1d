// daymark doctor: checks an installation and prints the fix for each problem. With --report, it
// also compares the readings of the GPUs with those of the vendor's tool, and writes a bug report.
#include <array>
#include <filesystem>
#include <map>
#include <string>

#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "common/options.h"
#include "common/session.h"
#include "common/signers.h"
#include "common/stop_flag.h"
#include "status/phrases.h"
#include "status/text.h"
#include <fmt/ranges.h>
#include <pwd.h>
#include <unistd.h>

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/client/proposals.h"
#include "daymark/base/phrase.h"
#include "daymark/base/text.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/node/health/diagnosis.h"
#include "daymark/node/health/report/bug_report.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/trust.h"
#include "daymark/order/charter.h"
#include "daymark/os/cgroup.h"

namespace daymark::cli {

namespace doctor_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "doctor/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace doctor_phrase

namespace {

struct DoctorOptions {
  std::string directory;
  std::string report_file;
};

/// A key that only a pending amendment names has no token yet, and that is no problem.
Outcome<std::string> login_token(const installation::Context& context, UnixMillis now) {
  const authority::AuthorityClient server(context.authority, {{}, installation::trust_of(context)});
  DAYMARK_TRY(const std::vector<Byte> encoded, server.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), server.url()));
  Signers signers;
  DAYMARK_TRY(const auto key, signers.open(context.key));
  DAYMARK_TRY(const authority::AuthorityClient party, client::log_in(server, charter, *key, now));
  const bool is_named = charter.party_of(crypto::key_id(key->public_key())).has_value();
  const bool is_future =
      !is_named && client::fetch_amendment(party, charter).value_or(std::nullopt);
  return is_future ? "" : party.access().bearer;
}

Outcome<health::Facts> collect_doctor_facts(const installation::Directory& directory,
                                            Clock& clock) {
  health::Probes probes = health::system_probes(clock);
  probes.log_in = [&](const installation::Context& context) {
    return login_token(context, clock.now()).value_or("");
  };
  probes.drivers = [&] {
    return health::probe_drivers(
        device::open_isolated_vendors(clock, {.directory = directory.root()}));
  };
  const Outcome<GpuPeaks> peaks = GpuPeaks::load(directory);
  if (peaks)
    probes.peak_of = [&](const installation::GovernedChip& chip) { return peaks->of(chip); };
  return health::collect_facts(directory, probes, health::Depth::full);
}

Outcome<Exit> run_doctor(const installation::Directory& directory, const Session& session) {
  const Language language = session.language();
  const Outcome<health::Facts> facts = collect_doctor_facts(directory, *session.clock());
  if (!facts && facts.error().error.code == errc::installation_none) {
    return refuse(errc::installation_none, directory.root(),
                  status_phrase::other_directory.format(language));
  }
  if (!facts) return std::unexpected(facts.error());
  const std::vector<health::Problem> problems = health::diagnose(*facts);
  const std::string summary =
      problems.empty()
          ? status_phrase::no_problems.format(language, directory.root())
          : status_phrase::problem_count.format(language, directory.root(), problems.size());
  const Result<order::Charter> charter = order::parse_charter(facts->authority.charter);
  std::vector<std::string> advice;
  std::string text = summary + problems_text(problems, language);
  if (charter && charter->edition < order::newest_edition) {
    const auto edition = static_cast<unsigned>(charter->edition);
    advice.push_back(status_phrase::older_edition.format(Language::english, edition));
    text += status_phrase::older_edition.format(language, edition) + '\n';
  }
  if (!facts->gpus.empty() && os::cgroup_mount().empty()) {
    advice.emplace_back(sentence(errc::enforce_cgroup_v2));
    text.append(sentence(errc::enforce_cgroup_v2, language)).append("\n");
  }
  session.print({{"directory", directory.root()},
                 {"host", installation::host_name()},
                 {"running", facts->is_running},
                 {"healthy", problems.empty()},
                 {"problems", problems_json(problems)},
                 {"advice", advice}},
                text);
  return exit_of(problems.empty());
}

using health::Agreement;

std::vector<std::string> host_and_user_names() {
  std::array<char, 4096> buffer{};
  ::gethostname(buffer.data(), buffer.size() - 1);
  std::vector<std::string> out{installation::host_name(), buffer.data()};
  passwd entry{};
  passwd* user = nullptr;
  ::getpwuid_r(::getuid(), &entry, buffer.data(), buffer.size(), &user);
  if (user != nullptr) out.emplace_back(user->pw_name);
  return out;
}

health::BugReport collect_report(const installation::Directory& directory, const GpuPeaks& peaks,
                                 Clock& clock) {
  const std::vector<device::Vendor> vendors =
      device::open_isolated_vendors(clock, {.directory = directory.root()});
  health::Probes probes = health::system_probes(clock);
  probes.drivers = [&] { return health::probe_drivers(vendors); };
  probes.peak_of = [&](const installation::GovernedChip& chip) { return peaks.of(chip); };
  const health::SurveyProbes survey{
      .clock = &clock,
      .sleep = sleep_for,
      .run_tool =
          [&](std::string_view vendor) {
            return health::run_vendor_tool(vendor, health::system_tool_options(), clock);
          },
      .peak_of = [&](const device::Identity& identity) { return peaks.of(identity); }};

  health::BugReport out;
  out.version = DAYMARK_VERSION;
  out.time = clock.now();
  out.system = health::read_system_info("");
  out.private_names = host_and_user_names();
  out.pci_bus = probes.pci_bus();
  out.device_files = probes.device_files();
  for (const device::Vendor& vendor : vendors)
    out.vendors.push_back(health::survey_vendor(vendor, survey));
  const Outcome<health::Facts> facts =
      health::collect_facts(directory, probes, health::Depth::full);
  if (facts) {
    out.checks = health::diagnose(*facts);
  } else if (facts.error().error.code != errc::installation_none) {
    out.checks = std::unexpected(facts.error());
  }
  return out;
}

std::string failure_line(const Failure& failure, Language language) {
  return "  " + sanitise(describe(failure, language)) + "\n";
}

/// GPUs that have this result for the same fields share a line.
std::string fields_text(const health::Comparison& comparison, Agreement result, Language language) {
  std::map<std::vector<std::string_view>, std::vector<std::size_t>> gpus_by_fields;
  for (std::size_t i = 0; i < comparison.cards.size(); ++i) {
    const std::vector<std::string_view> fields = comparison.cards[i].fields(result);
    if (comparison.cards[i].tool_card && !fields.empty()) gpus_by_fields[fields].push_back(i);
  }
  const Phrase line = result == Agreement::different ? doctor_phrase::gpus_different
                                                     : doctor_phrase::gpus_not_compared;
  std::string out;
  for (const auto& [fields, gpus] : gpus_by_fields) {
    out += line.format(language, fmt::to_string(fmt::join(gpus, ", ")),
                       fmt::to_string(fmt::join(fields, ", ")));
  }
  return out;
}

std::string vendor_summary(const health::VendorSurvey& vendor, Language language) {
  constexpr std::array<Phrase, 3> headings{doctor_phrase::vendor_not_compared,
                                           doctor_phrase::vendor_same,
                                           doctor_phrase::vendor_different};
  const health::ToolResult& tool = *vendor.tool;
  std::string out = headings.at(static_cast<std::size_t>(vendor.result()))
                        .format(language, vendor.vendor, tool.tool, vendor.gpus.size());
  if (vendor.library_failure) out += failure_line(*vendor.library_failure, language);
  for (const health::SurveyedGpu& gpu : vendor.gpus)
    if (const Failure* const failure = gpu.failure()) out += failure_line(*failure, language);
  if (tool.error) out += failure_line(Failure(*tool.error, std::string(tool.tool)), language);
  if (vendor.comparison.card_count == Agreement::different)
    out += doctor_phrase::card_count.format(language, tool.tool, tool.cards.size());
  return out + fields_text(vendor.comparison, Agreement::different, language) +
         fields_text(vendor.comparison, Agreement::not_compared, language);
}

std::string comparison_summary(const health::BugReport& report, Language language) {
  std::string out;
  for (const health::VendorSurvey& vendor : report.vendors) {
    // `gpu release-driver` applies to all vendors, so one message is enough.
    if (!vendor.tool) return sanitise(describe(*vendor.library_failure, language)) + "\n";
    if (report.has_gpus_of(vendor)) out += vendor_summary(vendor, language);
  }
  return out.empty() ? doctor_phrase::no_gpus.format(language) : out;
}

std::string checks_summary(const health::BugReport& report, const std::string& directory,
                           Language language) {
  if (!report.checks) return "";
  const Outcome<std::vector<health::Problem>>& problems = *report.checks;
  if (!problems) return sanitise(describe(problems.error(), language)) + "\n";
  if (problems->empty()) return status_phrase::no_problems.format(language, directory);
  return status_phrase::problem_count.format(language, directory, problems->size()) +
         problems_text(*problems, language) + "\n";
}

/// Writes the report to `file` and prints a summary. The result is positive if Daymark agrees with
/// the vendors' tools and the installation, if there is one, has no problem.
Outcome<Exit> run_doctor_report(const installation::Directory& directory, const std::string& file,
                                const Session& session) {
  std::error_code ignored;
  const std::string path = std::filesystem::absolute(file, ignored).lexically_normal().string();
  DAYMARK_CHECK(health::check_report_path(path));
  // A damaged installation must not prevent the report, so its saved peak is then left out.
  Outcome<GpuPeaks> peaks = GpuPeaks::load(directory);
  if (!peaks) peaks = GpuPeaks::load(installation::Directory("/nonexistent"));
  if (!peaks) return std::unexpected(peaks.error());
  const std::unique_ptr<Clock> clock = session.clock();
  const health::BugReport report = collect_report(directory, *peaks, *clock);
  DAYMARK_CHECK(health::write_bug_report(path, report));
  const Language language = session.language();
  session.print({{"file", path}, {"report", health::bug_report_json(report)}},
                comparison_summary(report, language) +
                    checks_summary(report, directory.root(), language) +
                    doctor_phrase::written.format(language, sanitise(path)));
  const bool is_healthy = !report.checks || (*report.checks && (*report.checks)->empty());
  return exit_of(is_healthy && report.result() == Agreement::same);
}

}  // namespace

void define_doctor(CLI::App& command, Session& session) {
  auto options = std::make_shared<DoctorOptions>();
  add_installation_option(command, options->directory);
  const CLI::Option* const report =
      command
          .add_option("--report", options->report_file,
                      "Also compare the GPUs' readings with the vendor's tool, and write a file "
                      "for a bug report (default: daymark-report.json)")
          ->expected(0, 1)
          ->type_name("[FILE]");
  command.footer(
      "Checks the services, disk, ports, keys, clock, driver, authority, credential, log,\n"
      "witnesses, mirrors, beacons, licences, GPUs and backup. It changes nothing, and exits\n"
      "with status 1 if it finds a problem.\n\n"
      "--report needs no installation. It runs nvidia-smi, amd-smi or npu-smi, and also exits\n"
      "with status 1 if a reading differs or the comparison is incomplete. The file contains no\n"
      "serial numbers, and replaces only an earlier report.\n\n"
      "Examples:\n  daymark doctor\n  daymark doctor --report");
  session.on_run(command, [options, report, &session] {
    const installation::Directory directory(home_folder(options->directory));
    const std::string file =
        options->report_file.empty() ? "daymark-report.json" : options->report_file;
    return localised_outcome(session.language(), report->count() > 0
                                                     ? run_doctor_report(directory, file, session)
                                                     : run_doctor(directory, session));
  });
}

}  // namespace daymark::cli
