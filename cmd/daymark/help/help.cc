// daymark completion, daymark man: generate the shell completion and the man pages.
#include <algorithm>

#include "common/command_tree.h"
#include "common/commands.h"
#include "help/manual.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"

namespace daymark::cli {

namespace {

/// One page for the program and one for each command.
Outcome<Exit> write_pages(const CLI::App& app, const std::string& folder, const Session& session) {
  DAYMARK_CHECK(make_folder(folder));
  DAYMARK_CHECK(write_text(folder + "/daymark.1", man_page(app, "")));
  std::size_t count = 1;
  Outcome<void> written;
  each_command(app, [&](const CLI::App& command, const std::string& words) {
    if (!written) return;
    std::string name = words;
    std::ranges::replace(name, ' ', '-');
    written = write_text(folder + "/daymark-" + name + ".1", man_page(command, words));
    ++count;
  });
  DAYMARK_CHECK(written);
  session.print({{"folder", folder}, {"pages", count}}, fmt::format("{}: {} pages", folder, count));
  return Exit::success;
}

}  // namespace

void add_documentation(CLI::App& app, Session& session) {
  CLI::App* completion =
      app.add_subcommand("completion", "Print the completion script for bash and zsh");
  completion->footer("Example: source <(daymark completion)");
  session.on_run(*completion, [&app, &session]() -> Outcome<Exit> {
    const std::string script = bash_completion(app);
    session.print({{"script", script}}, script);
    return Exit::success;
  });
  auto folder = std::make_shared<std::string>();
  CLI::App* man = app.add_subcommand("man", "Write the man pages");
  man->add_option("--out", *folder, "Directory to write the pages to")->required();
  man->footer("Example: daymark man --out man1");
  session.on_run(*man, [&app, folder, &session] { return write_pages(app, *folder, session); });
}

}  // namespace daymark::cli
