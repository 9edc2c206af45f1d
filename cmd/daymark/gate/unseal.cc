// daymark gate unseal: the host's side of `daymark gate seal`. It writes a request for the key,
// and decrypts the data with the owner's grant, to disk or into memory for one program.
#include <cstdlib>
#include <filesystem>

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/governor_access.h"
#include "common/home.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include "gate/seal/shared.h"
#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/agent/transport.h"
#include "daymark/authority/client/bundle_collector.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/progress.h"
#include "daymark/crypto/random.h"
#include "daymark/evidence/tpm/tpm_binding.h"
#include "daymark/gate/unseal/cleanup_guard.h"
#include "daymark/gate/unseal/key_client.h"
#include "daymark/gate/unseal/memory_directory.h"
#include "daymark/gate/unseal/request.h"
#include "daymark/gate/unseal/run_program.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/release.h"
#include "daymark/sealing/sealed_file.h"
#include "daymark/sealing/staged_output.h"

namespace daymark::cli {

namespace {

/// The options of both steps: requesting the key and decrypting.
struct UnsealOptions {
  std::string sealed;
  std::string out;
  GovernorAccess governor;
  AuthorityAccess owner;  ///< Replaces --request and --grant.
  // Requesting.
  bool request = false;
  std::string challenge;
  std::string tpm_document;
  AuthorityAccess authority;
  // Decrypting.
  std::string grant_file;
  std::vector<Byte> grant;           ///< The content of `grant_file`, or the owner's answer.
  std::vector<std::string> command;  ///< Replaces `out`.
  std::string room = "50%";          ///< Size limit of the directory in memory.
  std::string notice = "30s";        ///< Time between SIGTERM and SIGKILL.
  bool keep_key = false;
  bool pass_status = false;
};

Outcome<std::vector<Byte>> fetch_history(const AuthorityAccess& access, const ChipId& chip,
                                         const std::vector<Byte>& attestation) {
  DAYMARK_TRY(const auto charter, home_charter(access));
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(access));
  auto out = client::collect_bundle(server, {chip, charter, attestation, {}});
  if (!out && out.error().error.code == errc::authority_refused) {
    out.error().detail +=
        "; only the GPU's own host, operators and auditors may read its records (use --credential)";
  }
  return out;
}

/// If no GPU is selected, the installation's first one represents the machine.
Outcome<std::string> socket_of_any(GovernorAccess access) {
  DAYMARK_TRY(const auto home, home_context());
  const bool is_unspecified = access.socket.empty() && access.chip.empty() && home;
  if (is_unspecified && !home->chips.empty()) access.chip = home->chips.front().id;
  return socket_of(access);
}

/// The keys of this user's pending requests.
unseal::RequestKeys home_request_keys() {
  return unseal::RequestKeys(home_folder() + "/unsealing");
}

Outcome<unseal::PendingRequest> request_from_options(const UnsealOptions& options,
                                                     const sealing::FoundHeader& sealed) {
  unseal::RequestInputs inputs;
  DAYMARK_TRY(const std::string socket, socket_of_any(options.governor));
  inputs.governor = agent::socket_transport(socket);
  inputs.history = std::bind_front(fetch_history, options.authority);
  DAYMARK_TRY(inputs.challenge, challenge_option(options.challenge));
  if (!options.tpm_document.empty()) {
    DAYMARK_TRY(inputs.tpm_enrolment, read_file(options.tpm_document, evidence::tpm_enrolment_max));
  }
  crypto::SystemRandom random;
  return unseal::make_request(sealed, inputs, home_request_keys(), random);
}

/// Writes a request file, and reports whether it meets the policy in the sealed data.
Outcome<Exit> request_release(const UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(const sealing::SealedFile sealed, sealing::open_sealed(options.sealed));
  DAYMARK_TRY(const unseal::PendingRequest request, request_from_options(options, sealed.found));
  const std::string out =
      options.out.empty() ? sealing::with_extension(options.sealed, ".request") : options.out;
  if (const Outcome<void> written = write_file(out, request.file); !written) {
    home_request_keys().erase(request.key);
    return std::unexpected(written.error());
  }
  DAYMARK_TRY(const sealing::ReleasePolicy policy,
              sealing::parse_policy(sealed.found.header.policy));
  const Outcome<void> met =
      unseal::predict_answer(request.file, sealed.found, builtin_zones(), session.clock()->now());
  nlohmann::ordered_json json{
      {"request", out}, {"sealed", to_hex(sealed.found.id)}, {"meets", met.has_value()}};
  std::string text = fmt::format("{}: send this request to the data's owner within {}\n", out,
                                 to_words(policy.request_age));
  if (!met) {
    json["clause"] = met.error().subject;
    json["reason"] = error_json(met.error().error.code, session.language());
    text += fmt::format("The policy in the sealed file would refuse this request: {}\n",
                        describe(met.error(), session.language()));
  }
  text += fmt::format(
      "When you have the grant, run: daymark gate unseal {} --grant GRANT --out DIRECTORY",
      options.sealed);
  session.print(json, text);
  return exit_of(met.has_value());
}

/// If no GPU is selected, this uses the one that the grant was issued to.
Outcome<governor::Transport> connect_to_chip(GovernorAccess access, const ChipId& chip) {
  DAYMARK_TRY(const auto home, home_context());
  const std::string id = to_hex(chip.view());
  const bool is_unspecified = access.socket.empty() && access.chip.empty() && home;
  if (is_unspecified && !installation::chips_named(*home, id).empty()) access.chip = id;
  DAYMARK_TRY(const std::string socket, socket_of(access));
  return agent::socket_transport(socket);
}

Outcome<unseal::OpenedRelease> open_from_options(const UnsealOptions& options) {
  crypto::SystemRandom random;
  return unseal::open_release(options.sealed, options.grant, home_request_keys(),
                              std::bind_front(connect_to_chip, options.governor), random);
}

Outcome<sealing::ContentCount> decrypt_with_progress(const unseal::OpenedRelease& opened,
                                                     const std::string& target,
                                                     const unseal::ReleaseTimer& timer) {
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  std::error_code ignored;
  Progress progress("unseal", std::filesystem::file_size(opened.sealed.path, ignored));
  return unseal::decrypt(opened, target, [&](std::uint64_t done) -> Outcome<void> {
    if (stop.token().stop_requested()) return refuse(errc::interrupted, opened.sealed.path);
    if (timer.left() <= Millis{0}) return refuse(errc::grant_over, opened.sealed.path);
    progress.advance_to(done);
    return {};
  });
}

Outcome<void> decrypt_to_memory(const unseal::OpenedRelease& opened, const std::string& target) {
  auto done = unseal::decrypt(opened, target, [](std::uint64_t) { return Outcome<void>(); });
  if (done) return {};
  if (done.error().error.code == errc::file_not_written) done.error().detail += " (--room)";
  return std::unexpected(done.error());
}

Exit print_program_result(const unseal::ProgramResult& result, const UnsealOptions& options,
                          const Session& session) {
  if (result.expired) {
    session.print(
        {{"verdict", "ended"}, {"reason", error_json(errc::grant_ended, session.language())}},
        std::string(sentence(errc::grant_ended, session.language())));
    return Exit::negative;
  }
  if (options.pass_status && !session.json()) return static_cast<Exit>(result.status);
  session.print({{"verdict", "ran"}, {"status", result.status}},
                fmt::format("exited with status {}", result.status));
  return options.pass_status ? static_cast<Exit>(result.status) : exit_of(result.status == 0);
}

/// Writes all of the data or nothing, and never replaces an existing file.
Outcome<Exit> unseal_to(const UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(const unseal::OpenedRelease opened, open_from_options(options));
  if (!opened.grant.policy.programs.empty()) {
    return refuse(errc::grant_program, "--out",
                  "run one of the allowed programs after -- instead of using --out");
  }
  const std::unique_ptr<Clock> clock = session.clock();
  const unseal::ReleaseTimer timer(*clock, opened.grant.life);
  // Only this user can read the data until they decide otherwise.
  ::umask(S_IRWXG | S_IRWXO);
  crypto::SystemRandom random;
  sealing::StagedOutput staged(options.out, random);
  DAYMARK_TRY(const auto guard, unseal::CleanupGuard::start(staged.path()));
  DAYMARK_TRY(const sealing::ContentCount count,
              decrypt_with_progress(opened, staged.path(), timer));
  DAYMARK_CHECK(staged.commit());
  if (!options.keep_key) home_request_keys().erase(opened.request_key);
  const std::string ends = to_rfc3339(opened.grant.ends);
  session.print(
      {{"out", options.out}, {"files", count.files}, {"bytes", count.bytes}, {"ends", ends}},
      fmt::format("{}: {} files, {} bytes, released until {}. Delete them by then.", options.out,
                  count.files, count.bytes, ends));
  return Exit::success;
}

/// Only the program and its descendants can see the data, which is gone when they exit. Root on the
/// host can still copy it.
Outcome<Exit> unseal_for(const UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(const Millis notice, duration_argument("--notice", options.notice));
  DAYMARK_TRY(unseal::OpenedRelease opened, open_from_options(options));
  DAYMARK_TRY(const gate::OpenedProgram program,
              unseal::open_allowed_program(options.command.front(), opened.grant.policy));
  const std::unique_ptr<Clock> clock = session.clock();
  const unseal::ReleaseTimer timer(*clock, opened.grant.life);
  DAYMARK_TRY(const auto memory, unseal::MemoryDirectory::make(options.room));
  if (memory.may_swap()) {
    session.log("the decrypted data is in memory that this system may write to swap");
  }
  const std::string path = memory.path() + "/" + unseal::decrypted_name(options.sealed);
  DAYMARK_CHECK(decrypt_to_memory(opened, path));
  crypto::erase(opened.grant.key);
  if (!options.keep_key) home_request_keys().erase(opened.request_key);
  ::setenv("DAYMARK_DATA", path.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): there is one thread
  const auto warn = [&](Millis left) {
    session.log(
        fmt::format("the release expires in {}; asking the program to exit", to_words(left)));
  };
  DAYMARK_TRY(const unseal::ProgramResult result,
              unseal::run_until_expiry(program, unseal::with_data_path(options.command, path),
                                       timer, notice, warn));
  return print_program_result(result, options, session);
}

Outcome<Exit> open_data(const UnsealOptions& options, const Session& session) {
  return options.command.empty() ? unseal_to(options, session) : unseal_for(options, session);
}

Outcome<Exit> open_by_file(UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(options.grant,
              sealing::read_sealing_file(options.grant_file, sealing::grant_size_max));
  // This is checked here, where the error can name the file and say what it is instead.
  if (!sealing::is_grant_file(options.grant)) return refuse(errc::sealing_form, options.grant_file);
  return open_data(options, session);
}

Outcome<Exit> fetch_and_open(UnsealOptions& options, ByteView request, const Session& session) {
  DAYMARK_TRY(const net::HttpAccess access, http_access_of(options.owner));
  DAYMARK_TRY(options.grant, unseal::fetch_grant(request, options.owner.url, access));
  return open_data(options, session);
}

Outcome<Exit> open_by_owner(UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(const sealing::SealedFile sealed, sealing::open_sealed(options.sealed));
  DAYMARK_TRY(const unseal::PendingRequest request, request_from_options(options, sealed.found));
  const Outcome<Exit> done = fetch_and_open(options, request.file, session);
  // The grant is not saved, so the key is of no further use.
  home_request_keys().erase(request.key);
  return done;
}

Outcome<Exit> run_unseal(UnsealOptions& options, const Session& session) {
  if (options.request) return request_release(options, session);
  if (options.grant_file.empty() && options.owner.url.empty()) {
    return refuse(errc::usage_wrong, "daymark gate unseal",
                  "Use --request to write a request for the data's owner, then --grant to decrypt "
                  "the data with the owner's answer. Or use --owner URL to do both.");
  }
  if (options.command.empty() == options.out.empty()) {
    return refuse(errc::usage_wrong, "daymark gate unseal",
                  "Give either --out PATH to write the data to disk, or -- PROGRAM to pass it to a "
                  "program, but not both.");
  }
  // Check this before the owner releases a key.
  if (path_exists(options.out)) return refuse(errc::file_exists, options.out);
  return options.grant_file.empty() ? open_by_owner(options, session)
                                    : open_by_file(options, session);
}

void add_request_options(CLI::App& command, UnsealOptions& options) {
  constexpr auto group = "Request";
  const auto add = [&](const char* name, std::string& value, const char* help) {
    command.add_option(name, value, help)->group(group);
  };
  add("--nonce", options.challenge, "The nonce that the owner asked you to attest (hexadecimal)");
  add("--tpm-document", options.tpm_document,
      "The maker's record of the host's TPM, from `daymark gpu enroll`; needed if the policy "
      "requires L2");
}

void add_opening_options(CLI::App& command, UnsealOptions& options) {
  constexpr auto group = "Grant";
  add_with_default(command, "--room", options.room,
                   "Memory limit for the decrypted data passed to a program, such as 50% or 200g")
      ->group(group);
  add_with_default(command, "--notice", options.notice,
                   "How long before the release expires the program is asked to exit")
      ->group(group);
  command
      .add_flag("--keep-key", options.keep_key, "Allow the grant to be used again until it expires")
      ->group(group);
  command
      .add_flag("--pass-status", options.pass_status,
                "Exit with the program's own status and print nothing; exit with 1 if the program "
                "was stopped because the release expired")
      ->group(group);
}

}  // namespace

