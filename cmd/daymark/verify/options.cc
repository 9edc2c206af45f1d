#include "verify/options.h"

#include "common/arguments.h"

namespace daymark::cli {

CLI::Option* add_simulation_root_option(CLI::App& command, std::string& file) {
  return command.add_option(
      "--simulation-root", file,
      "For simulations: verify GPU reports against this root certificate (PEM), not NVIDIA's");
}

void add_ascend_root_option(CLI::App& command, std::string& file) {
  command.add_option("--ascend-root", file,
                     "Root and intermediate certificates to trust for the quotes of Ascend NPUs "
                     "(PEM or DER). Without them, no such quote is proof");
}

Outcome<evidence::Challenge> challenge_argument(const std::string& option,
                                                const std::string& text) {
  auto challenge = evidence::Challenge::from_text(text);
  if (challenge) return *std::move(challenge);
  return refuse(
      errc::usage_wrong, option,
      "A nonce must be 8 to 64 bytes in hexadecimal, such as 5c1f5c1f5c1f5c1f, but got: " + text);
}

void add_trust_option(CLI::App& command, std::string& fingerprint) {
  command.add_option("--trust", fingerprint, "Fingerprint of the charter that you trust");
}

Outcome<std::optional<Digest>> trust_argument(const std::string& text) {
  if (text.empty()) return std::nullopt;
  return hex_argument<32>("--trust", text);
}

Exit exit_of_result(bundle::BundleResult result) {
  if (result == bundle::BundleResult::consistent) return Exit::not_done;
  return exit_of(result == bundle::BundleResult::verified);
}

}  // namespace daymark::cli
