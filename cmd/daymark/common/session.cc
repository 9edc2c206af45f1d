#include "common/session.h"

#include <cstdlib>
#include <iostream>

#include "common/localised.h"
#include "common/phrases.h"
#include "verify/file_kind.h"
#include <unistd.h>

#include "daymark/base/clock_offset.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"

namespace daymark::cli {

namespace {

/// Explains why the clock file has no effect, or returns an empty text if it is valid.
Translated doubt_about_clock(const std::string& path) {
  if (!path_exists(path)) {
    return common_phrase::clock_file_missing;
  }
  if (parse_clock_offset(read_text(path, clock_file_bytes_max).value_or(""))) return {};
  return common_phrase::clock_file_invalid;
}

}  // namespace

void Session::add_options(CLI::App& app) {
  app.add_flag("--json", json_, "Print one JSON document on stdout, even for an error");
  app.add_option("--lang", language_,
                 "Language of messages and reports: en, zh-Hans or zh-Hant (default: from LANG)")
      ->trigger_on_parse();  // A later usage error needs it.
  app.add_option("--clock-file", clock_file_,
                 "For simulations: move the clock by the milliseconds in this file");
}

Language Session::language() const {
  if (!language_.empty()) return language_of(language_);
  const char* locale =
      std::getenv("LANG");  // NOLINT(concurrency-mt-unsafe): read before any thread starts
  return language_of(locale == nullptr ? "" : locale);
}

bool Session::at_terminal() const {
  return !json_ && ::isatty(STDOUT_FILENO) == 1;
}

std::unique_ptr<Clock> Session::clock() const {
  if (clock_file_.empty()) return std::make_unique<SystemClock>();
  log(common_phrase::simulated_clock.format(language(), clock_file_,
                                            doubt_about_clock(clock_file_)));
  return std::make_unique<ControlledClock>(clock_file_);
}

void Session::print(const nlohmann::ordered_json& document, const std::string& text) const {
  using nlohmann::json;
  print_text(print_json(document, 2), text);
}

void Session::print_text(const std::string& json_text, const std::string& text) const {
  const std::string& shown = json_ ? json_text : text;
  // main() reports a failed write.
  (void)std::fwrite(shown.data(), 1, shown.size(), stdout);
  if (!shown.ends_with('\n')) (void)std::fputc('\n', stdout);
  std::fflush(stdout);
}

void Session::show(const std::string& text) const {
  if (json_) return;
  (void)std::fwrite(text.data(), 1, text.size(), stdout);
  // A reader such as `grep -q` may close a pipe after the first write.
  if (at_terminal()) std::fflush(stdout);
}

Outcome<void> Session::confirm(const std::string& question) const {
  if (is_confirmed_ || !at_terminal() || ::isatty(STDIN_FILENO) != 1) return {};
  show(question + " [y/N] ");
  std::string answer;
  std::getline(std::cin, answer);
  answer = ascii_lower(answer);
  if (answer == "y" || answer == "yes") return {};
  return refuse(errc::usage_wrong, {}, common_phrase::not_confirmed.format(language()));
}

void Session::add_yes_option(CLI::App& command) {
  command.add_flag("--yes", is_confirmed_, "Do not ask for confirmation at a terminal");
}

void Session::log(const std::string& line) const {
  // Unlike fmt::print, this does not throw if the disk is full.
  const std::string text = "daymark: " + line + "\n";
  (void)std::fwrite(text.data(), 1, text.size(), stderr);
}

namespace {

/// True if the error could mean that the file is of another type. A JSON file with a wrong field
/// may well be of the right type.
bool may_be_another(Errc code, const FileKind& kind) {
  const std::string_view name = entry_of(code).name;
  if (code == errc::secret_exposed) return kind.name == "a public key";
  return name.starts_with("cbor_") || name == "key_invalid" || name.ends_with("_form") ||
         (name.ends_with("_malformed") && !kind.is_json);
}

/// The message for a failure. If the user gave a file of the wrong type, it says what the file is.
std::string words_of(const Failure& failure, std::string_view command, Language language) {
  const FileKind* const kind = failure.subject.empty() ? nullptr : kind_of_file(failure.subject);
  const bool is_misread = kind == nullptr ? entry_of(failure.error.code).name.starts_with("cbor_")
                                          : may_be_another(failure.error.code, *kind);
  if (!is_misread || !path_exists(failure.subject)) return describe(failure, language);
  // Some kinds are recognised by their first bytes, so a damaged file can be of the right kind.
  if (kind == nullptr || (kind->command == command && kind->needs.empty()))
    return describe(failure, language) + common_phrase::damaged_or_other_kind.format(language);
  std::string what = "this is " + std::string(kind->name);
  if (!kind->advice.empty()) what += "; " + std::string(kind->advice);
  return describe(localised_failure(language, Failure(errc::file_kind, failure.subject, what)),
                  language);
}

}  // namespace

Exit Session::report(const Failure& failure) const {
  const Exit status = failure.error.code == errc::usage_wrong ? Exit::wrong_use : Exit::not_done;
  if (!json_) {
    log(words_of(failure, command_, language()));
    return status;
  }
  nlohmann::ordered_json error = error_json(failure.error.code, language());
  error["text"] = words_of(failure, command_, language());
  print({{"error", error}}, {});
  return status;
}

void Session::on_run(CLI::App& command, std::function<Outcome<Exit>()> work) {
  command.callback([this, work = std::move(work)] { run(work); });
}

void Session::run(const std::function<Outcome<Exit>()>& work) {
  const Outcome<Exit> done = work();
  exit_ = done ? *done : report(done.error());
}

}  // namespace daymark::cli
