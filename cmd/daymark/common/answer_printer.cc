#include "common/answer_printer.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/model/impact/errors.h"

namespace daymark::cli {

void add_svg_option(CLI::App& command, std::string& file) {
  command.add_option("--svg", file, "Also write a chart of the result to this SVG file")
      ->type_name("FILE");
}

Outcome<Exit> print_answer(const Outcome<impact::Estimate>& answer, const std::string& svg_file,
                           const Session& session) {
  if (!answer) {
    const Failure& failure = answer.error();
    if (failure.error.code != errc::impact_value) return std::unexpected(failure);
    return refuse(errc::usage_wrong, failure.subject, failure.detail);
  }
  if (!svg_file.empty()) DAYMARK_CHECK(write_text(svg_file, report::plot_svg(answer->plot)));
  session.print_text(impact::to_json(*answer), impact::to_text(*answer));
  return Exit::success;
}

void print_summarized(const std::string& summary, const nlohmann::ordered_json& document,
                      const std::string& text, const Session& session) {
  nlohmann::ordered_json whole;
  whole["summary"] = summary;
  whole.update(document);
  session.print(whole, summary + "\n\n" + text);
}

}  // namespace daymark::cli
