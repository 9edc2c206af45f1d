#include "help/format.h"

namespace daymark::cli {

namespace {

constexpr const char* top_help_footer =
    "`daymark help COMMAND` shows a command's options and an example.\n"
    "`daymark completion` and `daymark man` write the shell completion and the man pages.\n"
    "Exit status: 0 success, 1 negative or undecided result, 2 usage error, 3 failure.";

class HelpFormatter : public CLI::Formatter {
 public:
  explicit HelpFormatter(const Session& /*session*/) {}

  /// The top-level help lists the commands before the options.
  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    if (app->get_parent() != nullptr) return Formatter::make_help(app, name, mode);
    HelpFormatter narrow = *this;
    narrow.column_width(14);
    const std::string commands = narrow.make_subcommands(app, mode);
    narrow.column_width(22);
    return make_description(app) + make_usage(app, name) + commands +
           narrow.make_groups(app, mode) + "\n" + top_help_footer + "\n";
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
    return is_positional ? Formatter::make_option_name(option, true) : shown_names(*option);
  }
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
