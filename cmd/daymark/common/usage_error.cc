#include "common/usage_error.h"

#include <array>
#include <regex>

#include "common/phrases.h"

namespace daymark::cli {

namespace {

/// CLI11 has its messages only as English text, so they are recognised by their form.
struct ParserMessage {
  const char* pattern;
  Phrase text;  ///< $1, $2 and so on are the pattern's groups.
};

constexpr auto parser_messages = std::to_array<ParserMessage>({
    {"A subcommand is required", common_phrase::command_missing_or_unknown},
    {"(.*) is required", common_phrase::option_required},
    {"The following arguments? (?:was|were) not expected: (.*)",
     common_phrase::unexpected_arguments},
    {"(.*): [0-9]+ required .* missing", common_phrase::needs_value},
    {"(.*): At least ([0-9]+) required but received ([0-9]+)", common_phrase::too_few_values},
    {"Could not convert: (.*) = (.*)", common_phrase::invalid_value},
    {"(.*) excludes (.*)", common_phrase::options_conflict},
    {"(.*) requires (.*)", common_phrase::requires_option},
    {"(.*) not in \\{(.*)\\}", common_phrase::not_a_choice},
    {"(.*): Value (.*) not in range (.*) to (.*)", common_phrase::out_of_range},
});

std::string parser_sentence(const std::string& message, Language language) {
  constexpr std::size_t longest = 1000;  // std::regex recurses once for each character.
  for (const ParserMessage& known : parser_messages) {
    std::smatch found;
    if (message.size() <= longest && std::regex_match(message, found, std::regex(known.pattern)))
      return found.format(std::string(known.text.in(language)));
  }
  return message + ".";
}

/// The command that the parser had reached, such as "daymark order draft".
std::string reached_command(const CLI::App& app) {
  std::string out = app.get_name();
  for (auto below = app.get_subcommands(); !below.empty(); below = below.front()->get_subcommands())
    out += " " + below.front()->get_name();
  return out;
}

}  // namespace

std::string usage_error_text(const CLI::App& app, const CLI::ParseError& error,
                             const std::string& meant, Language language) {
  const std::string problem = parser_sentence(error.what(), language);
  if (!meant.empty()) {
    return problem + common_phrase::did_you_mean.format(language, meant);
  }
  return problem + common_phrase::see_help.format(language, reached_command(app));
}

}  // namespace daymark::cli