void define_gate_unseal(CLI::App& command, Session& session) {
  auto options = std::make_shared<UnsealOptions>();
  add_required(command, "sealed", options->sealed, "Sealed file from the data's owner");
  CLI::Option* request =
      command.add_flag("--request", options->request, "Write a request file to send to the owner");
  CLI::Option* grant = command.add_option(
      "--grant", options->grant_file, "Grant file that the owner sent in answer to your request");
  CLI::Option* owner = add_other_authority(command, options->owner, "owner",
                                           "URL of the owner's `daymark service key-release`, to "
                                           "request the key and decrypt in one step");
  request->excludes(grant)->excludes(owner);
  grant->excludes(owner);
  command.add_option("--out", options->out,
                     "File or directory to write the request or the decrypted data to");
  add_governor_options(command, options->governor);
  add_authority_options(
      command, options->authority,
      "URL of the GPU's authority, used for a request (default: the one started by `daymark up`)");
  add_request_options(command, *options);
  add_opening_options(command, *options);
  command.add_option("command", options->command,
                     "-- PROGRAM ARGUMENT…: program to run. It finds the decrypted data in memory, "
                     "at {} or $DAYMARK_DATA, until the release expires");
  command.footer(
      "Examples:\n"
      "  daymark gate unseal --request data.sealed --out data.request\n"
      "  daymark gate unseal data.sealed --grant data.grant --out data\n"
      "  daymark gate unseal data.sealed --owner https://owner:7443 --owner-credential c --out "
      "data\n"
      "  daymark gate unseal data.sealed --grant data.grant -- ./train --data={}");
  session.on_run(command, [options, &session] { return run_unseal(*options, session); });
}

}  // namespace daymark::cli
