// daymark: one program, one subcommand per job. This file only joins the commands together.
#include <algorithm>
#include <array>
#include <exception>
#include <string>
#include <string_view>
#include <vector>

#include "common/authority_access.h"
#include "common/command_tree.h"
#include "common/commands.h"
#include "common/output_guard.h"
#include "common/usage_error.h"
#include "verify/file_kind.h"
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/device/isolation/driver_process.h"

namespace {

using daymark::cli::Exit;
using daymark::cli::Registrar;
using daymark::cli::Session;

struct Family {
  /// The command that `add` adds, if it can be set up without the others; otherwise empty.
  std::string_view name;
  Registrar add;
};

constexpr auto families = std::to_array<Family>({
    {"keygen", daymark::cli::add_keygen},
    {"charter", daymark::cli::add_charter},
    {"order", daymark::cli::add_order},
    {"chip", daymark::cli::add_chip},
    {"authority", daymark::cli::add_authority},
    {"witness", daymark::cli::add_witness},
    {"beacon", daymark::cli::add_beacon},
    {"host", daymark::cli::add_host},
    {"governor", daymark::cli::add_governor},
    {"agent", daymark::cli::add_agent},
    {"admit", daymark::cli::add_admit},
    {"uninstall", daymark::cli::add_uninstall},
    {"doctor", daymark::cli::add_doctor},
    {"inbox", daymark::cli::add_inbox},
    {"login", daymark::cli::add_login},
    {"watch", daymark::cli::add_watch},
    {"firmware", daymark::cli::add_firmware},
    {"gate", daymark::cli::add_gate},
    {"status", daymark::cli::add_status},
    {"evidence", daymark::cli::add_evidence},
    {"model", daymark::cli::add_model},
    {"locate", daymark::cli::add_locate},
    {"usage", daymark::cli::add_usage},
    {"fleet", daymark::cli::add_fleet},
    {"log", daymark::cli::add_log},
    {"bundle", daymark::cli::add_bundle},
    {"catalog", daymark::cli::add_catalog},
    {"report", daymark::cli::add_report},
    {"redteam", daymark::cli::add_redteam},
    {"conformance", daymark::cli::add_conformance},
    {"finding", daymark::cli::add_finding},
    {"maker", daymark::cli::add_maker},
    {"audit", daymark::cli::add_audit},
    {"fence", daymark::cli::add_fence},
    {"up", daymark::cli::add_up},
    {"signer", daymark::cli::add_signer},
    {"stocktake", daymark::cli::add_stocktake},
    {"dossier", daymark::cli::add_dossier},
    {"pod", daymark::cli::add_pod},
    {"seal", daymark::cli::add_seal},
    {"unseal", daymark::cli::add_unseal},
    {"clock", daymark::cli::add_clock},
    {"twin", daymark::cli::add_twin},
    {"", daymark::cli::add_demo},
    {"console", daymark::cli::add_console},
    {"", daymark::cli::add_documentation},
});

using Words = std::vector<std::string>;

/// The index of the first argument after the global options.
std::size_t command_index(const Words& words) {
  std::size_t at = 0;
  while (at < words.size() && words[at].starts_with('-'))
    at += words[at] == "--clock-file" || words[at] == "--lang" ? 2U : 1U;
  return std::min(at, words.size());
}

/// CLI11 has exit statuses 104 to 109 for usage errors. All of them become 2.
Exit explain(const CLI::App& app, const CLI::ParseError& error, const Words& words,
             const Session& session) {
  if (error.get_exit_code() == 0) {
    app.exit(error);
    return Exit::success;
  }
  const std::string meant = daymark::cli::meant_command(
      app, {words.begin() + static_cast<std::ptrdiff_t>(command_index(words)), words.end()});
  const std::string text = daymark::cli::usage_error_text(app, error, meant, session.language());
  return session.report(daymark::Failure(daymark::errc::usage_wrong, "", text));
}

/// Rewrites `verify FILE` to the command that verifies that kind of file.
Words resolve_verify(const CLI::App& app, Words words) {
  const std::size_t at = command_index(words);
  if (at + 1 >= words.size() || words[at] != "verify") return words;
  const std::string& file = words[at + 1];
  const auto named = daymark::cli::commands_of(*app.get_subcommand("verify"));
  const auto is_named = [&](const CLI::App* command) { return command->get_name() == file; };
  if (file.starts_with('-') || std::ranges::any_of(named, is_named)) return words;
  const daymark::cli::FileKind* const kind = daymark::cli::kind_of_file(file);
  if (kind == nullptr || kind->verify_command.empty()) return words;
  const auto verify = words.begin() + static_cast<std::ptrdiff_t>(at);
  words.insert(words.erase(verify), kind->verify_command.begin(), kind->verify_command.end());
  return words;
}

/// Setting up all commands takes longer than most of them run, and schedulers wait for the gate's
/// answer. So only the named command is set up, if there is one.
void add_commands(CLI::App& app, Session& session, const Words& words) {
  const std::size_t at = command_index(words);
  const std::string_view named = at < words.size() ? std::string_view(words[at]) : "";
  const auto* const found = std::ranges::find(families, named, &Family::name);
  if (!named.empty() && found != families.end()) {
    found->add(app, session);
    return;
  }
  for (const Family& family : families)
    family.add(app, session);
  daymark::cli::group_commands(app);
  app.footer(
      "Run `daymark COMMAND --help` for a command's options and an example.\n"
      "Exit status: 0 success, 1 negative or undecided result, 2 usage error, 3 failure.");
}

/// The reader of a pipe may stop when it has seen enough.
bool is_output_lost() {
  struct stat output{};
  if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return false;
  return ::fstat(STDOUT_FILENO, &output) == 0 && !S_ISFIFO(output.st_mode) &&
         !S_ISSOCK(output.st_mode);
}

int run(const Words& typed) {
  CLI::App app("Daymark tracks and limits the use of GPUs and other AI accelerators.", "daymark");
  app.set_version_flag("--version", DAYMARK_VERSION);
  daymark::cli::set_help_format(app);
  app.require_subcommand(1);
  app.fallthrough();
  Session session;
  session.add_options(app);
  add_commands(app, session, typed);
  daymark::cli::add_login_keys(app);
  daymark::cli::guard_outputs(app, session);
  const Words words = resolve_verify(app, typed);
  try {
    app.parse(Words(words.rbegin(), words.rend()));
  } catch (const CLI::ParseError& error) {
    return static_cast<int>(explain(app, error, words, session));
  } catch (const daymark::cli::RefusedOutput& refused) {
    return static_cast<int>(session.report(refused.failure));
  }
  if (!is_output_lost()) return static_cast<int>(session.exit());
  session.log("The output could not be written completely. Check whether the disk is full.");
  return static_cast<int>(Exit::not_done);
}

}  // namespace

int main(int argc, char** argv) {
  try {
    if (argc > 1 && argv[1] == daymark::device::driver_process_command)
      return daymark::device::run_driver_process(Words(argv + 2, argv + argc));
    return run(Words(argv + 1, argv + argc));
  } catch (const std::exception& unexpected) {
    fmt::print(stderr, "daymark: internal error: {}\n", unexpected.what());
    return static_cast<int>(Exit::not_done);
  }
}
