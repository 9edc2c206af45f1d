// daymark console: opens the installation's web console in a browser, or saves it as one file.
#include "console/console.h"

#include <array>
#include <csignal>
#include <cstdlib>
#include <filesystem>

#include "common/commands.h"
#include "common/data_files.h"
#include "common/home.h"
#include "common/localised.h"
#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/credentials.h"
#include "daymark/node/installation/errors.h"

namespace daymark::cli {

namespace {

struct ConsoleOptions {
  std::string save;
  bool link = false;
};

std::string environment_text(const char* name) {
  const char* const value = ::secure_getenv(name);
  return value == nullptr ? "" : value;
}

/// The page trades the link's credential for one of its own: a browser's history opens nothing.
/// A machine that joined a fleet has none to give.
Outcome<std::string> console_link(const installation::Directory& folder,
                                  const installation::Context& context, UnixMillis now) {
  std::string link = fmt::format("{}/#/fleet?trust={}", context.authority, context.fingerprint);
  std::error_code none;
  if (!std::filesystem::exists(folder.part("authority"), none)) return link;
  crypto::SystemRandom random;
  DAYMARK_TRY(const std::string token,
              installation::grant_anew(folder, authority::Role::admin, now, random));
  return link + "&token=" + token;
}

/// In a session of its own and with no signal blocked, so that it outlives a Ctrl-C here.
Outcome<void> start_browser(std::string file, Language language) {
  std::string browser = environment_text("BROWSER");
  if (browser.empty()) browser = "xdg-open";
  std::string shell = "/bin/sh";
  std::string option = "-c";
  std::string script = R"(exec </dev/null >/dev/null 2>&1; command -v "$0" && { "$0" "$1" & })";
  const std::array<char*, 6> arguments{shell.data(),   option.data(), script.data(),
                                       browser.data(), file.data(),   nullptr};
  sigset_t none;
  sigemptyset(&none);
  posix_spawnattr_t how;
  ::posix_spawnattr_init(&how);
  ::posix_spawnattr_setsigmask(&how, &none);
  ::posix_spawnattr_setflags(&how, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK);
  pid_t child = 0;
  int status = ::posix_spawn(&child, shell.c_str(), nullptr, &how, arguments.data(), environ);
  ::posix_spawnattr_destroy(&how);
  if (status == 0) ::waitpid(child, &status, 0);
  if (status == 0) return {};
  return refuse(errc::file_not_opened, browser,
                localised(language, {"run `daymark console --link` and open that link in a browser",
                                     "请运行 `daymark console --link`，再用浏览器打开该链接",
                                     "請執行 `daymark console --link`，再用瀏覽器開啟該連結"}));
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
  if (std::error_code none; !std::filesystem::exists(console_file(), none)) {
    return refuse(errc::file_not_opened, "console.html",
                  localised(language, {"build the web console with script/console",
                                       "请运行 script/console 构建网页控制台",
                                       "請執行 script/console 建置網頁主控台"}));
  }
  if (!options.save.empty()) return save_console(options.save, session);
  const installation::Directory folder(home_folder());
  DAYMARK_TRY(const auto context, home_context());
  if (!context) {
    return refuse(errc::installation_none, folder.root(),
                  localised(language, {"run `daymark up` first", "请先运行 `daymark up`",
                                       "請先執行 `daymark up`"}));
  }
  const UnixMillis now = session.clock()->now();
  if (options.link) {
    DAYMARK_TRY(const std::string link, console_link(folder, *context, now));
    session.print({{"link", link}}, link);
    return Exit::success;
  }
  if (!has_browser()) {
    return refuse(
        errc::usage_wrong, {},
        localised(language,
                  {"This session has no desktop to open a browser on. Run `daymark console --link` "
                   "to print a link instead.",
                   "当前会话没有桌面，无法打开浏览器。请改用 `daymark console --link` 输出链接。",
                   "目前的工作階段沒有桌面，無法開啟瀏覽器。請改用 `daymark console --link` "
                   "輸出連結。"}));
  }
  DAYMARK_CHECK(open_console(folder, *context, now, language));
  session.print(
      {{"console", context->authority + "/"}},
      localised(language,
                {"Opened {}/ in your browser.", "已在浏览器中打开 {}/。", "已在瀏覽器中開啟 {}/。"},
                context->authority));
  return Exit::success;
}

}  // namespace

std::string console_file() {
  std::string installed = data_path("console.html");
  std::error_code none;
  if (std::filesystem::exists(installed, none)) return installed;
  return data_path("../build/console/console.html");
}

bool has_browser() {
  const std::string desktop = environment_text("DISPLAY") + environment_text("WAYLAND_DISPLAY");
  return !environment_text("BROWSER").empty() || !desktop.empty();
}

/// The link is passed in a private file, because every user can read a program's arguments.
Outcome<void> open_console(const installation::Directory& folder,
                           const installation::Context& context, UnixMillis now,
                           Language language) {
  DAYMARK_TRY(const std::string link, console_link(folder, context, now));
  const std::string file = folder.client() + "/open-console.html";
  const std::string page = fmt::format(R"(<meta http-equiv="refresh" content="0;url={}">)", link);
  DAYMARK_CHECK(write_text(file, page, FileMode::secret));
  return start_browser(file, language);
}

void add_console(CLI::App& app, Session& session) {
  auto options = std::make_shared<ConsoleOptions>();
  CLI::App* command = app.add_subcommand("console", "Open the web console in a browser");
  CLI::Option* link = command->add_flag(
      "--link", options->link, "Print a one-time sign-in link instead of opening a browser");
  command
      ->add_option("--save", options->save,
                   "Save the console to this HTML file, so that you need not trust a server's copy")
      ->excludes(link);
  command->footer("Example: daymark console");
  session.on_run(*command, [options, &session] {
    return localised_outcome(session.language(), run_console(*options, session));
  });
}

}  // namespace daymark::cli
