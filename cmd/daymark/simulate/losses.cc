// daymark simulate diversion|alarms|used: detection of diverted GPUs and undeclared compute.
#include "audit/census.h"
#include "common/arguments.h"
#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "simulate/options.h"

#include "daymark/catalog/catalog.h"
#include "daymark/model/impact/alerts.h"
#include "daymark/model/impact/compute_inputs.h"
#include "daymark/model/impact/diversion.h"

namespace daymark::cli {

namespace {

struct DiversionArguments {
  impact::DiversionOptions inputs;
  FleetArguments common;
  std::string renewal = "6h";
  std::string within = "30d";
};

Outcome<Exit> estimate_diversion(const DiversionArguments& options, const Session& session) {
  impact::DiversionOptions inputs = options.inputs;
  DAYMARK_TRY(inputs.renewal, duration_argument("--renewal", options.renewal));
  DAYMARK_TRY(inputs.within, duration_argument("--detect-within", options.within));
  return print_fleet_estimate(impact::diversion_answer, inputs, options.common, session);
}

struct AlarmArguments {
  impact::AlertOptions inputs;
  FleetArguments common;
  std::string renewal = "6h";
  double yearly_percent = 0;  ///< If 0, the rate in data/fleet/failures.csv is used.
};

Outcome<Exit> estimate_alarms(const AlarmArguments& options, const Session& session) {
  DAYMARK_TRY(const census::FailureRate rate, failure_rate_of(options.yearly_percent));
  impact::AlertOptions inputs = options.inputs;
  inputs.yearly_failures = rate.yearly();
  DAYMARK_TRY(inputs.renewal, duration_argument("--renewal", options.renewal));
  const auto estimate = [&rate](const impact::AlertOptions& all) {
    Outcome<impact::Estimate> out = impact::alarms_answer(all);
    if (out && !rate.source.empty()) {
      out->notes.push_back("Source of the GPU failure rate: " + rate.source + ", " + rate.date +
                           ".");
    }
    return out;
  };
  return print_fleet_estimate(estimate, inputs, options.common, session);
}

struct UsedArguments {
  impact::ComputeBoundOptions inputs;
  FleetSize fleet{.chips = 8, .file = {}};
  DrawingOptions drawing;
  std::string chip = "h20-sxm";
  std::string precision = "bf16";
  std::string time = "30d";
  std::string telemetry;
};

Outcome<Exit> estimate_used(UsedArguments options, const Session& session) {
  DAYMARK_CHECK(count_chips(options.fleet, session));
  impact::ComputeBoundOptions& inputs = options.inputs;
  inputs.chips = options.fleet.chips;
  inputs.seed = options.drawing.seed;
  DAYMARK_TRY(const catalog::Catalog known, catalog::load_catalog(data_path("catalog")));
  DAYMARK_TRY(inputs.chip, impact::find_chip_limits(known, options.chip, options.precision));
  if (options.telemetry.empty()) {
    DAYMARK_TRY(inputs.time, duration_argument("--time", options.time));
  } else {
    DAYMARK_TRY(const usage::AccountOptions counting, account_options_of(options.chip));
    DAYMARK_TRY(const usage::Account account, usage::account_file(options.telemetry, counting));
    impact::apply_telemetry(account, inputs);
  }
  Outcome<impact::ComputeBound> used = impact::used_answer(inputs);
  if (!used) return print_answer(std::unexpected(used.error()), {}, session);
  note_fleet_file(options.fleet, used->answer);
  DAYMARK_CHECK(print_answer(used->answer, options.drawing.svg, session, options.fleet.report));
  return exit_of(used->fits);
}

}  // namespace

void define_simulate_diversion(CLI::App& command, Session& session) {
  auto options = std::make_shared<DiversionArguments>();
  impact::DiversionOptions& inputs = options->inputs;
  add_fleet_options(command, options->common.fleet);
  add_with_default(command, "--diverted", inputs.diverted,
                   "Number of GPUs that have been diverted");
  add_with_default(command, "--probability", inputs.confidence,
                   "Required probability of finding at least one");
  command.add_option("--sample", inputs.sample,
                     "Number of GPUs inspected (default: enough for --probability)");
  CLI::Option* const detection = command.add_option(
      "--detection", inputs.detection, "Probability that a challenge detects a diverted GPU");
  add_with_default(command, "--challenged", inputs.challenged,
                   "Fraction of check-ins that include a challenge")
      ->needs(detection);
  add_with_default(command, "--renewal", options->renewal, "Time between check-ins");
  add_with_default(command, "--detect-within", options->within,
                   "Time within which it should be detected");
  add_drawing_options(command, options->common.drawing);
  command.footer(
      "Examples: daymark simulate diversion --gpus 384 --diverted 1\n"
      "          daymark simulate diversion --detection 0.6 --challenged 0.1 --renewal 24h");
  session.on_run(command, [options, &session] { return estimate_diversion(*options, session); });
}

void define_simulate_alarms(CLI::App& command, Session& session) {
  auto options = std::make_shared<AlarmArguments>();
  impact::AlertOptions& inputs = options->inputs;
  add_fleet_options(command, options->common.fleet);
  add_with_default(command, "--renewal", options->renewal, "Time between two check-ins of a GPU");
  add_with_default(command, "--loss", inputs.loss, "Fraction of check-ins that fail");
  add_with_default(command, "--misses", inputs.misses,
                   "Consecutive missed check-ins that trigger an alert");
  add_yearly_failures_option(command, options->yearly_percent);
  add_with_default(command, "--diversions", inputs.yearly_diversions,
                   "Number of GPUs diverted per year");
  add_drawing_options(command, options->common.drawing);
  command.footer(
      "Example: daymark simulate alarms --renewal 1h --loss 0.01 --misses 3 --diversions 10");
  session.on_run(command, [options, &session] { return estimate_alarms(*options, session); });
}

void define_simulate_used(CLI::App& command, Session& session) {
  auto options = std::make_shared<UsedArguments>();
  impact::ComputeBoundOptions& inputs = options->inputs;
  add_fleet_options(command, options->fleet);
  add_with_default(command, "--gpu-model", options->chip, "GPU model from the catalogue");
  add_with_default(command, "--precision", options->precision, "Number format of the computation")
      ->check(CLI::IsMember({"bf16", "fp8", "int8"}));
  CLI::Option* const time =
      add_with_default(command, "--time", options->time, "How long the GPUs ran");
  add_with_default(command, "--busy", inputs.busy, "Fraction of that time in which a program ran");
  command.add_option("--intensity", inputs.intensity,
                     "Average operations per byte of memory traffic");
  command.add_option("--energy", inputs.energy_kwh, "Total energy used by the GPUs, in kWh");
  command.add_option("--declared", inputs.declared, "Declared number of operations, such as 3e21");
  command
      .add_option("--telemetry", options->telemetry,
                  "Read the GPU count, time and energy from this telemetry recording")
      ->type_name("FILE")
      ->excludes(time);
  add_drawing_options(command, options->drawing);
  command.footer(
      "The exit status is 1 if the declaration is more than was possible, or less than telemetry "
      "counted.\n"
      "Example: daymark simulate used --gpu-model h20-sxm --gpus 384 --time 30d --declared 1e23");
  session.on_run(command, [options, &session] { return estimate_used(*options, session); });
}

}  // namespace daymark::cli
