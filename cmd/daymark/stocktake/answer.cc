// daymark stocktake answer.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <set>

#include "stocktake/subcommands.h"
#include "stocktake/words.h"
#include <fmt/format.h>

#include "daymark/audit/inspection/answer_report.h"
#include "daymark/audit/inspection/challenge_watcher.h"
#include "daymark/audit/inspection/chassis.h"
#include "daymark/audit/inspection/tpm_quote.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"

namespace daymark::cli {

namespace {

constexpr const char* standard_stream = "-";

struct AnswerOptions {
  std::string challenge;
  std::string out;
  std::string hall;
  std::string host;
  std::string chassis;
  std::string tpm;
  std::string tpm_key;  ///< file to write it to
  bool anyway = false;
};

/// Where the answer goes: --out may be a folder, and may name the host as Slurm does.
std::string answer_file(const AnswerOptions& options, const std::string& host) {
  const bool is_piped = options.challenge == standard_stream;
  const std::string beside =
      is_piped ? host + ".answer" : inspection::answer_beside(options.challenge, host);
  std::string out = options.out;
  for (std::size_t at = out.find("%N"); at != std::string::npos;
       at = out.find("%N", at + host.size()))
    out.replace(at, 2, host);
  std::error_code none;
  const bool is_folder = out.ends_with('/') || std::filesystem::is_directory(out, none);
  if (is_folder) out += "/" + std::filesystem::path(beside).filename().string();
  return out.empty() ? beside : out;
}

Outcome<inspection::AnswerRequest> posed_question(const AnswerOptions& options) {
  inspection::AnswerRequest out;
  DAYMARK_TRY(const std::vector<Byte> file, read_file(options.challenge));
  DAYMARK_TRY(out.challenge, about(stocktake::parse_challenge(file), options.challenge));
  out.digest = stocktake::digest_of_challenge(file);
  out.host = inspection::host_name(options.host);
  DAYMARK_TRY(out.hall, inspection::choose_hall(out.challenge, options.hall));
  if (out.hall.size() > stocktake::name_size_max) {
    return refuse(errc::usage_wrong, "--site", "A site name can have at most 64 bytes.");
  }
  if (options.chassis.empty()) {
    out.chassis = inspection::read_chassis_serials(inspection::dmi_directory);
  } else if (inspection::is_chassis_serial(options.chassis)) {
    out.chassis = {options.chassis};
  } else {
    return refuse(errc::usage_wrong, "--chassis",
                  "A chassis serial must have 1 to 64 ASCII characters.");
  }
  return out;
}

/// A TPM that was named must be there; the machine's own is used where it can be.
Outcome<inspection::TpmSigner> voucher_of(const AnswerOptions& options) {
  auto tpm = std::make_shared<Outcome<tpm::Tpm>>(inspection::open_tpm(options.tpm));
  const bool is_needed = !options.tpm.empty() && options.tpm != inspection::no_tpm;
  if (!*tpm && is_needed) return std::unexpected(tpm->error());
  return [tpm](ByteView description) -> Outcome<stocktake::TpmStatement> {
    if (!*tpm) return std::unexpected(tpm->error());
    return inspection::vouch(**tpm, description);
  };
}

/// What an auditor has to know before, to count what this TPM signs.
Outcome<void> write_tpm_key(const std::string& file, const Outcome<stocktake::TpmStatement>& tpm) {
  return tpm ? write_file(file, tpm->key) : std::unexpected(tpm.error());
}

/// The UUIDs in an answer to this challenge; none for any other file.
std::set<std::string> devices_in(ByteView file, const Digest& challenge) {
  std::set<std::string> out;
  const auto answer = stocktake::parse_answer(file);
  if (!answer || answer->statement.challenge != challenge) return out;
  const auto described = evidence::parse_host_description(answer->statement.description);
  if (!described) return out;
  for (const evidence::ReportedDevice& device : described->devices)
    out.insert(device.uuid);
  return out;
}

/// Cloned machines and containers share a name, and so the name of their answer's file.
bool holds_another_hosts_answer(const std::string& file, ByteView own, const Digest& challenge) {
  std::error_code none;
  if (!std::filesystem::is_regular_file(file, none)) return false;
  const auto earlier = read_file(file, stocktake::answer_size_max);
  if (!earlier) return false;
  const std::set<std::string> theirs = devices_in(*earlier, challenge);
  const auto is_theirs = [&](const std::string& uuid) { return theirs.contains(uuid); };
  return !theirs.empty() && std::ranges::none_of(devices_in(own, challenge), is_theirs);
}

/// Through ssh the answer comes back as output, and what it is worth beside it.
Exit print_to_stream(const inspection::AnswerReport& report, const Session& session) {
  const std::vector<Byte>& file = report.answer.file;
  fmt::print(stderr, "{}", inspection::to_text(report, session.language()));
  const bool is_whole = std::fwrite(file.data(), 1, file.size(), stdout) == file.size();
  return is_whole && std::fflush(stdout) == 0 ? Exit::success : Exit::not_done;
}

Outcome<Exit> answer_challenge(const AnswerOptions& options, const Session& session) {
  const bool is_streamed = options.out == standard_stream;
  if (is_streamed && session.json()) {
    return refuse(errc::usage_wrong, "--out -",
                  "You can't use --json while the answer goes to standard output.");
  }
  DAYMARK_TRY(const inspection::AnswerRequest question, posed_question(options));
  const std::unique_ptr<Clock> clock = session.clock();
  if (!options.anyway) DAYMARK_CHECK(inspection::check_window(question.challenge, clock->now()));
  DAYMARK_TRY(const inspection::TpmSigner voucher, voucher_of(options));
  const std::vector<device::Vendor> vendors = device::open_vendors(*clock);
  crypto::SystemRandom random;
  DAYMARK_TRY(const inspection::HostAnswer answer,
              inspection::answer_stocktake(question, {vendors, voucher, random, {}}));
  if (!options.tpm_key.empty()) DAYMARK_CHECK(write_tpm_key(options.tpm_key, answer.tpm));
  if (is_streamed)
    return print_to_stream({question, answer, audit_phrases(session)("standard output")}, session);
  const std::string file = answer_file(options, question.host);
  if (holds_another_hosts_answer(file, answer.file, question.digest)) {
    session.log(audit_phrases(session)(
        "warning: this replaces an answer about other GPUs in {}. If two hosts have the same name, "
        "let both answer again with different --host names.",
        file));
  }
  DAYMARK_CHECK(write_file(file, answer.file));
  const inspection::AnswerReport report{question, answer, file};
  session.print_text(inspection::to_json(report, session.language()),
                     inspection::to_text(report, session.language()));
  return Exit::success;
}

}  // namespace

void add_stocktake_answer(CLI::App& family, Session& session) {
  auto options = std::make_shared<AnswerOptions>();
  CLI::App* command = family.add_subcommand(
      "answer", "Answer an auditor's challenge with this host's GPUs and TPM");
  command
      ->add_option("challenge", options->challenge,
                   "Challenge file from the auditor, or - for standard input")
      ->required();
  command->add_option("--out", options->out,
                      "Output file or directory, or - for standard output; %N is replaced by the "
                      "host name (default: NAME.HOST.answer beside the challenge)");
  command
      ->add_option("--site,--hall", options->hall,
                   "Site of this host, as named in the challenge or, if that has no sites, in the "
                   "auditor's list (default: the challenge's only site)")
      ->envname("DAYMARK_HALL");
  command
      ->add_option(
          "--tpm", options->tpm,
          "TPM to use: swtpm:…, device:… or none (default: /dev/tpmrm0 if it can be opened)")
      ->envname("DAYMARK_TPM");
  command->add_option(
      "--tpm-key-out", options->tpm_key,
      "Also write the TPM's public key to this file, for the auditor's --tpm-key option");
  command->add_option(
      "--host", options->host,
      "Host name to report, for example in a container (default: the machine's name)");
  command
      ->add_option("--chassis", options->chassis,
                   "Chassis serial to report if the auditor lists servers (default: from the "
                   "firmware, which only root can read)")
      ->envname("DAYMARK_CHASSIS");
  command->add_flag("--anyway", options->anyway,
                    "Answer even if this machine's clock is outside the challenge's time window");
  command->footer(
      "Examples:\n"
      "  daymark stocktake answer site.challenge --site B --out node7.answer\n"
      "  srun --nodes 8 --ntasks-per-node 1 --gres gpu:8 daymark stocktake answer "
      "/shared/site.challenge\n"
      "  ssh node7 daymark stocktake answer - --out - < site.challenge > node7.answer");
  on_run_translated(session, *command,
                    [options, &session] { return answer_challenge(*options, session); });
}

}  // namespace daymark::cli
