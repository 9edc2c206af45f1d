// daymark console: opens the installation's web console in a browser, or saves it as one file.
#include "console/console.h"

#include <cstdlib>

#include "common/commands.h"
#include "common/data_files.h"
#include "common/home.h"
#include "common/localised.h"
#include <fmt/format.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/phrase.h"
#include "daymark/crypto/ports.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/invitations.h"
#include "daymark/os/process.h"

namespace daymark::cli {

namespace console_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "console/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace console_phrase

namespace {

struct ConsoleOptions {
  std::string save;
  bool link = false;
};

std::string environment_text(const char* name) {
  const char* const value = ::secure_getenv(name);
  return value == nullptr ? "" : value;
}

Outcome<std::string> new_console_link(const installation::Directory& directory,
                                      const installation::Context& context, UnixMillis now) {
  crypto::SystemRandom random;
  return installation::console_link(directory, context, now, random);
}

/// The browser gets its own session, so that it survives a Ctrl-C in this terminal.
Outcome<void> start_browser(const std::string& file, Language language) {
  std::string browser = environment_text("BROWSER");
  if (browser.empty()) browser = "xdg-open";
  const char* const script =
      R"(exec </dev/null >/dev/null 2>&1; command -v "$0" && { "$0" "$1" & })";
  const os::ProcessOptions options{.arguments = {"/bin/sh", "-c", script, browser, file},
                                   .group = os::ProcessGroup::own_session};
  Outcome<os::Process> shell = os::Process::start(options, errc::file_not_opened);
  if (shell && shell->wait() == 0) return {};
  return refuse(errc::file_not_opened, browser, console_phrase::use_link.format(language));
}

Outcome<Exit> save_console(const std::string& file, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> page, read_file(console_file(), 16UL << 20));
  DAYMARK_CHECK(write_file(file, page));
  const std::string digest = to_hex(crypto::sha256(page));
  session.print({{"file", file}, {"sha256", digest}}, fmt::format("{}  {}", digest, file));
  return Exit::success;
}

Outcome<Exit> run_console(const ConsoleOptions& options, const Session& session) {
  const Language language = session.language();
  if (!has_console()) {
    return refuse(errc::file_not_opened, "console.html",
                  console_phrase::not_built.format(language));
  }
  if (!options.save.empty()) return save_console(options.save, session);
  const installation::Directory directory(home_folder());
  DAYMARK_TRY(const auto context, home_context());
  if (!context) {
    return refuse(errc::installation_none, directory.root(),
                  console_phrase::no_installation.format(language));
  }
  const UnixMillis now = session.clock()->now();
  if (options.link) {
    DAYMARK_TRY(const std::string link, new_console_link(directory, *context, now));
    session.print({{"link", link}}, link);
    return Exit::success;
  }
  if (!has_browser()) {
    return refuse(errc::usage_wrong, {}, console_phrase::no_desktop.format(language));
  }
  DAYMARK_CHECK(open_console(directory, *context, now, language));
  session.print({{"console", context->authority + "/"}},
                console_phrase::opened.format(language, context->authority));
  return Exit::success;
}

}  // namespace

std::string console_file() {
  std::string installed = data_path("console.html");
  if (path_exists(installed)) return installed;
  return data_path("../build/console/console.html");
}

bool has_console() {
  return path_exists(console_file());
}

bool has_browser() {
  const std::string desktop = environment_text("DISPLAY") + environment_text("WAYLAND_DISPLAY");
  return !environment_text("BROWSER").empty() || !desktop.empty();
}

/// The link is passed in a private file, because every user can read a program's arguments.
Outcome<void> open_console(const installation::Directory& directory,
                           const installation::Context& context, UnixMillis now,
                           Language language) {
  DAYMARK_TRY(const std::string link, new_console_link(directory, context, now));
  const std::string file = directory.client() + "/open-console.html";
  const std::string page = fmt::format(R"(<meta http-equiv="refresh" content="0;url={}">)", link);
  DAYMARK_CHECK(write_text(file, page, FileMode::secret));
  return start_browser(file, language);
}

void define_console(CLI::App& command, Session& session) {
  auto options = std::make_shared<ConsoleOptions>();
  CLI::Option* link = command.add_flag(
      "--link", options->link, "Print a one-time sign-in link instead of opening a browser");
  command
      .add_option("--save", options->save,
                  "Save the console to this HTML file, so that you need not trust a server's copy")
      ->excludes(link);
  command.footer("Example: daymark console");
  session.on_run(command, [options, &session] {
    return localised_outcome(session.language(), run_console(*options, session));
  });
}

}  // namespace daymark::cli
