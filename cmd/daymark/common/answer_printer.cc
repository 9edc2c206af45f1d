#include "common/answer_printer.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/model/impact/errors.h"

namespace daymark::cli {

namespace {

std::string with_fleet_warning(const std::string& summary, const InventoryReport& fleet) {
  return fleet.warning.empty() ? summary : summary + " " + fleet.warning;
}

}  // namespace

Outcome<Exit> print_answer(const Outcome<impact::Estimate>& answer, const std::string& svg_file,
                           const Session& session, const InventoryReport& fleet) {
  if (!answer) {
    const Failure& failure = answer.error();
    if (failure.error.code != errc::impact_value) return std::unexpected(failure);
    return refuse(errc::usage_wrong, failure.subject, failure.detail);
  }
  if (!svg_file.empty()) DAYMARK_CHECK(write_text(svg_file, report::plot_svg(answer->plot)));
  impact::Estimate shown = *answer;
  shown.summary = with_fleet_warning(shown.summary, fleet);
  session.print_text(with_input(impact::to_json(shown), fleet),
                     impact::to_text(shown) + fleet.text);
  return Exit::success;
}

void print_summarized(const std::string& summary, const nlohmann::ordered_json& document,
                      const std::string& text, const Session& session,
                      const InventoryReport& fleet) {
  nlohmann::ordered_json whole;
  const std::string headline = with_fleet_warning(summary, fleet);
  whole["summary"] = headline;
  whole.update(document);
  if (!fleet.input.is_null()) whole["input"] = fleet.input;
  session.print(whole, headline + "\n\n" + text + fleet.text);
}

}  // namespace daymark::cli
