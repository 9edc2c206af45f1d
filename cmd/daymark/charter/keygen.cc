// daymark charter keygen: creates the key pair of a party, witness, beacon or log.
#include <filesystem>

#include "common/commands.h"
#include "common/options.h"
#include "common/signers.h"

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/phrase.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::cli {

namespace keygen_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "charter/keygen_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace keygen_phrase

namespace {

struct KeygenOptions {
  std::string name;
  std::string folder = ".";
  std::string token;
  std::string origin;
  bool spare = false;
};

/// Writes the public keys and the decryption key of a party whose signing key is in an HSM.
Outcome<Exit> keygen_on_token(const KeygenOptions& options, const Session& session) {
  if (!token::is_token_uri(options.token)) {
    return refuse(
        errc::usage_wrong, "--token",
        "Expected a PKCS#11 URI that starts with pkcs11: (see docs/guides/manual-setup.md).");
  }
  Signers signers;
  DAYMARK_TRY(const auto signer, signers.open(options.token));
  // Sign once, so that an unusable key is noticed now and not when an order needs it.
  DAYMARK_CHECK(signer->sign(bytes_of("daymark keygen v1")));
  crypto::SystemRandom random;
  const crypto::ExchangeSecretKey open{random.draw<32>()};
  const crypto::PublicKeys keys{options.name, signer->public_key(), crypto::x25519_public(open)};
  DAYMARK_CHECK(crypto::write_opening_key(keys, open, options.folder));
  session.print(
      {{"name", keys.name}, {"sign", to_hex(keys.sign.bytes)}, {"seal", to_hex(keys.seal.bytes)}},
      keygen_phrase::written.format(session.language(), options.folder + "/" + options.name, "open",
                                    to_hex(crypto::key_id(keys.sign).bytes)));
  return Exit::success;
}

/// Checks both names first, so that a mistake does not leave half of the keys behind.
Outcome<void> check_spare(const KeygenOptions& options) {
  if (!crypto::is_name(options.name) || !crypto::is_name(options.name + "-spare")) {
    return refuse(errc::usage_wrong, options.name,
                  "With --with-spare, a name has 1 to 26 characters from a-z, 0-9, '.' and '-'.");
  }
  const std::string file = options.folder + "/" + options.name + "-spare.key";
  std::error_code none;
  return std::filesystem::exists(file, none) ? refuse(errc::file_exists, file) : Outcome<void>{};
}

Outcome<Exit> keygen(const KeygenOptions& options, const Session& session) {
  if (!options.token.empty()) return keygen_on_token(options, session);
  if (options.spare) DAYMARK_CHECK(check_spare(options));
  crypto::SystemRandom random;
  const crypto::KeyPair keys =
      crypto::generate_keys(options.origin.empty() ? options.name : options.origin, random);
  DAYMARK_CHECK(crypto::write_log_keys(keys, options.folder, options.name));
  const crypto::PublicKeys shown = crypto::public_keys(keys);
  const std::string stem = options.folder + "/" + options.name;
  const tlog::NoteSigner signer{keys.name, keys.sign};
  nlohmann::ordered_json out{{"name", shown.name},
                             {"sign", to_hex(shown.sign.bytes)},
                             {"seal", to_hex(shown.seal.bytes)},
                             {"log_vkey", tlog::format_vkey(signer, tlog::type_ed25519)},
                             {"witness_vkey", tlog::format_vkey(signer, tlog::type_cosignature)}};
  std::string text = keygen_phrase::written.format(session.language(), stem, "key",
                                                   to_hex(crypto::key_id(shown.sign).bytes));
  if (options.spare) {
    const crypto::KeyPair spare = crypto::generate_keys(options.name + "-spare", random);
    DAYMARK_CHECK(crypto::write_keys(spare, options.folder));
    out["spare"] = to_hex(crypto::ed25519_public(spare.sign).bytes);
    text += keygen_phrase::spare_written.format(session.language(), stem);
  }
  session.print(out, text);
  return Exit::success;
}

}  // namespace

void define_charter_keygen(CLI::App& command, Session& session) {
  auto options = std::make_shared<KeygenOptions>();
  add_required(command, "name", options->name,
               "Name of the key: 1 to 32 characters from a-z, 0-9, '.' and '-'");
  add_with_default(command, "--out", options->folder, "Directory to write the key files to");
  CLI::Option* token = command.add_option(
      "--token", options->token,
      "pkcs11: URI of an existing signing key in an HSM. Only the decryption key is then created");
  command
      .add_flag("--with-spare", options->spare,
                "Also create NAME-spare.key and NAME-spare.pub, with which a party can replace a "
                "lost key")
      ->excludes(token);
  command
      .add_option(
          "--origin", options->origin,
          "For a log's key: the log's public name, such as example.org/fleet (default: NAME)")
      ->excludes(token)
      ->excludes("--with-spare");
  command.footer("Example: daymark charter keygen regulator-a --out keys");
  session.on_run(command, [options, &session] { return keygen(*options, session); });
}

}  // namespace daymark::cli
