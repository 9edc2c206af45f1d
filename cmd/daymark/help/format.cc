#include "help/format.h"

#include <array>
#include <sstream>

#include "daymark/base/phrase.h"

namespace daymark::cli {

namespace {

constexpr const char* top_help_footer =
    "`daymark help COMMAND` shows a command's options and an example.\n"
    "`daymark completion` and `daymark man` write the shell completion and the man pages.\n"
    "Exit status: 0 success, 1 negative or undecided result, 2 usage error, 3 failure.";

constexpr auto help_phrases = std::to_array<Phrase>({
#define DAYMARK_HELP(english, simplified, traditional) {english, simplified, traditional},
#include "help/phrases.def"
#undef DAYMARK_HELP
});

/// A line ends with a description, which follows two spaces unless it is the whole line, or begins
/// with a label such as "Usage:". What has no translation stays in English.
std::string translated_help(const std::string& help, Language language) {
  std::string out;
  std::istringstream lines(help);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t gap = line.rfind("  ");
    const std::size_t start = gap == std::string::npos ? 0 : gap + 2;
    line.replace(start, line.size(), translation_of(line.substr(start), help_phrases, language));
    const std::string label = line.substr(0, line.find(' '));
    if (label.ends_with(':'))
      line.replace(0, label.size(), translation_of(label, help_phrases, language));
    out.append(line).append("\n");
  }
  return out;
}

class HelpFormatter : public CLI::Formatter {
 public:
  explicit HelpFormatter(const Session& session) : session_(&session) {}

  /// The top-level help lists the commands before the options.
  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    if (app->get_parent() != nullptr)
      return translated_help(Formatter::make_help(app, name, mode), session_->language());
    HelpFormatter narrow = *this;
    narrow.column_width(14);
    const std::string commands = narrow.make_subcommands(app, mode);
    narrow.column_width(22);
    return translated_help(make_description(app) + make_usage(app, name) + commands +
                               narrow.make_groups(app, mode) + "\n" + top_help_footer,
                           session_->language());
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

  /// A description may follow the option after a single space, where translated_help() misses it.
  std::string make_option_desc(const CLI::Option* option) const override {
    return std::string(
        translation_of(option->get_description(), help_phrases, session_->language()));
  }

  std::string make_option_name(const CLI::Option* option, bool is_positional) const override {
    return is_positional ? Formatter::make_option_name(option, true) : shown_names(*option);
  }

 private:
  const Session* session_;
};

}  // namespace

void set_help_format(CLI::App& app, const Session& session) {
  app.formatter(std::make_shared<HelpFormatter>(session));
}

std::string shown_names(const CLI::Option& option) {
  const std::vector<std::string>& letters = option.get_snames();
  return (letters.empty() ? "" : "-" + letters.front() + ",") + option.get_name();
}

}  // namespace daymark::cli
