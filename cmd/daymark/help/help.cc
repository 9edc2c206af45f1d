// daymark help, version, completion and man.
#include <algorithm>

#include "common/command_tree.h"
#include "common/commands.h"
#include "help/format.h"
#include <fmt/format.h>

#include "daymark/base/file.h"

namespace daymark::cli {

namespace {

/// Escapes text for roff.
std::string roff_text(const std::string& text) {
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
  const std::string value = option.get_items_expected_max() > 0 && !option.get_positional()
                                ? " " + option.get_type_name()
                                : "";
  const std::string otherwise =
      option.get_default_str().empty() ? "" : " (" + option.get_default_str() + ")";
  return fmt::format(".TP\n.B {}{}\n{}{}\n", roff_text(shown_names(option)), roff_text(value),
                     roff_text(option.get_description()), roff_text(otherwise));
}

std::string options_section(const CLI::App& command) {
  std::string out;
  for (const CLI::Option* const option : command.get_options())
    out += option->get_group().empty() ? "" : option_entry(*option);
  return out.empty() ? out : ".SH OPTIONS\n" + out;
}

std::string commands_section(const CLI::App& command, const std::string& words) {
  std::string out;
  for (const CLI::App* const below : commands_of(command)) {
    out += fmt::format(".TP\n.B daymark {}{}{}\n{}\n", words, words.empty() ? "" : " ",
                       roff_text(below->get_name()), roff_text(below->get_description()));
  }
  return out.empty() ? out : ".SH COMMANDS\n" + out;
}

std::string dashed(std::string words) {
  std::ranges::replace(words, ' ', '-');
  return words.empty() ? "daymark" : "daymark-" + words;
}

std::string man_page(const CLI::App& command, const std::string& words) {
  std::string out =
      fmt::format(".TH {} 1 \"\" \"daymark {}\"\n.SH NAME\n{} \\- {}\n", dashed(words),
                  DAYMARK_VERSION, roff_text(dashed(words)), roff_text(command.get_description()));
  out += fmt::format(".SH SYNOPSIS\n.B daymark{}{}\n[options]\n", words.empty() ? "" : " ", words);
  out += commands_section(command, words) + options_section(command);
  if (!command.get_footer().empty())
    out += ".SH EXAMPLE\n" + roff_text(command.get_footer()) + "\n";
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
      if (option->nonpositional() && !option->get_group().empty())
        offered += option->get_name() + " ";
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

/// One page for the program and one for each command.
Outcome<Exit> write_pages(const CLI::App& app, const std::string& directory,
                          const Session& session) {
  DAYMARK_CHECK(make_folder(directory));
  DAYMARK_CHECK(write_text(directory + "/daymark.1", man_page(app, "")));
  std::size_t count = 1;
  Outcome<void> written;
  each_command(app, [&](const CLI::App& command, const std::string& words) {
    if (!written) return;
    written = write_text(directory + "/" + dashed(words) + ".1", man_page(command, words));
    ++count;
  });
  DAYMARK_CHECK(written);
  session.print({{"folder", directory}, {"pages", count}},
                fmt::format("{}: {} pages", directory, count));
  return Exit::success;
}

}  // namespace

/// main.cc rewrites this command to --help before the command line is parsed.
void define_help(CLI::App& command, Session& /*session*/) {
  command.footer("Example: daymark help gpu suspend");
}

void define_version(CLI::App& command, Session& session) {
  session.on_run(command, [&session]() -> Outcome<Exit> {
    session.print({{"version", DAYMARK_VERSION}}, DAYMARK_VERSION);
    return Exit::success;
  });
}

void define_completion(CLI::App& command, Session& session) {
  command.footer("Example: source <(daymark completion)");
  session.on_run(command, [&command, &session]() -> Outcome<Exit> {
    const std::string script = bash_completion(*command.get_parent());
    session.print({{"script", script}}, script);
    return Exit::success;
  });
}

void define_man(CLI::App& command, Session& session) {
  auto directory = std::make_shared<std::string>();
  command.add_option("--out", *directory, "Directory to write the pages to")->required();
  command.footer("Example: daymark man --out man1");
  session.on_run(command, [&command, directory, &session] {
    return write_pages(*command.get_parent(), *directory, session);
  });
}

}  // namespace daymark::cli
