#include "help/manual.h"

#include <algorithm>

#include "common/command_tree.h"
#include <fmt/format.h>

namespace daymark::cli {

namespace {

/// Escapes text for roff.
std::string plain(const std::string& text) {
  std::string out;
  bool line_begins = true;
  for (const char c : text) {
    if (line_begins && (c == '.' || c == '\'')) out += "\\&";
    line_begins = c == '\n';
    if (c == '\\' || c == '-') out += '\\';
    out += c == '\\' ? 'e' : c;
  }
  return out;
}

std::string option_entry(const CLI::Option& option) {
  std::string names;
  for (const std::string& name : option.get_snames())
    names += (names.empty() ? "-" : ", -") + name;
  for (const std::string& name : current_long_names(option))
    names += (names.empty() ? "--" : ", --") + name;
  if (names.empty()) names = option.get_name();
  const std::string value = option.get_items_expected_max() > 0 && !option.get_positional()
                                ? " " + option.get_type_name()
                                : "";
  const std::string otherwise =
      option.get_default_str().empty() ? "" : " (" + option.get_default_str() + ")";
  return fmt::format(".TP\n.B {}{}\n{}{}\n", plain(names), plain(value),
                     plain(option.get_description()), plain(otherwise));
}

std::string options_section(const CLI::App& command) {
  std::string out;
  for (const CLI::Option* const option : command.get_options())
    out += option_entry(*option);
  return out.empty() ? out : ".SH OPTIONS\n" + out;
}

std::string commands_section(const CLI::App& command, const std::string& words) {
  std::string out;
  for (const CLI::App* const below : commands_of(command)) {
    out += fmt::format(".TP\n.B daymark {}{}{}\n{}\n", words, words.empty() ? "" : " ",
                       plain(below->get_name()), plain(below->get_description()));
  }
  return out.empty() ? out : ".SH COMMANDS\n" + out;
}

std::string dashed(std::string words) {
  std::ranges::replace(words, ' ', '-');
  return words.empty() ? "daymark" : "daymark-" + words;
}

}  // namespace

std::string man_page(const CLI::App& command, const std::string& words) {
  std::string out =
      fmt::format(".TH {} 1 \"\" \"daymark {}\"\n.SH NAME\n{} \\- {}\n", dashed(words),
                  DAYMARK_VERSION, plain(dashed(words)), plain(command.get_description()));
  out += fmt::format(".SH SYNOPSIS\n.B daymark{}{}\n[options]\n", words.empty() ? "" : " ", words);
  out += commands_section(command, words) + options_section(command);
  if (!command.get_footer().empty()) out += ".SH EXAMPLE\n" + plain(command.get_footer()) + "\n";
  return out +
         ".SH EXIT STATUS\n0 success; 1 negative or undecided result; 2 usage error; 3 failure.\n";
}

std::string bash_completion(const CLI::App& app) {
  std::string cases;
  const auto add = [&](const CLI::App& command, const std::string& words) {
    std::string offered;
    for (const CLI::App* const below : commands_of(command))
      offered += below->get_name() + " ";
    for (const CLI::Option* const option : command.get_options()) {
      for (const std::string& name : current_long_names(*option))
        offered += "--" + name + " ";
    }
    cases += fmt::format("    '{}') offered='{}' ;;\n", words, offered);
  };
  add(app, "");
  each_command(app, add);
  return "# Completion of daymark for bash; for zsh: autoload bashcompinit && bashcompinit first.\n"
         "_daymark() {\n"
         "  local word words= offered=\n"
         "  for word in \"${COMP_WORDS[@]:1:COMP_CWORD-1}\"; do\n"
         "    [[ $word == -* ]] && break\n"
         "    words=\"${words:+$words }$word\"\n"
         "  done\n"
         "  case $words in\n" +
         cases +
         "  esac\n"
         "  mapfile -t COMPREPLY < <(compgen -W \"$offered\" -- \"${COMP_WORDS[COMP_CWORD]}\")\n"
         "  [ ${#COMPREPLY[@]} -gt 0 ] || mapfile -t COMPREPLY < <(compgen -f -- "
         "\"${COMP_WORDS[COMP_CWORD]}\")\n"
         "}\n"
         "complete -o filenames -F _daymark daymark\n";
}

}  // namespace daymark::cli
