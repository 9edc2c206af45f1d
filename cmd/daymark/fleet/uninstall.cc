// daymark fleet uninstall: stops the services and removes this machine's installation.
#include "daymark/node/installation/uninstall.h"

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/phrase.h"
#include "daymark/node/installation/lifecycle.h"

namespace daymark::cli {

namespace uninstall_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "fleet/uninstall_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace uninstall_phrase

namespace {

struct UninstallOptions {
  std::string directory;
  bool is_confirmed = false;
  bool discards_data = false;
};

std::string uninstall_refusal(const std::string& root,
                              const std::vector<installation::Loss>& losses, Language language) {
  if (losses.empty()) return uninstall_phrase::would_remove.format(language, root);
  std::string list;
  for (const installation::Loss& loss : losses)
    list += "  - " + in_language(loss.translated, language) + "\n";
  return uninstall_phrase::would_destroy.format(language, root, list);
}

Outcome<Exit> uninstall(const UninstallOptions& options, const Session& session) {
  const Language language = session.language();
  const installation::Directory directory(home_folder(options.directory));
  DAYMARK_TRY(const auto losses, installation::find_losses(directory));
  nlohmann::ordered_json out{{"folder", directory.root()},
                             {"removed", false},
                             {"losses", nlohmann::ordered_json::array()}};
  for (const installation::Loss& loss : losses)
    out["losses"].push_back({{"kind", loss.kind}, {"text", loss.text}});
  if (!options.is_confirmed || (!losses.empty() && !options.discards_data)) {
    session.print(out, uninstall_refusal(directory.root(), losses, language));
    return Exit::wrong_use;
  }
  DAYMARK_TRY(const bool was_running, installation::stop_installation(directory, sleep_for));
  // The host service saves its last usage records when it stops.
  DAYMARK_TRY(const auto final_losses, installation::find_losses(directory));
  if (was_running && !final_losses.empty() && !options.discards_data) {
    return refuse(errc::usage_wrong, {}, uninstall_phrase::saved_data.format(language));
  }
  DAYMARK_TRY(const std::vector<std::string> kept, installation::remove_installation(directory));
  out["removed"] = true;
  out["kept"] = kept;
  std::string text = uninstall_phrase::removed.format(language, directory.root());
  for (const installation::Loss& loss : losses) {
    if (loss.kind == "charter")
      text += uninstall_phrase::also_removed.format(language, loss.translated);
  }
  if (!kept.empty())
    text += uninstall_phrase::kept.format(language, fmt::to_string(fmt::join(kept, ", ")));
  text += uninstall_phrase::disable_unit.format(language);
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
