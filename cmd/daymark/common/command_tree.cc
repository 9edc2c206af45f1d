#include "common/command_tree.h"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>

#include "common/authority_access.h"
#include "common/commands.h"
#include "common/output_guard.h"
#include <fmt/format.h>

#include "daymark/base/path_exists.h"

namespace daymark::cli {

namespace {

/// A row of commands.def. A heading has no words, and a group has no function.
struct CommandRow {
  void (*define)(CLI::App& command, Session& session);
  std::string_view words;
  std::string_view released_words;
  std::string_view summary;
};

constexpr auto command_rows = std::to_array<CommandRow>({
#define DAYMARK_COMMAND(...) {__VA_ARGS__},
#define DAYMARK_GROUP(...) {nullptr, __VA_ARGS__},
#define DAYMARK_HEADING(text) {nullptr, "", "", text},
#include "commands.def"
});

struct ReleasedOption {
  std::string_view released_name;
  std::string_view name;
  std::string_view commands;
};

constexpr auto released_options = std::to_array<ReleasedOption>({
#define DAYMARK_RELEASED_OPTION(...) {__VA_ARGS__},
#include "commands.def"
});

/// "gpu" for "gpu list", and an empty string for "gpu".
std::string_view parent_words(std::string_view words) {
  return words.contains(' ') ? words.substr(0, words.rfind(' ')) : std::string_view();
}

std::string_view last_word_of(std::string_view words) {
  return words.substr(words.rfind(' ') + 1);
}

bool applies_to(const ReleasedOption& option, std::string_view words) {
  if (option.commands.empty()) return true;
  const std::string list = fmt::format(", {},", option.commands);
  for (; !words.empty(); words = parent_words(words)) {
    if (list.contains(fmt::format(", {},", words))) return true;
  }
  return false;
}

/// The help and the messages show only the first long name of an option.
void add_released_options(CLI::App& command, std::string_view words) {
  for (CLI::Option* const option : command.get_options()) {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): CLI11 has no function to add a name.
    auto& names = const_cast<std::vector<std::string>&>(option->get_lnames());
    for (const ReleasedOption& released : released_options) {
      if (!names.empty() && released.name == names.front() && applies_to(released, words))
        names.emplace_back(released.released_name);
    }
  }
}

class TreeBuilder {
 public:
  TreeBuilder(CLI::App& app, const Words& typed)
      : typed_(typed.begin() + static_cast<std::ptrdiff_t>(command_index(typed)), typed.end()),
        commands_{{"", &app}} {}

  void add_present_names() {
    const bool needs_all = is_typed("man") || is_typed("completion");
    std::string_view heading;
    for (const CommandRow& row : command_rows) {
      const std::string_view parent = parent_words(row.words);
      if (row.words.empty()) {
        heading = row.summary;
      } else if (needs_all || is_typed(parent)) {
        CLI::App& command = add(row.words, row.summary, parent.empty() ? heading : "Subcommands");
        if (needs_all || is_typed(row.words)) needed_.push_back({&command, &row, false});
      }
    }
  }

  /// A released name is listed only in the help of a group whose own name is released.
  void add_released_names() {
    for (const CommandRow& row : command_rows) {
      const std::string_view words = row.released_words;
      const std::string_view parent = parent_words(words);
      const bool is_listed =
          !parent.empty() && std::ranges::count(command_rows, parent, &CommandRow::words) == 0;
      if (words.empty() || !is_typed(is_listed ? parent : words)) continue;
      if (!commands_.contains(parent))
        add(parent, "Earlier names of commands, which still work", "").require_subcommand(1);
      CLI::App& command = add(words, row.summary, is_listed ? "Subcommands" : "");
      if (is_typed(words)) needed_.push_back({&command, &row, true});
    }
  }

  /// This comes last, so that a command's function finds its subcommands.
  void define(Session& session) const {
    for (const auto& [command, row, is_released] : needed_) {
      if (row->define == nullptr) {
        command->require_subcommand(1);
      } else {
        // A subcommand that the function adds inherits the heading.
        const std::string heading = command->get_group();
        row->define(*command->group("Subcommands"), session);
        command->group(heading);
      }
      command->preparse_callback([&session, row](std::size_t) { session.set_command(row->words); });
      add_released_options(*command, row->words);
      if (row->words != "service agent") add_login_key(*command);
      guard_outputs(*command, row->words, session);
      if (!is_released) continue;
      const std::string footer = command->get_footer();
      command->footer(fmt::format("This is an earlier name of `daymark {}`.{}{}", row->words,
                                  footer.empty() ? "" : "\n", footer));
    }
  }

 private:
  struct Needed {
    CLI::App* command;
    const CommandRow* row;
    bool is_released;
  };

