// daymark unseal: the host's side of daymark seal.
#include <filesystem>

#include "common/commands.h"
#include "unseal/key.h"
#include "unseal/open.h"
#include "unseal/owner.h"
#include "unseal/request.h"

#include "daymark/base/errors.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/release.h"

namespace daymark::cli {

namespace {

/// The options of both steps: requesting the key and decrypting.
struct UnsealWords {
  bool request = false;
  std::string grant;      ///< Path of the grant file.
  AuthorityAccess owner;  ///< Replaces --request and --grant.
  UnsealRequestOptions ask;
  UnsealOptions open;
};

Outcome<Exit> open_data(const UnsealOptions& options, const Session& session) {
  return options.command.empty() ? unseal_to(options, session) : unseal_for(options, session);
}

Outcome<Exit> open_by_file(UnsealWords& words, const Session& session) {
  DAYMARK_TRY(words.open.grant, read_sealing_file(words.grant, sealing::grant_size_max));
  // This is checked here, where the error can name the file and say what it is instead.
  if (!sealing::is_grant_file(words.open.grant)) return refuse(errc::sealing_form, words.grant);
  return open_data(words.open, session);
}

Outcome<Exit> open_by_owner(UnsealWords& words, const Session& session) {
  DAYMARK_TRY(AskedGrant asked, ask_owner(words.ask, words.owner));
  words.open.grant = std::move(asked.grant);
  const Outcome<Exit> done = open_data(words.open, session);
  delete_request_key(asked.request);
  return done;
}

Outcome<Exit> unseal(UnsealWords& words, const Session& session) {
  words.ask.sealed = words.open.sealed;
  words.ask.out = words.open.out;
  words.ask.governor = words.open.governor;
  if (words.request) return request_release(words.ask, session);
  if (words.grant.empty() && words.owner.url.empty()) {
    return refuse(errc::usage_wrong, "daymark unseal",
                  "Use --request to write a request for the data's owner, then --grant to decrypt "
                  "the data with the owner's answer. Or use --owner URL to do both.");
  }
  if (words.open.command.empty() == words.open.out.empty()) {
    return refuse(errc::usage_wrong, "daymark unseal",
                  "Give either --out PATH to write the data to disk, or -- PROGRAM to pass it to a "
                  "program, but not both.");
  }
  // Check this before the owner releases a key.
  std::error_code none;
  if (std::filesystem::exists(words.open.out, none))
    return refuse(errc::file_exists, words.open.out);
  return words.grant.empty() ? open_by_owner(words, session) : open_by_file(words, session);
}

void add_request_options(CLI::App& command, UnsealWords& words) {
  constexpr auto group = "Request";
  const auto add = [&](const char* name, std::string& value, const char* help) {
    command.add_option(name, value, help)->group(group);
  };
  add("--challenge", words.ask.challenge,
      "The nonce that the owner asked you to attest (hexadecimal)");
  add("--tpm-document", words.ask.tpm_document,
      "The maker's record of the host's TPM, from `daymark chip enroll`; needed if the policy "
      "requires L2");
}

void add_opening_options(CLI::App& command, UnsealWords& words) {
  constexpr auto group = "Grant";
  command
      .add_option("--room", words.open.room,
                  "Memory limit for the decrypted data passed to a program, such as 50% or 200g")
      ->capture_default_str()
      ->group(group);
  command
      .add_option("--notice", words.open.notice,
                  "How long before the release expires the program is asked to exit")
      ->capture_default_str()
      ->group(group);
  command
      .add_flag("--keep-key", words.open.keep_key,
                "Allow the grant to be used again until it expires")
      ->group(group);
  command
      .add_flag("--pass-status", words.open.pass_status,
                "Exit with the program's own status and print nothing; exit with 1 if the program "
                "was stopped because the release expired")
      ->group(group);
}

}  // namespace

void add_unseal(CLI::App& app, Session& session) {
  auto words = std::make_shared<UnsealWords>();
  CLI::App* command =
      app.add_subcommand("unseal", "Request the key to sealed data, and decrypt the data");
  command->add_option("sealed", words->open.sealed, "Sealed file from the data's owner")
      ->required();
  CLI::Option* request =
      command->add_flag("--request", words->request, "Write a request file to send to the owner");
  CLI::Option* grant = command->add_option(
      "--grant", words->grant, "Grant file that the owner sent in answer to your request");
  CLI::Option* owner = add_other_authority(
      *command, words->owner, "owner",
      "URL of the owner's `daymark seal serve`, to request the key and decrypt in one step");
  request->excludes(grant)->excludes(owner);
  grant->excludes(owner);
  command->add_option("--out", words->open.out,
                      "File or directory to write the request or the decrypted data to");
  add_governor_options(*command, words->open.governor);
  add_authority_options(
      *command, words->ask.authority,
      "URL of the GPU's authority, used for a request (default: the one started by `daymark up`)");
  add_request_options(*command, *words);
  add_opening_options(*command, *words);
  command->add_option("command", words->open.command,
                      "-- PROGRAM ARGUMENT…: program to run. It finds the decrypted data in "
                      "memory, at {} or $DAYMARK_DATA, until the release expires");
  command->footer(
      "Examples:\n"
      "  daymark unseal --request data.sealed --out data.request\n"
      "  daymark unseal data.sealed --grant data.grant --out data\n"
      "  daymark unseal data.sealed --owner https://owner:7443 --owner-credential c --out data\n"
      "  daymark unseal data.sealed --grant data.grant -- ./train --data={}");
  session.on_run(*command, [words, &session] { return unseal(*words, session); });
}

}  // namespace daymark::cli
