// daymark simulate report: renders the story file of a simulation as an HTML page.
#include "common/commands.h"
#include "common/options.h"

#include "daymark/base/file.h"
#include "daymark/report/html.h"

namespace daymark::cli {

void define_simulate_report(CLI::App& command, Session& session) {
  auto story = std::make_shared<std::string>();
  auto out = std::make_shared<std::string>();
  add_required(command, "story", *story, "Story file in JSON (see docs/spec/reports.md)");
  add_required(command, "--out", *out, "HTML file to write");
  command.footer("Example: daymark simulate report out/demo/story.json --out out/demo/report.html");
  session.on_run(command, [story, out, &session]() -> Outcome<Exit> {
    DAYMARK_TRY(const std::string text, read_text(*story));
    DAYMARK_TRY(const report::Story parsed, report::parse_story(text, *story));
    DAYMARK_CHECK(write_text(*out, report::render_html(parsed, session.language())));
    session.print({{"report", *out}}, *out + " written");
    return Exit::success;
  });
}

}  // namespace daymark::cli
