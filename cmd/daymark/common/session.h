// The state that all commands share: output format, language and clock.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"

namespace daymark::cli {

/// The exit statuses of all commands.
enum class Exit : int { success = 0, negative = 1, wrong_use = 2, not_done = 3 };

/// One run of the program. Results go to stdout, everything else to stderr; with --json stdout is
/// exactly one JSON document.
class Session {
 public:
  /// Adds the options that all commands accept.
  void add_options(CLI::App& app);

  [[nodiscard]] bool json() const { return json_; }

  /// True if stdout is a terminal and --json is not given.
  [[nodiscard]] bool at_terminal() const;

  [[nodiscard]] Language language() const;

  /// The system clock or, with --clock-file, a simulated clock, which is announced on stderr.
  [[nodiscard]] std::unique_ptr<Clock> clock() const;

  /// The --clock-file to pass to child programs. It is empty for the system clock.
  [[nodiscard]] const std::string& clock_file() const { return clock_file_; }

  /// Prints `document` if --json is given, and otherwise `text`.
  void print(const nlohmann::ordered_json& document, const std::string& text) const;
  /// Like print(), for a document that is already serialised.
  void print_text(const std::string& json_text, const std::string& text) const;
  /// Prints text that the user must see before the command acts. With --json it prints nothing, so
  /// the final document must have the same facts.
  void show(const std::string& text) const;
  /// Asks whether to continue if a person is at a terminal and has not given --yes. Errors:
  /// errc::usage_wrong unless the answer is yes.
  [[nodiscard]] Outcome<void> confirm(const std::string& question) const;
  /// Adds --yes to a command that calls confirm().
  void add_yes_option(CLI::App& command);
  /// Prints one line to stderr.
  void log(const std::string& line) const;
  /// Prints the error, as JSON if --json is given, and returns its exit status.
  [[nodiscard]] Exit report(const Failure& failure) const;

  /// Names the running command by its present words, which must outlive the session.
  void set_command(std::string_view words) { command_ = words; }

  /// Makes `work` the action of `command`: its result becomes the exit status of the program.
  void on_run(CLI::App& command, std::function<Outcome<Exit>()> work);

  /// Runs `work` now; its result becomes the exit status of the program.
  void run(const std::function<Outcome<Exit>()>& work);

  [[nodiscard]] Exit exit() const { return exit_; }

 private:
  bool json_ = false;
  bool is_confirmed_ = false;
  std::string_view command_;
  std::string language_;
  std::string clock_file_;
  Exit exit_ = Exit::success;
};

/// The exit status for a verdict: 0 if it is positive, otherwise 1.
[[nodiscard]] constexpr Exit exit_of(bool positive) {
  return positive ? Exit::success : Exit::negative;
}

}  // namespace daymark::cli
