// daymark gpu firmware build|attest|install and daymark verify firmware: builds the governor's
// image from source, compares an image with such a build, and installs an image.
#include <algorithm>

#include "common/commands.h"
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
};

Outcome<Exit> build(const FirmwareOptions& options, const Session& session) {
  session.log("firmware: building from a copy of the source code; this takes about a minute");
  DAYMARK_TRY(const auto image, agent::build_image(options.source));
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
  session.log("firmware: building from a copy of the source code; this takes about a minute");
  DAYMARK_TRY(const auto built, agent::build_image(options.source));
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

void add_source(CLI::App& command, FirmwareOptions& options) {
  command
      .add_option("--source", options.source.directory,
                  "Directory that contains Daymark's source code")
      ->capture_default_str();
  command.add_option("--arch", options.source.machine, "Processor architecture of the chip")
      ->check(CLI::IsMember({"rv64", "rv32"}))
      ->capture_default_str();
  command.add_option("--part", options.source.part, "Firmware image to build")
      ->check(CLI::IsMember({"governor", "first_stage"}))
      ->capture_default_str();
}

constexpr std::size_t attested_size_max = std::size_t{1} << 20U;

struct BuiltImage {
  std::string image;
  agent::ImageSource source;
  bool built = false;
  std::uint64_t version = 0;
  std::string commit;
  std::string key;
  std::string out;
};

/// Each party must build the image itself. Otherwise two attestations prove no more than one.
Outcome<bool> is_reproduced(const BuiltImage& options, const std::vector<Byte>& image,
                            const Session& session) {
  if (options.built) return true;
  session.log("firmware: building from a copy of the source code; this takes about a minute");
  DAYMARK_TRY(const std::vector<Byte> built, agent::build_image(options.source));
  return built == image;
}

Outcome<Exit> attest_image(const BuiltImage& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> image, read_file(options.image, attested_size_max));
  DAYMARK_TRY(const bool reproduced, is_reproduced(options, image, session));
  order::FirmwareContent firmware;
  firmware.image = crypto::sha256(image);
  firmware.version = options.version;
  firmware.commit = options.commit;
  const std::string digest = to_hex(firmware.image);
  if (!reproduced) {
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

void define_gpu_firmware_build(CLI::App& command, Session& session) {
  auto options = std::make_shared<FirmwareOptions>();
  command.add_option("--out", options->image, "Firmware image file")->required();
  add_source(command, *options);
  command.footer("Example: daymark gpu firmware build --source . --out governor.bin");
  session.on_run(command, [options, &session] { return build(*options, session); });
}

void define_verify_firmware(CLI::App& command, Session& session) {
  auto options = std::make_shared<FirmwareOptions>();
  command.add_option("image", options->image, "Firmware image file")->required();
  add_source(command, *options);
  command.footer("Example: daymark verify firmware governor.bin --source .");
  session.on_run(command, [options, &session] { return verify_image(*options, session); });
}

void define_gpu_firmware_attest(CLI::App& command, Session& session) {
  auto options = std::make_shared<BuiltImage>();
  command.add_option("image", options->image, "Firmware image file")->required();
  command
      .add_option("--source", options->source.directory,
                  "Directory that contains Daymark's source code")
      ->capture_default_str();
  command.add_option("--arch", options->source.machine, "Processor architecture of the chip")
      ->check(CLI::IsMember({"rv64", "rv32"}))
      ->capture_default_str();
  command.add_flag(
      "--built", options->built,
      "Skip the rebuild, because you built this image yourself with `daymark gpu firmware build`");
  command
      .add_option("--image-version", options->version,
                  "Version number of the image, which must match the firmware order")
      ->required();
  command.add_option("--commit", options->commit, "Source commit that the image was built from")
      ->required();
  command.add_option("--key", options->key, std::string("A party's signing key: ") + signer_help)
      ->required();
  command.add_option("--out", options->out, "Attestation file to write")->required();
  command.footer(
      "Example: daymark gpu firmware attest governor.bin --source . --image-version 12 --commit "
      "4f1c… "
      "--key maker.key --out maker.attestation");
  session.on_run(command, [options, &session] { return attest_image(*options, session); });
}

void define_gpu_firmware_install(CLI::App& command, Session& session) {
  auto options = std::make_shared<InstallOptions>();
  command.add_option("image", options->image, "Firmware image file")->required();
  command.add_option("--governor", options->socket, "Path of the governor's socket")->required();
  command.footer("Example: daymark gpu firmware install governor.bin --governor g.sock");
  session.on_run(command, [options, &session] { return install(*options, session); });
}

}  // namespace daymark::cli
