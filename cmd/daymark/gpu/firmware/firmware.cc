// daymark gpu firmware build|verify: builds an image from source, or compares an image with such a
// build.
#include <algorithm>

#include "common/commands.h"
#include "gpu/firmware/install.h"
#include <fmt/format.h>

#include "daymark/agent/image_build.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"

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

}  // namespace daymark::cli
