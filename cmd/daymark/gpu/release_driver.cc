// daymark gpu release-driver and resume-driver: stop using the GPU driver for a reset or an
// upgrade.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"

#include "daymark/base/errors.h"
#include "daymark/base/phrase.h"
#include "daymark/device/isolation/driver_release.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::cli {

namespace host_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "gpu/driver_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace host_phrase

namespace {

struct DriverReleaseOptions {
  std::string directory;
  std::string length = "15m";
};

/// The directory must have a machine's settings, or the command would release nothing.
Outcome<std::string> host_directory(const DriverReleaseOptions& options) {
  const installation::Directory directory(home_folder(options.directory));
  DAYMARK_CHECK(installation::read_settings(directory));
  return directory.root();
}

Outcome<Exit> run_release_driver(const DriverReleaseOptions& options, const Session& session) {
  constexpr Millis holder_deadline = seconds(30);
  DAYMARK_TRY(const Millis length, duration_argument("--for", options.length));
  if (length < seconds(1) || length > days(1)) {
    return refuse(errc::usage_wrong, "--for",
                  host_phrase::release_length.format(session.language()));
  }
  DAYMARK_TRY(const std::string directory, host_directory(options));
  const UnixMillis end = session.clock()->now() + length;
  const UnixMillis until{(end.value + 999) / 1000 * 1000};
  DAYMARK_CHECK(device::release_driver(directory, until));
  DAYMARK_CHECK(device::wait_for_driver_holders(directory, holder_deadline));
  session.print({{"released_until", to_rfc3339(until)}},
                host_phrase::driver_released.format(session.language(), to_rfc3339(until)));
  return Exit::success;
}

Outcome<Exit> run_resume_driver(const DriverReleaseOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string directory, host_directory(options));
  const bool was_released = device::released_until(directory, session.clock()->now()).has_value();
  DAYMARK_CHECK(device::resume_driver(directory));
  session.print({{"was_released", was_released}},
                was_released ? host_phrase::driver_resumed.format(session.language())
                             : host_phrase::driver_not_released.format(session.language()));
  return Exit::success;
}

}  // namespace

void define_gpu_release_driver(CLI::App& command, Session& session) {
  auto options = std::make_shared<DriverReleaseOptions>();
  add_installation_option(command, options->directory);
  add_with_default(
      command, "--for", options->length,
      "Time after which metering resumes, at most 24h. It is recorded as a gap in usage");
  command.footer("Example: daymark gpu release-driver --for 30m");
  session.on_run(command, [options, &session] { return run_release_driver(*options, session); });
}

void define_gpu_resume_driver(CLI::App& command, Session& session) {
  auto options = std::make_shared<DriverReleaseOptions>();
  add_installation_option(command, options->directory);
  command.footer("Example: daymark gpu resume-driver");
  session.on_run(command, [options, &session] { return run_resume_driver(*options, session); });
}

}  // namespace daymark::cli
