// daymark locate evaluate: measures how well a set of round-trip times locates its own nodes.
#include "daymark/locate/evaluate.h"

#include "common/commands.h"
#include "common/options.h"
#include "locate/options.h"
#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/geo/borders.h"
#include "daymark/locate/suspects.h"

namespace daymark::cli {

namespace {

struct EvaluateOptions {
  std::string nodes;
  std::string rtt;
  std::string speed = "light";
  std::string landmarks = "all";
  std::string borders;
  bool suspects = false;
  bool verdicts_only = false;
  locate::EvaluateRequest request;
};

/// Reports progress on stderr five times.
locate::Progress progress_of(const Session& session) {
  return [&session](std::size_t done, std::size_t all) {
    if (done * 5 / all != (done - 1) * 5 / all)
      session.log(fmt::format("evaluate: {} of {}", done, all));
  };
}

Outcome<Exit> evaluate_matrix(EvaluateOptions options, const Session& session) {
  DAYMARK_TRY(const locate::DelayMatrix matrix, load_delays(options.nodes, options.rtt, session));
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(options.borders));
  locate::EvaluateRequest& request = options.request;
  DAYMARK_TRY(request.speed, about(locate::parse_speed(options.speed), "--speed"));
  DAYMARK_TRY(request.selection, about(locate::parse_selection(options.landmarks), "--landmarks"));
  request.estimates = !options.verdicts_only;
  DAYMARK_TRY(const locate::Evaluation evaluation,
              locate::evaluate(matrix, borders, request, progress_of(session)));
  auto document = printed_json(locate::to_json(evaluation));
  std::string text = locate::to_text(evaluation);
  if (options.suspects) {
    const locate::SuspectReport report = locate::find_suspects(matrix, request.speed);
    document["suspects"] = printed_json(locate::to_json(report, matrix));
    text += locate::to_text(report, matrix);
  }
  session.print(document, text);
  return exit_of(evaluation.wrong.empty());
}

}  // namespace

void define_locate_evaluate(CLI::App& command, Session& session) {
  auto options = std::make_shared<EvaluateOptions>();
  add_nodes_option(command, options->nodes)->required();
  add_rtt_option(command, options->rtt)->required();
  add_with_default(command, "--within", options->request.within_km,
                   "Radii of the circles to test, in km")
      ->delimiter(',');
  add_with_default(command, "--country", options->request.countries,
                   "Countries to test as geofences (ISO 3166 codes)")
      ->delimiter(',');
  add_speed_option(command, options->speed);
  add_with_default(command, "--faults", options->request.faults,
                   "Number of landmarks that may be dishonest");
  add_landmarks_option(command, options->landmarks);
  add_with_default(command, "--threads", options->request.threads,
                   "Number of threads; 0 uses all cores");
  command.add_flag("--verdicts-only", options->verdicts_only,
                   "Compute only verdicts, without estimates or areas");
  command.add_flag("--suspects", options->suspects,
                   "Also list nodes whose declared location is contradicted by other nodes");
  add_borders_option(command, options->borders);
  command.footer(
      "Exits with status 1 if any verdict was false.\n"
      "Example: daymark locate evaluate --nodes data/rtt/cloud/nodes.csv --rtt "
      "data/rtt/cloud/rtt.csv --speed fiber --within 500,1000");
  session.on_run(command, [options, &session] { return evaluate_matrix(*options, session); });
}

}  // namespace daymark::cli
