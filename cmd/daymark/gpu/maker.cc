// daymark gpu maker ca|certify and daymark gpu firmware identify: a chip maker certifies the
// identity of a GPU, and anyone can verify that identity and the image that the GPU runs.
#include <string>

#include "common/commands.h"
#include "common/governor_access.h"
#include "common/options.h"
#include "common/session.h"
#include <fmt/format.h>

#include "daymark/agent/attestation.h"
#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/evidence/pki/maker_certificate.h"
#include "daymark/governor/image_client.h"

namespace daymark::cli {

namespace {

/// Requests the GPU's statement for a fresh nonce, and verifies both of its signatures.
Outcome<governor::ImageClaim> fetch_image_claim(const std::string& socket) {
  crypto::SystemRandom random;
  const Digest nonce = random.draw<sizeof(Digest)>();
  DAYMARK_TRY(const governor::ImageStatement documents,
              governor::ask_for_image(agent::socket_transport(socket), nonce));
  const auto claim = governor::check_image_statement(documents, nonce);
  if (!claim) return std::unexpected(Failure(claim.error(), socket));
  return *claim;
}

constexpr std::size_t chain_text_max = 16384;

struct IdentifyOptions {
  std::string socket;
  std::string chain;
  std::string root;
};

/// Whether a maker's certificate names the identity that the GPU has proved.
enum class MakerVerdict { not_verified, of_this_maker, not_of_this_maker };

Outcome<MakerVerdict> verify_maker(const IdentifyOptions& options,
                                   const governor::ImageClaim& claim, UnixMillis now) {
  if (options.chain.empty()) return MakerVerdict::not_verified;
  DAYMARK_TRY(const std::string chain, read_text(options.chain, chain_text_max));
  DAYMARK_TRY(const std::string root, read_text(options.root, chain_text_max));
  return agent::is_certified(claim, chain, root, now) ? MakerVerdict::of_this_maker
                                                      : MakerVerdict::not_of_this_maker;
}

std::string_view sentence_of(MakerVerdict verdict) {
  switch (verdict) {
    case MakerVerdict::of_this_maker: return "The maker certified this identity and first stage.";
    case MakerVerdict::not_of_this_maker:
      return "The certificate does NOT show that the maker certified this identity and first "
             "stage.";
    case MakerVerdict::not_verified: break;
  }
  return "Consistent, but the maker was not verified. Use --chain and --maker-root to verify it.";
}

Exit exit_of_maker(MakerVerdict verdict) {
  switch (verdict) {
    case MakerVerdict::of_this_maker: return Exit::success;
    case MakerVerdict::not_of_this_maker: return Exit::negative;
    case MakerVerdict::not_verified: break;
  }
  return Exit::not_done;
}

Outcome<Exit> identify(const IdentifyOptions& options, const Session& session) {
  DAYMARK_TRY(const governor::ImageClaim claim, fetch_image_claim(options.socket));
  DAYMARK_TRY(const MakerVerdict verdict, verify_maker(options, claim, session.clock()->now()));
  const std::string chip = to_hex(crypto::chip_id(claim.chip).view());
  const std::string identity = to_hex(claim.identity.bytes);
  session.print({{"chip", chip},
                 {"identity", identity},
                 {"first_stage", to_hex(claim.first_stage)},
                 {"image", to_hex(claim.image)},
                 {"image_key", to_hex(claim.image_key.bytes)},
                 {"maker", verdict == MakerVerdict::of_this_maker       ? "shown"
                           : verdict == MakerVerdict::not_of_this_maker ? "refuted"
                                                                        : "not judged"}},
                fmt::format("chip         {}\nidentity     {}\nfirst stage  {}\nimage        {}\n"
                            "image key    {}\n{}\n",
                            chip, identity, to_hex(claim.first_stage), to_hex(claim.image),
                            to_hex(claim.image_key.bytes), sentence_of(verdict)));
  return exit_of_maker(verdict);
}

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

/// Certifies the identity that a running GPU has proved.
Outcome<Exit> certify(const MakerOptions& options, const Session& session) {
  DAYMARK_TRY(const evidence::Maker maker, read_maker(options));
  DAYMARK_TRY(const std::string root, read_text(options.root, chain_text_max));
  DAYMARK_TRY(const governor::ImageClaim claim, fetch_image_claim(options.socket));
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

void add_certificate_options(CLI::App& command, MakerOptions& options) {
  add_required(command, "--key", options.key,
               "The maker's secret key file, from `daymark charter keygen`");
  add_required(command, "--out", options.out, "Certificate file to write (PEM)");
}

}  // namespace

void define_gpu_firmware_identify(CLI::App& command, Session& session) {
  auto options = std::make_shared<IdentifyOptions>();
  add_governor_socket(command, options->socket)->required();
  CLI::Option* chain = command.add_option("--chain", options->chain, "The GPU's certificate (PEM)");
  CLI::Option* root =
      command.add_option("--maker-root", options->root, "The maker's root certificate (PEM)");
  chain->needs(root);
  root->needs(chain);
  command.footer(
      "Example: daymark gpu firmware identify --governor g.sock --chain c.pem --maker-root ca.pem");
  session.on_run(command, [options, &session] { return identify(*options, session); });
}

void define_gpu_maker_ca(CLI::App& command, Session& session) {
  auto options = std::make_shared<MakerOptions>();
  add_certificate_options(command, *options);
  command.add_option("--name", options->name,
                     "Name to put in the certificate (default: the key's name)");
  command.footer("Example: daymark gpu maker ca --key keys/maker.key --out maker-ca.pem");
  session.on_run(command, [options, &session] { return make_root(*options, session); });
}

void define_gpu_maker_certify(CLI::App& command, Session& session) {
  auto options = std::make_shared<MakerOptions>();
  add_certificate_options(command, *options);
  add_required(command, "--maker-root", options->root, "The maker's root certificate (PEM)");
  add_governor_socket(command, options->socket)->required();
  command.footer(
      "Example: daymark gpu maker certify --key maker.key --maker-root maker-ca.pem --governor "
      "g.sock --out chip.pem");
  session.on_run(command, [options, &session] { return certify(*options, session); });
}

}  // namespace daymark::cli