  /// Options may come between the words of a command, so only the first word has a fixed place.
  [[nodiscard]] bool is_typed(std::string_view words) const {
    for (; words.contains(' '); words = parent_words(words)) {
      if (std::ranges::find(typed_, last_word_of(words)) == typed_.end()) return false;
    }
    return words.empty() || (!typed_.empty() && typed_.front() == words);
  }

  /// An empty heading hides the command.
  CLI::App& add(std::string_view words, std::string_view summary, std::string_view heading) {
    CLI::App* const command =
        commands_.at(parent_words(words))
            ->add_subcommand(std::string(last_word_of(words)), std::string(summary));
    commands_[words] = command;
    return *command->group(std::string(heading));
  }

  Words typed_;
  std::map<std::string_view, CLI::App*> commands_;
  std::vector<Needed> needed_;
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

/// A name is a suggestion for `word` if their distance is less than this.
std::size_t distance_limit(const std::string& word) {
  return std::min<std::size_t>(2, word.size() / 2) + 1;
}

/// The present name of the command that `word` most likely means, where `parent` is the command
/// that was typed before it.
std::string closest_command(const CLI::App& parent, const std::string& word) {
  std::string out;
  std::size_t least = distance_limit(word);
  const auto consider = [&](std::string_view name, const std::string& command) {
    const std::size_t distance = edit_distance(word, std::string(name));
    if (distance >= least) return;
    least = distance;
    out = command;
  };
  for (const CLI::App* const command : commands_of(parent))
    consider(command->get_name(), full_name(*command));
  const std::string typed = full_name(parent) + " ";
  for (const CommandRow& row : command_rows) {
    const std::string present = fmt::format("daymark {}", row.words);
    const std::string released = fmt::format("daymark {}", row.released_words);
    if (released.starts_with(typed) && !released.substr(typed.size()).contains(' '))
      consider(last_word_of(released), present);
    if (present.starts_with(typed) && last_word_of(present) == word) consider(word, present);
  }
  return out;
}

}  // namespace

std::size_t command_index(const Words& words) {
  std::size_t at = 0;
  while (at < words.size() && words[at].starts_with('-'))
    at += words[at] == "--clock-file" || words[at] == "--lang" ? 2U : 1U;
  return std::min(at, words.size());
}

bool is_command(std::string_view words) {
  return !words.empty() && std::ranges::any_of(command_rows, [&](const CommandRow& row) {
    return row.words == words || row.released_words == words;
  });
}

void add_commands(CLI::App& app, Session& session, const Words& typed) {
  TreeBuilder builder(app, typed);
  builder.add_present_names();
  builder.add_released_names();
  builder.define(session);
}

std::vector<const CLI::App*> commands_of(const CLI::App& app) {
  return app.get_subcommands([&](const CLI::App* command) {
    return !command->get_group().empty() || app.get_parent() == nullptr;
  });
}

void each_command(const CLI::App& app,
                  const std::function<void(const CLI::App&, const std::string&)>& visit) {
  std::vector<std::pair<const CLI::App*, std::string>> left{{&app, ""}};
  while (!left.empty()) {
    const auto [parent, words] = left.back();
    left.pop_back();
    if (parent != &app) visit(*parent, words);
    const auto below = commands_of(*parent);
    for (auto next = below.rbegin(); next != below.rend(); ++next) {
      std::string name = words;
      if (!name.empty()) name += ' ';
      left.emplace_back(*next, name.append((*next)->get_name()));
    }
  }
}

std::string full_name(const CLI::App& command) {
  std::string out = command.get_name();
  for (const CLI::App* at = command.get_parent(); at != nullptr; at = at->get_parent())
    out.insert(0, at->get_name() + " ");
  return out;
}

std::string meant_command(const CLI::App& app, const Words& typed) {
  const CLI::App* at = &app;
  for (std::size_t i = command_index(typed); i < typed.size(); ++i) {
    const std::string& word = typed[i];
    if (word.starts_with('-')) break;
    const auto found =
        at->get_subcommands([&](const CLI::App* command) { return command->get_name() == word; });
    const bool is_file = at->get_name() == "verify" && path_exists(word);
    if (found.empty()) return is_file ? std::string() : closest_command(*at, word);
    at = found.front();
  }
  return {};
}

std::string meant_option(const CLI::App& command, const Words& unexpected) {
  const auto typed =
      std::ranges::find_if(unexpected, [](const auto& word) { return word.starts_with("--"); });
  if (typed == unexpected.end()) return {};
  const std::string word = typed->substr(0, typed->find('=')).substr(2);
  std::string out;
  std::size_t least = distance_limit(word);
  for (const CLI::App* at = &command; at != nullptr; at = at->get_parent()) {
    for (const CLI::Option* const option : at->get_options()) {
      const std::size_t distance = edit_distance(word, option->get_single_name());
      if (option->get_lnames().empty() || option->get_group().empty() || distance >= least)
        continue;
      least = distance;
      out = "--" + option->get_single_name();
    }
  }
  return out;
}

}  // namespace daymark::cli
