// daymark doctor: checks an installation and prints the fix for each problem.
#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "common/signers.h"
#include "doctor/report.h"
#include "status/phrases.h"
#include "status/problems.h"

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/client/proposals.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/node/health/diagnosis.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/trust.h"
#include "daymark/order/charter.h"
#include "daymark/os/cgroup.h"

namespace daymark::cli {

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

}  // namespace

void define_doctor(CLI::App& command, Session& session) {
  auto options = std::make_shared<DoctorOptions>();
  command.add_option("--dir", options->directory, home_help);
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
