#include "verify/evidence_governor.h"

#include "common/arguments.h"
#include "common/home.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/input_files.h"

namespace daymark::cli {

namespace {

Outcome<void> add_challenge(const std::string& text,
                            std::map<std::string, evidence::Challenge>& out) {
  constexpr auto option = "--submodule-nonce";
  const std::size_t equals = text.find('=');
  const std::string name = text.substr(0, equals);
  if (equals == std::string::npos || !evidence::is_submodule_name(name)) {
    return refuse(
        errc::usage_wrong, option,
        "--submodule-nonce must have the form NAME=HEX, such as tpm=5c1f5c1f5c1f5c1f, but got: " +
            text);
  }
  DAYMARK_TRY(evidence::Challenge challenge, challenge_argument(option, text.substr(equals + 1)));
  out.insert_or_assign(name, std::move(challenge));
  return {};
}

struct NonceOptions {
  std::string nonce;
  std::vector<std::string> names;
};

Outcome<Exit> print_nonces(const NonceOptions& options, const Session& session) {
  DAYMARK_TRY(const evidence::Challenge challenge, challenge_argument("--nonce", options.nonce));
  nlohmann::ordered_json document = nlohmann::ordered_json::object();
  std::string text;
  for (const std::string& name : options.names) {
    if (!evidence::is_submodule_name(name)) return refuse(errc::submodule_name, name);
    const std::string derived = to_hex(evidence::submodule_nonce(challenge.bytes(), name));
    document[name] = derived;
    text += fmt::format("{}{} {}", text.empty() ? "" : "\n", name, derived);
  }
  session.print(document, text);
  return Exit::success;
}

}  // namespace

Outcome<evidence::Challenge> challenge_argument(const std::string& option,
                                                const std::string& text) {
  auto challenge = evidence::Challenge::from_text(text);
  if (challenge) return *std::move(challenge);
  return refuse(
      errc::usage_wrong, option,
      "A nonce must be 8 to 64 bytes in hexadecimal, such as 5c1f5c1f5c1f5c1f, but got: " + text);
}

void add_governor_options(CLI::App& command, GovernorFiles& files) {
  constexpr auto group = "Governor";
  command
      .add_option("--gpu", files.chip,
                  "Chip ID or name of the GPU that you expect; an alternative to --signer")
      ->group(group);
  command
      .add_option("--max-age", files.age,
                  "Maximum age of the attestation by the governor's own clock, such as 10m")
      ->group(group);
  command
      .add_option("--submodule-key", files.submodule_key,
                  "Public key of the signer of attestation tokens in the submodules (PEM or JWK)")
      ->group(group);
  command
      .add_option("--submodule-nonce", files.submodule_nonces,
                  "NAME=HEX: the nonce that you sent to one submodule, if it was not derived from "
                  "--nonce; repeatable")
      ->group(group);
}

Outcome<void> read_governor_options(const GovernorFiles& files,
                                    evidence::GovernorQuestion& question) {
  if (!files.chip.empty()) {
    DAYMARK_TRY(question.chip, resolve_chip(files.chip));
  }
  if (!files.age.empty()) {
    DAYMARK_TRY(question.age_most, duration_argument("--max-age", files.age));
  }
  for (const std::string& text : files.submodule_nonces)
    DAYMARK_CHECK(add_challenge(text, question.submodule_challenges));
  DAYMARK_TRY(question.submodule_key, evidence::read_verifying_key(files.submodule_key));
  return {};
}

void define_evidence_nonce(CLI::App& command, Session& session) {
  auto options = std::make_shared<NonceOptions>();
  add_required(command, "name", options->names, "Names of the submodules");
  add_required(command, "--nonce", options->nonce,
               "The nonce that you send to the governor (hexadecimal)");
  command.footer("Example: daymark evidence nonce --nonce 5c1f… nvidia-gpu-0 tpm");
  session.on_run(command, [options, &session] { return print_nonces(*options, session); });
}

}  // namespace daymark::cli
