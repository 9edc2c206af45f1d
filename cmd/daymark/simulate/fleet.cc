// daymark simulate fleet: a whole fleet over days, with the real governor.
#include <algorithm>
#include <cmath>

#include "common/answer_printer.h"
#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include "simulate/options.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/net/signals.h"
#include "daymark/redteam/threats/fleet_simulation.h"
#include "daymark/sim/twin/summary.h"
#include "daymark/sim/twin/timeline.h"

namespace daymark::cli {

namespace {

struct TwinFleetOptions {
  FleetSize fleet;
  TimingTexts timing;
  DrawingOptions drawing;
  std::uint32_t days = 7;
  std::string plan_file;
  std::string issuing_stops;
  std::optional<std::uint64_t> only;
  bool real_signatures = false;
};

/// Reads the plan from a file, or builds it from the default plan and the options.
Outcome<twin::TwinPlan> fleet_plan(TwinFleetOptions& options, const Session& session) {
  if (!options.plan_file.empty()) {
    DAYMARK_TRY(const std::vector<Byte> text, read_file(options.plan_file));
    DAYMARK_TRY(twin::TwinPlan out, twin::plan_from_json(text_of(text)));
    out.only = options.only ? options.only : out.only;
    return out;
  }
  DAYMARK_CHECK(count_chips(options.fleet, session));
  twin::TwinPlan out = twin::usual_plan();
  out.seed = options.drawing.seed;
  const double chips = options.fleet.chips;
  const bool is_fleet = chips >= 1 && chips <= 1e9;
  if (!is_fleet) return refuse(errc::usage_wrong, "--gpus", "--gpus must be at least 1.");
  out.chips = static_cast<std::uint64_t>(chips);
  DAYMARK_TRY(out.timing, timing_of(options.timing));
  out.span = days(options.days);
  for (twin::HostGroup& hands : out.hands)
    hands.until = std::min(hands.until, out.span);
  if (!options.issuing_stops.empty()) {
    DAYMARK_TRY(out.issuing_stops, duration_argument("--issuing-stops", options.issuing_stops));
  }
  out.only = options.only;
  return out;
}

/// The command that repeats this simulation, without `--only`.
std::string replay_of(const TwinFleetOptions& options, const twin::TwinPlan& plan) {
  if (!options.plan_file.empty()) {
    return fmt::format("daymark simulate fleet --plan '{}'", options.plan_file);
  }
  std::string out = fmt::format(
      "daymark simulate fleet --seed {} --gpus {} --days {} --renewal {} --validity {} --grace {}",
      plan.seed, plan.chips, options.days, options.timing.renewal, options.timing.validity,
      options.timing.grace);
  if (!options.issuing_stops.empty()) out += " --issuing-stops " + options.issuing_stops;
  return out;
}

std::string fleet_summary(const twin::FleetOutcome& outcome) {
  const twin::HonestOutcome& honest = outcome.honest;
  const auto chips = static_cast<double>(honest.chips + outcome.others.size());
  const auto noticed = std::ranges::count(outcome.others, true, &twin::ChipOutcome::noticed);
  const std::string others =
      outcome.others.empty()
          ? "no GPU was stolen or misused"
          : fmt::format("monitoring noticed {} of {}", noticed,
                        impact::count_words(static_cast<double>(outcome.others.size()),
                                            "stolen or misused GPU"));
  return fmt::format(
      "In a simulation of {} over {}, compliant GPUs lost {} of their time to licensing, {}, and "
      "the run had {} of Daymark's guarantees.",
      impact::count_words(chips, "GPU"),
      impact::count_words(twin::in_hours(outcome.plan.span) / 24, "day"),
      impact::percent_words(honest.hours > 0 ? honest.refused_hours / honest.hours : 0), others,
      outcome.breaches.empty()
          ? "no violation"
          : impact::count_words(static_cast<double>(outcome.breaches.size()), "violation"));
}

Outcome<Exit> run_fleet(TwinFleetOptions options, const Session& session) {
  StopFlag stop;
  const net::StopSignals signals([&stop] { stop.set(); });
  DAYMARK_TRY(const twin::TwinPlan plan, fleet_plan(options, session));
  DAYMARK_TRY(const twin::FleetOutcome outcome, options.real_signatures
                                                    ? threats::simulate_fleet(plan, stop.token())
                                                    : twin::simulate_in_child(plan, stop.token()));
  if (!options.drawing.svg.empty()) {
    const std::string picture = report::plot_svg(twin::load_plot(outcome));
    DAYMARK_CHECK(write_file(options.drawing.svg, bytes_of(picture)));
  }
  print_summarized(fleet_summary(outcome), printed_json(twin::outcome_to_json(outcome)),
                   twin::to_text(outcome, replay_of(options, plan)), session, options.fleet.report);
  return exit_of(outcome.breaches.empty());
}

}  // namespace

void define_simulate_fleet(CLI::App& command, Session& session) {
  auto options = std::make_shared<TwinFleetOptions>();
  options->fleet.chips = 1000;
  add_fleet_options(command, options->fleet);
  add_with_default(command, "--days", options->days, "Number of days to simulate")
      ->check(CLI::Range(1, 366));
  add_timing_options(command, options->timing);
  command.add_option("--issuing-stops", options->issuing_stops,
                     "Time into the simulation after which no more licences are issued");
  command
      .add_option("--plan", options->plan_file,
                  "JSON file with the simulation plan, in place of the options above")
      ->type_name("FILE");
  command.add_option("--only", options->only,
                     "Replay only the site that contains the GPU with this number");
  command.add_flag("--real-signatures", options->real_signatures,
                   "Use real signatures: slower, with the same result (for a few hundred GPUs)");
  add_drawing_options(command, options->drawing);
  command.footer(
      "The rates of failure, theft and cheating are assumptions, listed in "
      "docs/design/simulation.md. The exit status is 1 if a guarantee was violated.\n"
      "Example: daymark simulate fleet --gpus 10000 --seed 7 --svg load.svg");
  session.on_run(command, [options, &session] { return run_fleet(*options, session); });
}

}  // namespace daymark::cli
