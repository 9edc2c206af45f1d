// Parses the command line, runs the command and explains usage errors.
#include <algorithm>
#include <array>
#include <exception>
#include <regex>

#include "common/command_tree.h"
#include "common/output_guard.h"
#include "common/phrases.h"
#include "help/format.h"
#include "verify/file_kind.h"
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/device/isolation/driver_process.h"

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

const CLI::App& reached_command(const CLI::App& app) {
  const CLI::App* reached = &app;
  while (!reached->get_subcommands().empty())
    reached = reached->get_subcommands().front();
  return *reached;
}

/// CLI11 lists unexpected arguments backwards, and complains first about a required option that is
/// missing only because it was mistyped.
std::string problem_of(const CLI::App& app, const CLI::ParseError& error, const Words& words,
                       Language language) {
  Words unexpected = app.remaining(true);
  std::ranges::stable_sort(unexpected, {},
                           [&](const auto& word) { return std::ranges::find(words, word); });
  const bool is_mistyped = !meant_option(reached_command(app), unexpected).empty();
  if (!is_mistyped && dynamic_cast<const CLI::ExtrasError*>(&error) == nullptr)
    return parser_sentence(error.what(), language);
  return common_phrase::unexpected_arguments.format(language, CLI::detail::join(unexpected, " "));
}

Failure usage_error(const CLI::App& app, const std::string& problem, const Words& words,
                    Language language) {
  const CLI::App& reached = reached_command(app);
  std::string meant = meant_command(app, words);
  if (meant.empty()) meant = meant_option(reached, app.remaining(true));
  const std::string advice = meant.empty()
                                 ? common_phrase::see_help.format(language, full_name(reached))
                                 : common_phrase::did_you_mean.format(language, meant);
  return {errc::usage_wrong, "", problem + advice};
}

/// Rewrites `help COMMAND` to `COMMAND --help`. Returns false for any other command.
bool take_help_command(Words& words) {
  const auto command = words.begin() + static_cast<std::ptrdiff_t>(command_index(words));
  if (command == words.end() || *command != "help") return false;
  words.erase(command);
  words.emplace_back("--help");
  return true;
}

/// The reader of a pipe may stop when it has seen enough.
bool is_output_lost() {
  struct stat output{};
  if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return false;
  return ::fstat(STDOUT_FILENO, &output) == 0 && !S_ISFIFO(output.st_mode) &&
         !S_ISSOCK(output.st_mode);
}

int run_command_line(Words words) {
  CLI::App app("Daymark tracks and limits the use of GPUs and other AI accelerators.", "daymark");
  app.set_version_flag("--version", DAYMARK_VERSION, "Print the version");
  app.require_subcommand(1);
  app.fallthrough();
  Session session;
  session.add_options(app);
  const bool is_help_command = take_help_command(words);
  const VerifyCommand verify = resolve_verify(std::move(words));
  words = verify.words;
  set_help_format(app, session);
  add_commands(app, session, words);
  try {
    app.parse(Words(words.rbegin(), words.rend()));
  } catch (const CLI::ParseError& error) {
    // CLI11 reports --help and --version as errors with the status 0.
    const bool is_unknown_topic = is_help_command && !app.remaining(true).empty();
    if (error.get_exit_code() == 0 && !is_unknown_topic) return app.exit(error);
    const Language language = session.language();
    std::string problem = in_language(verify.problem, language);
    if (problem.empty()) {
      problem = is_unknown_topic ? common_phrase::command_missing_or_unknown.format(language)
                                 : problem_of(app, error, words, language);
    }
    return static_cast<int>(session.report(usage_error(app, problem, words, language)));
  } catch (const RefusedOutput& refused) {
    return static_cast<int>(session.report(refused.failure));
  }
  if (!is_output_lost()) return static_cast<int>(session.exit());
  session.log("The output could not be written completely. Check whether the disk is full.");
  return static_cast<int>(Exit::not_done);
}

}  // namespace

}  // namespace daymark::cli

int main(int argc, char** argv) {
  try {
    if (argc > 1 && argv[1] == daymark::device::driver_process_command)
      return daymark::device::run_driver_process(daymark::cli::Words(argv + 2, argv + argc));
    return daymark::cli::run_command_line(daymark::cli::Words(argv + 1, argv + argc));
  } catch (const std::exception& unexpected) {
    fmt::print(stderr, "daymark: internal error: {}\n", unexpected.what());
    return static_cast<int>(daymark::cli::Exit::not_done);
  }
}
