// daymark unseal: the host's side of daymark seal.
#include <filesystem>

#include "common/commands.h"
#include "gate/unseal/open.h"
#include "gate/unseal/request.h"

#include "daymark/base/errors.h"
#include "daymark/gate/unseal/key_client.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/release.h"
#include "daymark/sealing/sealed_file.h"

namespace daymark::cli {

namespace {

/// The options of both steps: requesting the key and decrypting.
struct UnsealArguments {
  bool request = false;
  std::string grant;      ///< Path of the grant file.
  AuthorityAccess owner;  ///< Replaces --request and --grant.
  UnsealRequestOptions ask;
  UnsealOptions open;
};

Outcome<Exit> open_data(const UnsealOptions& options, const Session& session) {
  return options.command.empty() ? unseal_to(options, session) : unseal_for(options, session);
}

Outcome<Exit> open_by_file(UnsealArguments& args, const Session& session) {
  DAYMARK_TRY(args.open.grant, sealing::read_sealing_file(args.grant, sealing::grant_size_max));
  // This is checked here, where the error can name the file and say what it is instead.
  if (!sealing::is_grant_file(args.open.grant)) return refuse(errc::sealing_form, args.grant);
  return open_data(args.open, session);
}

Outcome<Exit> fetch_and_open(UnsealArguments& args, ByteView request, const Session& session) {
  DAYMARK_TRY(const net::HttpAccess access, http_access_of(args.owner));
  DAYMARK_TRY(args.open.grant, unseal::fetch_grant(request, args.owner.url, access));
  return open_data(args.open, session);
}

Outcome<Exit> open_by_owner(UnsealArguments& args, const Session& session) {
  DAYMARK_TRY(const sealing::SealedFile sealed, sealing::open_sealed(args.ask.sealed));
  DAYMARK_TRY(const unseal::PendingRequest request, request_from_options(args.ask, sealed.found));
  const Outcome<Exit> done = fetch_and_open(args, request.file, session);
  // The grant is not saved, so the key is of no further use.
  home_request_keys().erase(request.key);
  return done;
}

Outcome<Exit> run_unseal(UnsealArguments& args, const Session& session) {
  args.ask.sealed = args.open.sealed;
  args.ask.out = args.open.out;
  args.ask.governor = args.open.governor;
  if (args.request) return request_release(args.ask, session);
  if (args.grant.empty() && args.owner.url.empty()) {
    return refuse(errc::usage_wrong, "daymark gate unseal",
                  "Use --request to write a request for the data's owner, then --grant to decrypt "
                  "the data with the owner's answer. Or use --owner URL to do both.");
  }
  if (args.open.command.empty() == args.open.out.empty()) {
    return refuse(errc::usage_wrong, "daymark gate unseal",
                  "Give either --out PATH to write the data to disk, or -- PROGRAM to pass it to a "
                  "program, but not both.");
  }
  // Check this before the owner releases a key.
  std::error_code none;
  if (std::filesystem::exists(args.open.out, none)) return refuse(errc::file_exists, args.open.out);
  return args.grant.empty() ? open_by_owner(args, session) : open_by_file(args, session);
}

void add_request_options(CLI::App& command, UnsealArguments& args) {
  constexpr auto group = "Request";
  const auto add = [&](const char* name, std::string& value, const char* help) {
    command.add_option(name, value, help)->group(group);
  };
  add("--nonce", args.ask.challenge, "The nonce that the owner asked you to attest (hexadecimal)");
  add("--tpm-document", args.ask.tpm_document,
      "The maker's record of the host's TPM, from `daymark gpu enroll`; needed if the policy "
      "requires L2");
}

void add_opening_options(CLI::App& command, UnsealArguments& args) {
  constexpr auto group = "Grant";
  add_with_default(command, "--room", args.open.room,
                   "Memory limit for the decrypted data passed to a program, such as 50% or 200g")
      ->group(group);
  add_with_default(command, "--notice", args.open.notice,
                   "How long before the release expires the program is asked to exit")
      ->group(group);
  command
      .add_flag("--keep-key", args.open.keep_key,
                "Allow the grant to be used again until it expires")
      ->group(group);
  command
      .add_flag("--pass-status", args.open.pass_status,
                "Exit with the program's own status and print nothing; exit with 1 if the program "
                "was stopped because the release expired")
      ->group(group);
}

}  // namespace

void define_gate_unseal(CLI::App& command, Session& session) {
  auto args = std::make_shared<UnsealArguments>();
  add_required(command, "sealed", args->open.sealed, "Sealed file from the data's owner");
  CLI::Option* request =
      command.add_flag("--request", args->request, "Write a request file to send to the owner");
  CLI::Option* grant = command.add_option(
      "--grant", args->grant, "Grant file that the owner sent in answer to your request");
  CLI::Option* owner = add_other_authority(command, args->owner, "owner",
                                           "URL of the owner's `daymark service key-release`, to "
                                           "request the key and decrypt in one step");
  request->excludes(grant)->excludes(owner);
  grant->excludes(owner);
  command.add_option("--out", args->open.out,
                     "File or directory to write the request or the decrypted data to");
  add_governor_options(command, args->open.governor);
  add_authority_options(
      command, args->ask.authority,
      "URL of the GPU's authority, used for a request (default: the one started by `daymark up`)");
  add_request_options(command, *args);
  add_opening_options(command, *args);
  command.add_option("command", args->open.command,
                     "-- PROGRAM ARGUMENT…: program to run. It finds the decrypted data in memory, "
                     "at {} or $DAYMARK_DATA, until the release expires");
  command.footer(
      "Examples:\n"
      "  daymark gate unseal --request data.sealed --out data.request\n"
      "  daymark gate unseal data.sealed --grant data.grant --out data\n"
      "  daymark gate unseal data.sealed --owner https://owner:7443 --owner-credential c --out "
      "data\n"
      "  daymark gate unseal data.sealed --grant data.grant -- ./train --data={}");
  session.on_run(command, [args, &session] { return run_unseal(*args, session); });
}

}  // namespace daymark::cli
