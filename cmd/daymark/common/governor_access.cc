#include "common/governor_access.h"

#include "common/home.h"

#include "daymark/base/errors.h"

namespace daymark::cli {

CLI::Option* add_governor_socket(CLI::App& command, std::string& socket) {
  return command.add_option("--governor", socket, "Path of the governor's socket");
}

CLI::Option* add_governor_options(CLI::App& command, GovernorAccess& access) {
  CLI::Option* socket = add_governor_socket(command, access.socket);
  command
      .add_option("--gpu", access.chip,
                  "Name, serial number or chip ID prefix of a local GPU, instead of --governor")
      ->excludes(socket);
  return socket;
}

Outcome<std::string> socket_of(const GovernorAccess& access) {
  if (!access.socket.empty()) return access.socket;
  DAYMARK_TRY(const auto home, home_context());
  if (!home) {
    return refuse(
        errc::usage_wrong, "--governor",
        "Specify the governor's socket, or run `daymark up` first. There is no installation in " +
            home_folder());
  }
  if (!access.chip.empty()) {
    DAYMARK_TRY(const installation::ContextChip chip,
                home_chip(*home, access.chip, Language::english));
    return chip.governor;
  }
  if (home->chips.size() == 1) return home->chips.front().governor;
  if (home->chips.empty()) {
    return refuse(errc::usage_wrong, home_folder(),
                  "This installation has no GPU. Run `daymark gpu readings` to check the driver.");
  }
  return refuse(errc::usage_wrong, "--gpu", "Specify one of these GPUs: " + gpu_names(home->chips));
}

}  // namespace daymark::cli
