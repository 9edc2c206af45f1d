#include "common/command_tree.h"

#include <algorithm>
#include <array>
#include <numeric>

namespace daymark::cli {

namespace {

struct Group {
  const char* name;
  std::vector<const char*> commands;
};

const std::vector<Group>& groups() {
  static const std::vector<Group> all{
      {"Get started", {"up", "login", "status", "why", "doctor", "console", "down", "uninstall"}},
      {"Track GPUs and their use", {"usage", "chip", "fleet", "stocktake", "locate", "audit"}},
      {"Limit GPU use", {"order", "gate", "pod", "fence", "finding", "seal", "unseal"}},
      {"Manage the charter and keys",
       {"charter", "inbox", "watch", "admit", "keygen", "signer", "maker"}},
      {"Verify evidence", {"verify", "bundle", "evidence", "model", "log", "dossier"}},
      {"Run one service by hand",
       {"authority", "witness", "beacon", "host", "governor", "agent", "firmware"}},
      {"Estimate, simulate and test",
       {"catalog", "twin", "clock", "demo", "report", "redteam", "conformance"}},
      {"Set up the shell", {"completion", "man"}}};
  return all;
}

class HelpFormatter : public CLI::Formatter {
 public:
  /// The top-level help lists the commands before the options.
  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    if (app->get_parent() != nullptr) return Formatter::make_help(app, name, mode);
    return make_description(app) + make_usage(app, name) + make_subcommands(app, mode) +
           make_groups(app, mode) + "\n" + app->get_footer() + "\n";
  }

  /// Writes a default as `=VALUE` with every version of CLI11. Newer ones write ` [VALUE] `.
  std::string make_option_opts(const CLI::Option* option) const override {
    std::string text = Formatter::make_option_opts(option);
    const std::string bracketed = " [" + option->get_default_str() + "] ";
    const std::size_t at = text.rfind(bracketed);
    if (at != std::string::npos)
      text.replace(at, bracketed.size(), "=" + option->get_default_str());
    return text;
  }

  std::string make_option_name(const CLI::Option* option, bool is_positional) const override {
    const std::vector<std::string> shown = current_long_names(*option);
    if (shown.size() == option->get_lnames().size())
      return Formatter::make_option_name(option, is_positional);
    return "--" + shown.front();
  }
};

/// The Damerau-Levenshtein distance: the number of insertions, deletions, substitutions and swaps
/// of adjacent letters that turn `a` into `b`.
std::size_t edit_distance(const std::string& a, const std::string& b) {
  std::vector<std::size_t> before(b.size() + 1);
  std::vector<std::size_t> last(b.size() + 1);
  std::vector<std::size_t> now(b.size() + 1);
  std::iota(last.begin(), last.end(), 0);
  for (std::size_t i = 1; i <= a.size(); ++i) {
    now[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t changed = last[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
      now[j] = std::min({last[j] + 1, now[j - 1] + 1, changed});
      const bool swapped = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
      if (swapped) now[j] = std::min(now[j], before[j - 2] + 1);
    }
    std::swap(before, last);
    std::swap(last, now);
  }
  return last[b.size()];
}

std::string closest(const std::vector<const CLI::App*>& commands, const std::string& word) {
  constexpr std::size_t distance_max = 2;
  std::string out;
  std::size_t least = std::min(distance_max, word.size() / 2) + 1;
  for (const CLI::App* const command : commands) {
    const std::size_t count = edit_distance(word, command->get_name());
    if (count >= least) continue;
    least = count;
    out = command->get_name();
  }
  return out;
}

}  // namespace

void group_commands(CLI::App& app) {
  for (const Group& group : groups()) {
    for (const char* const name : group.commands) {
      // CLI11 lists commands in the order in which they were added.
      const CLI::App_p command = app.get_subcommand_ptr(name);
      app.remove_subcommand(command.get());
      app.add_subcommand(command)->group(group.name);
    }
  }
}

void set_help_format(CLI::App& app) {
  app.formatter(std::make_shared<HelpFormatter>());
}

std::vector<std::string> current_long_names(const CLI::Option& option) {
  constexpr std::array former{"figures", "hall", "place", "places", "rehearsal-root", "sunset"};
  std::vector<std::string> names = option.get_lnames();
  if (names.size() > 1)
    std::erase_if(names, [&](const auto& name) { return std::ranges::count(former, name) != 0; });
  return names;
}

std::vector<const CLI::App*> commands_of(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App*) { return true; });
}

void each_command(const CLI::App& app,
                  const std::function<void(const CLI::App&, const std::string&)>& see) {
  std::vector<std::pair<const CLI::App*, std::string>> left{{&app, ""}};
  while (!left.empty()) {
    const auto [parent, words] = left.back();
    left.pop_back();
    if (parent != &app) see(*parent, words);
    const auto below = commands_of(*parent);
    for (auto next = below.rbegin(); next != below.rend(); ++next) {
      std::string name = words;
      if (!name.empty()) name += ' ';
      left.emplace_back(*next, name.append((*next)->get_name()));
    }
  }
}

std::string meant_command(const CLI::App& app, const std::vector<std::string>& words) {
  const CLI::App* at = &app;
  std::string path = "daymark";
  for (const std::string& word : words) {
    const auto below = commands_of(*at);
    if (word.starts_with('-') || below.empty()) return {};
    const auto found =
        std::ranges::find(below, word, [](const CLI::App* command) { return command->get_name(); });
    if (found == below.end()) {
      const std::string meant = closest(below, word);
      return meant.empty() ? meant : path.append(" ").append(meant);
    }
    at = *found;
    path.append(" ").append(word);
  }
  return {};
}

}  // namespace daymark::cli
