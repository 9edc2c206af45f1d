// daymark gpu firmware build|attest|install and daymark verify firmware: builds the governor's
// image from source, compares an image with such a build, and installs an image.
#include <algorithm>

#include "common/commands.h"
#include "common/governor_access.h"
#include "common/options.h"
#include "common/signers.h"
#include <fmt/format.h>

#include "daymark/agent/image_build.h"
#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/governor/image_client.h"
#include "daymark/order/content_writer.h"

namespace daymark::cli {

namespace {

constexpr std::size_t image_size_max = std::size_t{1} << 20U;

struct FirmwareOptions {
  agent::ImageSource source;
  std::string image;
  std::string socket;
  // For `gpu firmware attest`.
  bool built = false;
  std::uint64_t version = 0;
  std::string commit;
  std::string key;
  std::string out;
};

Outcome<std::vector<Byte>> build_from_source(const agent::ImageSource& source,
                                             const Session& session) {
  session.log("firmware: building from a copy of the source code; this takes about a minute");
  return agent::build_image(source);
}

Outcome<Exit> build(const FirmwareOptions& options, const Session& session) {
  DAYMARK_TRY(const auto image, build_from_source(options.source, session));
  DAYMARK_CHECK(write_file(options.image, image));
  const std::string digest = to_hex(crypto::sha256(image));
  session.print({{"image", options.image}, {"digest", digest}, {"bytes", image.size()}},
                fmt::format("{}: {} bytes\ndigest {}\n", options.image, image.size(), digest));
  return Exit::success;
}

std::string verdict_of(const std::vector<Byte>& image, const std::vector<Byte>& built) {
  if (image == built) return "The image matches the build from this source.";
  const std::size_t shorter = std::min(image.size(), built.size());
  const auto differs =
      std::mismatch(image.begin(), image.begin() + static_cast<long>(shorter), built.begin());
  return fmt::format(
      "The image does NOT match the build from this source. The first difference is at byte {}.",
      differs.first - image.begin());
}

Outcome<Exit> verify_image(const FirmwareOptions& options, const Session& session) {
  DAYMARK_TRY(const auto image, read_file(options.image, image_size_max));
  DAYMARK_TRY(const auto built, build_from_source(options.source, session));
  const bool same = image == built;
  const std::string digest = to_hex(crypto::sha256(image));
  const std::string built_digest = to_hex(crypto::sha256(built));
  session.print({{"reproduced", same},
                 {"digest", digest},
                 {"built_digest", built_digest},
                 {"bytes", image.size()}},
                fmt::format("{}\ndigest       {}\nbuilt digest {}\n", verdict_of(image, built),
                            digest, built_digest));
  return exit_of(same);
}

Outcome<Exit> attest_image(const FirmwareOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> image, read_file(options.image, image_size_max));
  // Each party must build the image itself. Otherwise two attestations prove no more than one.
  DAYMARK_TRY(const auto built, options.built ? image : build_from_source(options.source, session));
  order::FirmwareContent firmware;
  firmware.image = crypto::sha256(image);
  firmware.version = options.version;
  firmware.commit = options.commit;
  const std::string digest = to_hex(firmware.image);
  if (built != image) {
    session.print({{"reproduced", false}, {"digest", digest}},
                  "The image does NOT match the build from this source, so nothing was signed.");
    return Exit::negative;
  }
  Signers signers;
  DAYMARK_TRY(const auto key, signers.open(options.key));
  DAYMARK_TRY(const std::vector<Byte> attestation, order::make_build_attestation(firmware, *key));
  DAYMARK_CHECK(write_file(options.out, attestation));
  session.print({{"reproduced", true}, {"digest", digest}, {"attestation", options.out}},
                fmt::format("{}: digest {}, version {}", options.out, digest, options.version));
  return Exit::success;
}

Outcome<Exit> install(const FirmwareOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> image, read_file(options.image, image_size_max));
  DAYMARK_CHECK(governor::install_image(agent::socket_transport(options.socket), image));
  const std::string digest = to_hex(crypto::sha256(image));
  session.print({{"image", options.image}, {"digest", digest}, {"bytes", image.size()}},
                fmt::format("{} bytes installed; digest {}\nIf this is the approved image, it will "
                            "run the next time the chip starts.\n",
                            image.size(), digest));
  return Exit::success;
}

void add_source_options(CLI::App& command, agent::ImageSource& source) {
  add_with_default(command, "--source", source.directory,
                   "Directory that contains Daymark's source code");
  add_with_default(command, "--arch", source.machine, "Processor architecture of the governor")
      ->check(CLI::IsMember({"rv64", "rv32"}));
}

void add_build_options(CLI::App& command, agent::ImageSource& source) {
  add_source_options(command, source);
  add_with_default(command, "--part", source.part, "Firmware image to build")
      ->check(CLI::IsMember({"governor", "first_stage"}));
}

}  // namespace

void define_gpu_firmware_build(CLI::App& command, Session& session) {
  auto options = std::make_shared<FirmwareOptions>();
  add_required(command, "--out", options->image, "Firmware image file");
  add_build_options(command, options->source);
  command.footer("Example: daymark gpu firmware build --source . --out governor.bin");
  session.on_run(command, [options, &session] { return build(*options, session); });
}

void define_verify_firmware(CLI::App& command, Session& session) {
  auto options = std::make_shared<FirmwareOptions>();
  add_required(command, "image", options->image, "Firmware image file");
  add_build_options(command, options->source);
  command.footer("Example: daymark verify firmware governor.bin --source .");
  session.on_run(command, [options, &session] { return verify_image(*options, session); });
}

void define_gpu_firmware_attest(CLI::App& command, Session& session) {
  auto options = std::make_shared<FirmwareOptions>();
  add_required(command, "image", options->image, "Firmware image file");
  add_source_options(command, options->source);
  command.add_flag(
      "--built", options->built,
      "Skip the rebuild, because you built this image yourself with `daymark gpu firmware build`");
  add_required(command, "--image-version", options->version,
               "Version number of the image, which must match the firmware order");
  add_required(command, "--commit", options->commit, "Source commit that the image was built from");
  add_key_option(command, options->key, "A party's signing key")->required();
  add_required(command, "--out", options->out, "Attestation file to write");
  command.footer(
      "Example: daymark gpu firmware attest governor.bin --source . --image-version 12 --commit "
      "4f1c… --key maker.key --out maker.attestation");
  session.on_run(command, [options, &session] { return attest_image(*options, session); });
}

void define_gpu_firmware_install(CLI::App& command, Session& session) {
  auto options = std::make_shared<FirmwareOptions>();
  add_required(command, "image", options->image, "Firmware image file");
  add_governor_socket(command, options->socket)->required();
  command.footer("Example: daymark gpu firmware install governor.bin --governor g.sock");
  session.on_run(command, [options, &session] { return install(*options, session); });
}

}  // namespace daymark::cli
