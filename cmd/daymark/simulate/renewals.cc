// daymark simulate load|recovery|stop|grace: estimates for licence renewals and outages.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include "simulate/options.h"

#include "daymark/model/impact/grace.h"
#include "daymark/model/impact/load.h"
#include "daymark/model/impact/outage.h"
#include "daymark/model/impact/recovery.h"

namespace daymark::cli {

namespace {

struct LoadArguments {
  impact::LoadOptions inputs;
  FleetArguments common;
  std::string renewal = "6h";
  std::string issue_every = "1h";
};

Outcome<Exit> estimate_load(const LoadArguments& options, const Session& session) {
  impact::LoadOptions inputs = options.inputs;
  DAYMARK_TRY(inputs.renewal, duration_argument("--renewal", options.renewal));
  DAYMARK_TRY(inputs.issue_every, duration_argument("--issue-every", options.issue_every));
  return print_fleet_estimate(impact::load_answer, inputs, options.common, session);
}

struct RecoveryArguments {
  impact::RecoveryOptions inputs;
  FleetArguments common;
  TimingTexts timing;
  std::string outage = "12h";
};

Outcome<Exit> estimate_recovery(const RecoveryArguments& options, const Session& session) {
  impact::RecoveryOptions inputs = options.inputs;
  DAYMARK_TRY(inputs.timing, timing_of(options.timing));
  DAYMARK_TRY(inputs.outage, duration_argument("--outage", options.outage));
  return print_fleet_estimate(impact::recovery_answer, inputs, options.common, session);
}

struct StopArguments {
  impact::StopOptions inputs;
  FleetArguments common;
  TimingTexts timing;
};

Outcome<Exit> estimate_stop(const StopArguments& options, const Session& session) {
  impact::StopOptions inputs = options.inputs;
  DAYMARK_TRY(inputs.timing, timing_of(options.timing));
  return print_fleet_estimate(impact::stop_answer, inputs, options.common, session);
}

struct GraceArguments {
  impact::GraceOptions inputs;
  impact::Quorum quorum;
  TimingTexts timing;
  DrawingOptions drawing;
  std::string outage = "1h";
  std::string away = "8h";
  bool by_signers = false;
};

Outcome<Exit> estimate_grace(GraceArguments options, const Session& session) {
  impact::GraceOptions& inputs = options.inputs;
  inputs.seed = options.drawing.seed;
  DAYMARK_TRY(inputs.timing, timing_of(options.timing));
  DAYMARK_TRY(inputs.outages.mean, duration_argument("--outage", options.outage));
  DAYMARK_TRY(options.quorum.away, duration_argument("--away", options.away));
  if (options.by_signers) inputs.quorum = options.quorum;
  return print_answer(impact::grace_answer(inputs), options.drawing.svg, session);
}

void add_signer_options(CLI::App& command, GraceArguments& options) {
  CLI::Option* const signers = command.add_option(
      "--signers", options.quorum.signers,
      "Derive the outages from this many signers, each unavailable independently");
  signers->each([&options](const std::string&) { options.by_signers = true; });
  add_with_default(command, "--needed", options.quorum.needed, "Signatures required per batch")
      ->needs(signers);
  add_with_default(command, "--signer-availability", options.quorum.availability,
                   "Fraction of the time that each signer is available")
      ->needs(signers);
  add_with_default(command, "--away", options.away, "Average length of a signer's absence")
      ->needs(signers);
}

}  // namespace

void define_simulate_load(CLI::App& command, Session& session) {
  auto options = std::make_shared<LoadArguments>();
  impact::LoadOptions& inputs = options->inputs;
  add_fleet_options(command, options->common.fleet);
  add_with_default(command, "--renewal", options->renewal,
                   "Time between licence renewals of a GPU");
  add_with_default(command, "--issue-every", options->issue_every, "Time between licence batches");
  add_with_default(command, "--signers", inputs.signers, "Signatures required per batch");
  add_with_default(command, "--capacity", inputs.capacity_per_s,
                   "Renewals per second that the authority can serve");
  add_with_default(command, "--beacons-per-renewal", inputs.landmarks,
                   "Beacons that a GPU contacts per renewal");
  add_with_default(command, "--packets", inputs.probes, "Packets sent to each beacon");
  add_drawing_options(command, options->common.drawing);
  command.footer("Example: daymark simulate load --gpus 1500000 --renewal 24h");
  session.on_run(command, [options, &session] { return estimate_load(*options, session); });
}

void define_simulate_recovery(CLI::App& command, Session& session) {
  auto options = std::make_shared<RecoveryArguments>();
  add_fleet_options(command, options->common.fleet);
  add_with_default(command, "--outage", options->outage, "Length of the outage");
  add_with_default(command, "--capacity", options->inputs.capacity_per_s,
                   "Renewals per second that the authority can serve");
  add_timing_options(command, options->timing);
  add_drawing_options(command, options->common.drawing);
  command.footer(
      "Example: daymark simulate recovery --gpus 1500000 --renewal 24h --outage 12h --capacity "
      "100");
  session.on_run(command, [options, &session] { return estimate_recovery(*options, session); });
}

void define_simulate_stop(CLI::App& command, Session& session) {
  auto options = std::make_shared<StopArguments>();
  add_fleet_options(command, options->common.fleet);
  add_timing_options(command, options->timing);
  add_with_default(command, "--powered", options->inputs.powered,
                   "Fraction of the time that GPUs are powered on");
  add_drawing_options(command, options->common.drawing);
  command.footer(
      "Example: daymark simulate stop --renewal 6h --validity 24h --grace 48h --svg stop.svg");
  session.on_run(command, [options, &session] { return estimate_stop(*options, session); });
}

void define_simulate_grace(CLI::App& command, Session& session) {
  auto options = std::make_shared<GraceArguments>();
  impact::GraceOptions& inputs = options->inputs;
  add_timing_options(command, options->timing);
  add_with_default(command, "--availability", inputs.outages.availability,
                   "Fraction of the time that licences can be issued");
  add_with_default(command, "--outage", options->outage, "Mean length of an outage");
  add_with_default(command, "--risk", inputs.risk,
                   "Acceptable probability per year that a licence lapses");
  add_with_default(command, "--loss", inputs.loss,
                   "Fraction of a GPU's renewal attempts that fail");
  add_signer_options(command, *options);
  add_drawing_options(command, options->drawing);
  command.footer(
      "Examples: daymark simulate grace --availability 0.99 --outage 8h\n"
      "          daymark simulate grace --signers 5 --needed 3 --signer-availability 0.99");
  session.on_run(command, [options, &session] { return estimate_grace(*options, session); });
}

}  // namespace daymark::cli
