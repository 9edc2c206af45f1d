// daymark audit answer: answers an auditor's challenge for this host, or for servers with BMCs.
#include <cstdio>

#include "audit/bmc_options.h"
#include "audit/translate.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/audit/bmc/bmc_report.h"
#include "daymark/audit/bmc/errors.h"
#include "daymark/audit/inspection/answer_report.h"
#include "daymark/audit/inspection/answer_setup.h"
#include "daymark/audit/inspection/chassis.h"
#include "daymark/audit/inspection/host_answer.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/numbered_copy.h"
#include "daymark/base/text.h"
#include "daymark/crypto/random.h"
#include "daymark/device/isolation/driver_release.h"
#include "daymark/device/isolation/isolated_driver.h"

namespace daymark::cli {

namespace {

constexpr const char* standard_stream = "-";

struct AnswerOptions {
  std::string challenge;
  std::string out;
  inspection::HostOverrides overrides;
  std::string tpm;
  std::string tpm_key;  ///< The file to write the TPM's key to.
  std::string directory;
  bool anyway = false;
  BmcArguments bmcs;
};

/// The auditor needs this key beforehand to trust what the TPM signs.
Outcome<void> write_tpm_key(const std::string& file, const Outcome<stocktake::TpmStatement>& tpm) {
  return tpm ? write_file(file, tpm->key) : std::unexpected(tpm.error());
}

/// Writes the answer to stdout and the report to stderr, for use over ssh.
Exit print_to_stream(const inspection::AnswerReport& report, const Session& session) {
  const std::vector<Byte>& file = report.answer.file;
  fmt::print(stderr, "{}", inspection::to_text(report, session.language()));
  const bool is_whole = std::fwrite(file.data(), 1, file.size(), stdout) == file.size();
  return is_whole && std::fflush(stdout) == 0 ? Exit::success : Exit::not_done;
}

Outcome<Exit> answer_for_bmcs(const AnswerOptions& options,
                              const inspection::AnswerRequest& request, const Session& session) {
  const BmcArguments& arguments = options.bmcs;
  const std::string& out = options.out;
  if (out == standard_stream) {
    return refuse(errc::usage_wrong, "--out -",
                  "With --bmcs, each server gets its own file. Give a directory.");
  }
  DAYMARK_TRY(const Millis timeout, bmc_timeout(arguments));
  DAYMARK_TRY(auto bmcs, read_bmcs(arguments));
  for (bmc::Bmc& one : bmcs) {
    if (one.site.size() > stocktake::name_size_max || !is_safe_text(one.site))
      return refuse(errc::bmc_list, one.host, "a site name is one line of at most 64 bytes");
    DAYMARK_TRY(one.site, inspection::choose_site(request.challenge,
                                                  one.site.empty() ? request.hall : one.site));
  }
  if (!out.empty() && !out.contains("%N")) DAYMARK_CHECK(make_folder(out));
  const auto path_of = [&](const std::string& host) {
    return inspection::answer_path(options.challenge, out, host);
  };
  SystemClock clock;
  crypto::SystemRandom random;
  const auto results =
      bmc::answer_from_bmcs(request, bmcs, {arguments.ca_file, timeout, path_of}, clock, random);
  session.print_text(bmc::to_json(results, session.language()),
                     bmc::to_text(results, session.language()));
  return exit_of(bmc::is_complete(results));
}

Outcome<Exit> answer_challenge(const AnswerOptions& options, const Session& session) {
  const bool is_streamed = options.out == standard_stream;
  if (is_streamed && session.json()) {
    return refuse(errc::usage_wrong, "--out -",
                  "You can't use --json while the answer goes to standard output.");
  }
  DAYMARK_TRY(
      const inspection::AnswerRequest request,
      inspection::read_request(options.challenge, options.overrides, inspection::dmi_directory));
  const std::unique_ptr<Clock> clock = session.clock();
  if (!options.anyway) DAYMARK_CHECK(inspection::check_window(request.challenge, clock->now()));
  if (!options.bmcs.list.empty()) return answer_for_bmcs(options, request, session);
  DAYMARK_TRY(const inspection::TpmSigner signer, inspection::open_tpm_signer(options.tpm));
  const std::string directory = home_folder(options.directory);
  // An answer without the driver would report every GPU as missing.
  DAYMARK_CHECK(device::check_not_released(directory, clock->now()));
  const std::vector<device::Vendor> vendors =
      device::open_isolated_vendors(*clock, {.directory = directory});
  crypto::SystemRandom random;
  DAYMARK_TRY(const inspection::HostAnswer answer,
              inspection::answer_stocktake(request, {vendors, signer, random, {}}));
  if (!options.tpm_key.empty()) DAYMARK_CHECK(write_tpm_key(options.tpm_key, answer.tpm));
  if (is_streamed) {
    return print_to_stream(
        {request, answer, audit_phrases(session)(stocktake_phrase::standard_output)}, session);
  }
  const std::string file = inspection::answer_path(options.challenge, options.out, request.host);
  if (inspection::is_another_hosts_answer(file, answer.file, request.digest)) {
    session.log(audit_phrases(session)(stocktake_phrase::warning_replaces_answer, file));
  } else if (std::ranges::any_of(answer.timings, [](const auto& one) { return !one.outcome; }) &&
             inspection::is_answer_to(file, request.digest)) {
    DAYMARK_TRY(const std::string kept, make_numbered_copy(file));
    session.log(audit_phrases(session)(stocktake_phrase::kept_earlier_answer, kept));
  }
  DAYMARK_CHECK(write_file(file, answer.file));
  const inspection::AnswerReport report{request, answer, file};
  session.print_text(inspection::to_json(report, session.language()),
                     inspection::to_text(report, session.language()));
  return Exit::success;
}

}  // namespace

void define_audit_answer(CLI::App& command, Session& session) {
  auto options = std::make_shared<AnswerOptions>();
  add_required(command, "challenge", options->challenge,
               "Challenge file from the auditor, or - for standard input");
  command.add_option("--out", options->out,
                     "Output file or directory, or - for standard output; %N is replaced by the "
                     "host name (default: NAME.HOST.answer beside the challenge)");
  command
      .add_option("--site", options->overrides.site,
                  "Site of this host, as named in the challenge or, if that has no sites, in the "
                  "auditor's list (default: the challenge's only site)")
      ->envname("DAYMARK_HALL");
  command
      .add_option(
          "--tpm", options->tpm,
          "TPM to use: swtpm:…, device:… or none (default: /dev/tpmrm0 if it can be opened)")
      ->envname("DAYMARK_TPM");
  command.add_option(
      "--tpm-key-out", options->tpm_key,
      "Also write the TPM's public key to this file, for the auditor's --tpm-key option");
  command.add_option(
      "--host", options->overrides.host,
      "Host name to report, for example in a container (default: the machine's name)");
  command
      .add_option("--chassis", options->overrides.chassis,
                  "Chassis serial to report if the auditor lists servers (default: from the "
                  "firmware, which only root can read)")
      ->envname("DAYMARK_CHASSIS");
  command.add_flag("--anyway", options->anyway,
                   "Answer even if this machine's clock is outside the challenge's time window");
  add_installation_option(command, options->directory);
  add_bmc_options(command, options->bmcs,
                  "Answer for other servers by querying their BMCs over Redfish")
      ->excludes("--host", "--tpm-key-out");
  command.footer(
      "Examples:\n"
      "  daymark audit answer site.challenge --site B --out node7.answer\n"
      "  srun --nodes 8 --ntasks-per-node 1 --gres gpu:8 daymark audit answer "
      "/shared/site.challenge\n"
      "  ssh node7 daymark audit answer - --out - < site.challenge > node7.answer\n"
      "  daymark audit answer site.challenge --bmcs bmcs.csv --credentials logins.csv --out "
      "answers\n"
      "Exit status with --bmcs: 0 if every GPU of every BMC returned a report, otherwise 1");
  on_run_translated(session, command,
                    [options, &session] { return answer_challenge(*options, session); });
}

}  // namespace daymark::cli
