// daymark fleet uninstall: stops the services and removes this machine's installation.
#include "daymark/node/installation/uninstall.h"

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/node/installation/lifecycle.h"

namespace daymark::cli {

namespace {

struct UninstallOptions {
  std::string directory;
  bool is_confirmed = false;
  bool discards_data = false;
};

std::string losses_text(const std::vector<installation::Loss>& losses) {
  std::string out;
  for (const installation::Loss& loss : losses)
    out += "  - " + loss.text + "\n";
  return out;
}

std::string uninstall_refusal(const std::string& root,
                              const std::vector<installation::Loss>& losses) {
  if (losses.empty()) {
    return fmt::format(
        "This would stop Daymark and remove its installation in {}.\n"
        "Nothing was changed. To remove it, add --yes.\n",
        root);
  }
  return fmt::format(
      "Removing the installation in {} would destroy:\n{}"
      "Nothing was changed. To remove it anyway, add --yes --discard-data.\n",
      root, losses_text(losses));
}

Outcome<Exit> uninstall(const UninstallOptions& options, const Session& session) {
  const installation::Directory directory(home_folder(options.directory));
  DAYMARK_TRY(const auto losses, installation::find_losses(directory));
  nlohmann::ordered_json out{{"folder", directory.root()},
                             {"removed", false},
                             {"losses", nlohmann::ordered_json::array()}};
  for (const installation::Loss& loss : losses)
    out["losses"].push_back({{"kind", loss.kind}, {"text", loss.text}});
  if (!options.is_confirmed || (!losses.empty() && !options.discards_data)) {
    session.print(out, uninstall_refusal(directory.root(), losses));
    return Exit::wrong_use;
  }
  DAYMARK_TRY(const bool was_running, installation::stop_installation(directory, sleep_for));
  // The host service saves its last usage records when it stops.
  DAYMARK_TRY(const auto final_losses, installation::find_losses(directory));
  if (was_running && !final_losses.empty() && !options.discards_data) {
    return refuse(
        errc::usage_wrong, {},
        "Daymark was stopped, and saved data that would be lost. Run `daymark fleet uninstall` "
        "to list it.");
  }
  DAYMARK_TRY(const std::vector<std::string> kept, installation::remove_installation(directory));
  out["removed"] = true;
  out["kept"] = kept;
  std::string text = fmt::format("Removed the installation in {}.\n", directory.root());
  for (const installation::Loss& loss : losses) {
    if (loss.kind == "charter") text += "Also removed: " + loss.text + "\n";
  }
  if (!kept.empty()) text += fmt::format("These were kept: {}.\n", fmt::join(kept, ", "));
  text +=
      "If a systemd unit runs `daymark up`, disable it, or it will create a new installation.\n";
  session.print(out, text);
  return Exit::success;
}

}  // namespace

void define_fleet_uninstall(CLI::App& command, Session& session) {
  auto options = std::make_shared<UninstallOptions>();
  add_installation_option(command, options->directory);
  command.add_flag("--yes", options->is_confirmed,
                   "Confirm the removal. Without it, the command lists what would be lost");
  command.add_flag("--discard-data", options->discards_data,
                   "Also delete enrolled GPUs' state, usage records, secret keys and the log");
  command.footer("Example: daymark fleet uninstall --yes");
  session.on_run(command, [options, &session] { return uninstall(*options, session); });
}

}  // namespace daymark::cli
