// daymark gpu firmware identify|install: shows which image a chip runs, or installs a new one.
#include "gpu/firmware/install.h"

#include "common/commands.h"
#include <fmt/format.h>

#include "daymark/agent/attestation.h"
#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"

namespace daymark::cli {

namespace {

constexpr std::size_t chain_text_max = 16384;
constexpr std::size_t installed_size_max = std::size_t{1} << 20U;

struct IdentifyOptions {
  std::string socket;
  std::string chain;
  std::string root;
};

/// Whether a maker's certificate names the identity that answered.
enum class MakerVerdict { not_judged, of_this_maker, not_of_this_maker };

Outcome<MakerVerdict> judge_maker(const IdentifyOptions& options, const governor::ImageClaim& claim,
                                  UnixMillis now) {
  if (options.chain.empty()) return MakerVerdict::not_judged;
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
    case MakerVerdict::not_judged: break;
  }
  return "Consistent, but the maker was not verified. Use --chain and --root to verify it.";
}

Exit exit_of_maker(MakerVerdict verdict) {
  switch (verdict) {
    case MakerVerdict::of_this_maker: return Exit::success;
    case MakerVerdict::not_of_this_maker: return Exit::negative;
    case MakerVerdict::not_judged: break;
  }
  return Exit::not_done;
}

Outcome<Exit> identify(const IdentifyOptions& options, const Session& session) {
  DAYMARK_TRY(const governor::ImageClaim claim, ask_image_claim(options.socket));
  DAYMARK_TRY(const MakerVerdict verdict, judge_maker(options, claim, session.clock()->now()));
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

struct InstallOptions {
  std::string socket;
  std::string image;
};

Outcome<Exit> install(const InstallOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> image, read_file(options.image, installed_size_max));
  DAYMARK_CHECK(governor::install_image(agent::socket_transport(options.socket), image));
  const std::string digest = to_hex(crypto::sha256(image));
  session.print({{"image", options.image}, {"digest", digest}, {"bytes", image.size()}},
                fmt::format("{} bytes installed; digest {}\nIf this is the approved image, it will "
                            "run the next time the chip starts.\n",
                            image.size(), digest));
  return Exit::success;
}

}  // namespace

Outcome<governor::ImageClaim> ask_image_claim(const std::string& socket) {
  crypto::SystemRandom random;
  const Digest nonce = random.draw<sizeof(Digest)>();
  DAYMARK_TRY(const governor::ImageStatement documents,
              governor::ask_for_image(agent::socket_transport(socket), nonce));
  const auto claim = governor::check_image_statement(documents, nonce);
  if (!claim) return std::unexpected(Failure(claim.error(), socket));
  return *claim;
}

void define_gpu_firmware_identify(CLI::App& command, Session& session) {
  auto options = std::make_shared<IdentifyOptions>();
  command.add_option("--governor", options->socket, "Path of the governor's socket")->required();
  CLI::Option* chain =
      command.add_option("--chain", options->chain, "The chip's certificate (PEM)");
  CLI::Option* root =
      command.add_option("--maker-root", options->root, "The maker's root certificate (PEM)");
  chain->needs(root);
  root->needs(chain);
  command.footer(
      "Example: daymark gpu firmware identify --governor g.sock --chain c.pem --maker-root ca.pem");
  session.on_run(command, [options, &session] { return identify(*options, session); });
}

void define_gpu_firmware_install(CLI::App& command, Session& session) {
  auto options = std::make_shared<InstallOptions>();
  command.add_option("image", options->image, "Firmware image file")->required();
  command.add_option("--governor", options->socket, "Path of the governor's socket")->required();
  command.footer("Example: daymark gpu firmware install governor.bin --governor g.sock");
  session.on_run(command, [options, &session] { return install(*options, session); });
}

}  // namespace daymark::cli
