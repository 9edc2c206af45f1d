// daymark simulate diversion|alarms|used: detection of diverted GPUs and undeclared compute.
#include "common/arguments.h"
#include "common/chip_peak.h"
#include "common/data_files.h"
#include "simulate/timing_fleet.h"

#include "daymark/base/file.h"
#include "daymark/catalog/catalog.h"
#include "daymark/inventory/census/failure_rate.h"
#include "daymark/model/impact/alerts.h"
#include "daymark/model/impact/compute_inputs.h"
#include "daymark/model/impact/diversion.h"

namespace daymark::cli {

namespace {

constexpr double whole_percent = 100;

struct DiversionArguments {
  impact::DiversionOptions inputs;
  FleetArguments common;
  std::string renewal = "6h";
  std::string within = "30d";
};

Outcome<Exit> run_twin_diversion(const DiversionArguments& options, const Session& session) {
  impact::DiversionOptions inputs = options.inputs;
  DAYMARK_TRY(inputs.renewal, duration_argument("--renewal", options.renewal));
  DAYMARK_TRY(inputs.within, duration_argument("--within", options.within));
  return print_fleet_estimate(impact::diversion_answer, inputs, options.common, session);
}

void add_diversion(CLI::App& family, Session& session) {
  auto options = std::make_shared<DiversionArguments>();
  impact::DiversionOptions& inputs = options->inputs;
  CLI::App* command =
      family.add_subcommand("diversion", "Estimate the probability of detecting diverted GPUs");
  add_fleet_options(*command, options->common.fleet);
  command->add_option("--diverted", inputs.diverted, "Number of GPUs that have been diverted")
      ->capture_default_str();
  command
      ->add_option("--confidence", inputs.confidence,
                   "Required probability of finding at least one")
      ->capture_default_str();
  command->add_option("--sample", inputs.sample,
                      "Number of GPUs inspected (default: enough for --confidence)");
  CLI::Option* const detection = command->add_option(
      "--detection", inputs.detection, "Probability that a challenge detects a diverted GPU");
  command
      ->add_option("--challenged", inputs.challenged,
                   "Fraction of check-ins that include a challenge")
      ->capture_default_str()
      ->needs(detection);
  command->add_option("--renewal", options->renewal, "Time between check-ins")
      ->capture_default_str();
  command->add_option("--within", options->within, "Time within which it should be detected")
      ->capture_default_str();
  add_drawing_options(*command, options->common.drawing);
  command->footer(
      "Examples: daymark simulate diversion --gpus 384 --diverted 1\n"
      "          daymark simulate diversion --detection 0.6 --challenged 0.1 --renewal 24h");
  session.on_run(*command, [options, &session] { return run_twin_diversion(*options, session); });
}

struct AlarmArguments {
  impact::AlertOptions inputs;
  FleetArguments common;
  std::string renewal = "6h";
  double yearly_percent = 0;  ///< If 0, the rate in data/fleet/failures.csv is used.
};

Outcome<census::FailureRate> failure_rate_of(const AlarmArguments& options) {
  if (options.yearly_percent > 0) return census::known_rate(options.yearly_percent / whole_percent);
  const std::string file = data_path("fleet/failures.csv");
  DAYMARK_TRY(const std::string table, read_text(file));
  return census::read_failure_rate(table, file);
}

Outcome<Exit> run_twin_alarms(const AlarmArguments& options, const Session& session) {
  DAYMARK_TRY(const census::FailureRate rate, failure_rate_of(options));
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

void add_alarms(CLI::App& family, Session& session) {
  auto options = std::make_shared<AlarmArguments>();
  impact::AlertOptions& inputs = options->inputs;
  CLI::App* command =
      family.add_subcommand("alarms", "Estimate how many alerts about unresponsive GPUs are false");
  add_fleet_options(*command, options->common.fleet);
  command->add_option("--renewal", options->renewal, "Time between two check-ins of a GPU")
      ->capture_default_str();
  command->add_option("--loss", inputs.loss, "Fraction of check-ins that fail")
      ->capture_default_str();
  command
      ->add_option("--misses", inputs.misses, "Consecutive missed check-ins that trigger an alert")
      ->capture_default_str();
  command
      ->add_option("--yearly-failures", options->yearly_percent,
                   "Percentage of GPUs that fail per year (default: from data/fleet/failures.csv)")
      ->check(CLI::Range(0.001, whole_percent));
  command->add_option("--diversions", inputs.yearly_diversions, "Number of GPUs diverted per year")
      ->capture_default_str();
  add_drawing_options(*command, options->common.drawing);
  command->footer(
      "Example: daymark simulate alarms --renewal 1h --loss 0.01 --misses 3 --diversions 10");
  session.on_run(*command, [options, &session] { return run_twin_alarms(*options, session); });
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

Outcome<Exit> run_twin_used(UsedArguments options, const Session& session) {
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

void add_used(CLI::App& family, Session& session) {
  auto options = std::make_shared<UsedArguments>();
  impact::ComputeBoundOptions& inputs = options->inputs;
  CLI::App* command = family.add_subcommand(
      "used", "Estimate the most that GPUs could have computed, and compare it with a declaration");
  add_fleet_options(*command, options->fleet);
  command->add_option("--chip", options->chip, "Chip model from the catalogue")
      ->capture_default_str();
  command->add_option("--precision", options->precision, "Number format of the computation")
      ->check(CLI::IsMember({"bf16", "fp8", "int8"}))
      ->capture_default_str();
  CLI::Option* const time =
      command->add_option("--time", options->time, "How long the GPUs ran")->capture_default_str();
  command->add_option("--busy", inputs.busy, "Fraction of that time in which a program ran")
      ->capture_default_str();
  command->add_option("--intensity", inputs.intensity,
                      "Average operations per byte of memory traffic");
  command->add_option("--energy", inputs.energy_kwh, "Total energy used by the GPUs, in kWh");
  command->add_option("--declared", inputs.declared, "Declared number of operations, such as 3e21");
  command
      ->add_option("--telemetry", options->telemetry,
                   "Read the GPU count, time and energy from this telemetry recording")
      ->type_name("FILE")
      ->excludes(time);
  add_drawing_options(*command, options->drawing);
  command->footer(
      "The exit status is 1 if the declaration is more than was possible, or less than telemetry "
      "counted.\n"
      "Example: daymark simulate used --gpu-model h20-sxm --gpus 384 --time 30d --declared 1e23");
  session.on_run(*command, [options, &session] { return run_twin_used(*options, session); });
}

}  // namespace

void add_twin_losses(CLI::App& family, Session& session) {
  add_diversion(family, session);
  add_alarms(family, session);
  add_used(family, session);
}

}  // namespace daymark::cli
