// daymark evidence nonce: derives the nonces of submodules from the governor's nonce.
#include "common/commands.h"
#include "common/options.h"
#include "verify/options.h"
#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/evidence/errors.h"

namespace daymark::cli {

namespace {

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

void define_evidence_nonce(CLI::App& command, Session& session) {
  auto options = std::make_shared<NonceOptions>();
  add_required(command, "name", options->names, "Names of the submodules");
  add_required(command, "--nonce", options->nonce,
               "The nonce that you send to the governor (hexadecimal)");
  command.footer("Example: daymark evidence nonce --nonce 5c1f… nvidia-gpu-0 tpm");
  session.on_run(command, [options, &session] { return print_nonces(*options, session); });
}

}  // namespace daymark::cli
