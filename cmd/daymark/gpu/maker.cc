// daymark gpu maker ca|certify: creates a maker's root certificate, and certifies a chip's
// identity.
#include "common/commands.h"
#include "gpu/firmware/install.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/evidence/pki/maker_certificate.h"

namespace daymark::cli {

namespace {

constexpr std::size_t root_text_max = 16384;

struct MakerOptions {
  std::string key;
  std::string name;
  std::string root;
  std::string socket;
  std::string out;
};

Outcome<evidence::Maker> read_maker(const MakerOptions& options) {
  DAYMARK_TRY(const crypto::KeyPair keys, crypto::read_key_pair(options.key));
  return evidence::Maker{options.name.empty() ? keys.name : options.name, keys.sign};
}

Outcome<Exit> make_root(const MakerOptions& options, const Session& session) {
  DAYMARK_TRY(const evidence::Maker maker, read_maker(options));
  crypto::SystemRandom random;
  const auto root = evidence::make_maker_root(maker, session.clock()->now(), random);
  if (!root) return std::unexpected(Failure(root.error(), "--name"));
  DAYMARK_CHECK(write_text(options.out, *root));
  session.print({{"file", options.out}, {"name", maker.name}},
                fmt::format("{}: root certificate of {}\n", options.out, maker.name));
  return Exit::success;
}

/// Certifies the identity that a running chip has proved.
Outcome<Exit> certify(const MakerOptions& options, const Session& session) {
  DAYMARK_TRY(const evidence::Maker maker, read_maker(options));
  DAYMARK_TRY(const std::string root, read_text(options.root, root_text_max));
  DAYMARK_TRY(const governor::ImageClaim claim, ask_image_claim(options.socket));
  crypto::SystemRandom random;
  const auto certificate = evidence::certify_identity(
      maker, root, {claim.identity, claim.first_stage}, session.clock()->now(), random);
  if (!certificate) return std::unexpected(Failure(certificate.error(), options.root));
  DAYMARK_CHECK(write_text(options.out, *certificate));
  const std::string identity = to_hex(claim.identity.bytes);
  session.print(
      {{"file", options.out}, {"identity", identity}, {"first_stage", to_hex(claim.first_stage)}},
      fmt::format("{}: identity {}\nfirst stage {}\n", options.out, identity,
                  to_hex(claim.first_stage)));
  return Exit::success;
}

void add_key(CLI::App& command, MakerOptions& options) {
  command
      .add_option("--key", options.key,
                  "The maker's secret key file, from `daymark charter keygen`")
      ->required();
  command.add_option("--out", options.out, "Certificate file to write (PEM)")->required();
}

}  // namespace

void define_gpu_maker_ca(CLI::App& command, Session& session) {
  auto options = std::make_shared<MakerOptions>();
  add_key(command, *options);
  command.add_option("--name", options->name,
                     "Name to put in the certificate (default: the key's name)");
  command.footer("Example: daymark gpu maker ca --key keys/maker.key --out maker-ca.pem");
  session.on_run(command, [options, &session] { return make_root(*options, session); });
}

void define_gpu_maker_certify(CLI::App& command, Session& session) {
  auto options = std::make_shared<MakerOptions>();
  add_key(command, *options);
  command.add_option("--maker-root", options->root, "The maker's root certificate (PEM)")
      ->required();
  command.add_option("--governor", options->socket, "Path of the governor's socket")->required();
  command.footer(
      "Example: daymark gpu maker certify --key maker.key --maker-root maker-ca.pem --governor "
      "g.sock "
      "--out chip.pem");
  session.on_run(command, [options, &session] { return certify(*options, session); });
}

}  // namespace daymark::cli
