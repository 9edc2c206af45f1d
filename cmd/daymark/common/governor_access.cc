#include "common/governor_access.h"

#include "common/home.h"

#include "daymark/base/errors.h"

namespace daymark::cli {

namespace {

std::string names_of(const std::vector<installation::ContextChip>& chips) {
  std::string out;
  for (const installation::ContextChip& chip : chips)
    out += (out.empty() ? "" : ", ") + chip.name;
  return out;
}

}  // namespace

CLI::Option* add_governor_options(CLI::App& command, GovernorAccess& access) {
  CLI::Option* socket =
      command.add_option("--governor", access.socket, "Path of the governor's socket");
  command
      .add_option(
          "--chip", access.chip,
          "Name or chip ID prefix of a GPU in the local installation, instead of --governor")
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
  const std::vector<installation::ContextChip> found =
      access.chip.empty() ? home->chips : installation::chips_named(*home, access.chip);
  if (found.size() == 1) return found.front().governor;
  const std::string& there = names_of(found.empty() ? home->chips : found);
  return refuse(errc::usage_wrong, "--chip",
                (access.chip.empty() ? "Specify one of these GPUs: "
                 : found.empty()     ? "No GPU is called " + access.chip + ". Choose one of: "
                                     : access.chip + " could be any of: ") +
                    there);
}

}  // namespace daymark::cli
