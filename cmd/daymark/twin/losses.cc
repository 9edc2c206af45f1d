// daymark twin diversion|alarms|used: chips that went away, and compute that was not declared.
#include "common/arguments.h"
#include "common/chip_peak.h"
#include "common/data_files.h"
#include "twin/subcommands.h"
#include "twin/timing_fleet.h"

#include "daymark/base/file.h"
#include "daymark/catalog/catalog.h"
#include "daymark/catalog/names.h"
#include "daymark/inventory/census/failure_rate.h"
#include "daymark/model/impact/alerts.h"
#include "daymark/model/impact/compute_bound.h"
#include "daymark/model/impact/diversion.h"

namespace daymark::cli {

namespace {

constexpr double whole_percent = 100;

struct DiversionTexts {
  impact::DiversionOptions asked;
  FleetQuestion common;
  std::string renewal = "6h";
  std::string within = "30d";
};

Outcome<Exit> tell_diversion(const DiversionTexts& options, const Session& session) {
  impact::DiversionOptions asked = options.asked;
  DAYMARK_TRY(asked.renewal, duration_argument("--renewal", options.renewal));
  DAYMARK_TRY(asked.within, duration_argument("--within", options.within));
  return tell_of_fleet(impact::diversion_answer, asked, options.common, session);
}

void add_diversion(CLI::App& family, Session& session) {
  auto options = std::make_shared<DiversionTexts>();
  impact::DiversionOptions& asked = options->asked;
  CLI::App* command =
      family.add_subcommand("diversion", "Estimate the probability of detecting diverted GPUs");
  add_fleet_options(*command, options->common.fleet);
  command->add_option("--diverted", asked.diverted, "Number of GPUs that have been diverted")
      ->capture_default_str();
  command
      ->add_option("--confidence", asked.confidence, "Required probability of finding at least one")
      ->capture_default_str();
  command->add_option("--sample", asked.sample,
                      "Number of GPUs inspected (default: enough for --confidence)");
  CLI::Option* const detection = command->add_option(
      "--detection", asked.detection, "Probability that a challenge detects a diverted GPU");
  command
      ->add_option("--challenged", asked.challenged,
                   "Fraction of check-ins that include a challenge")
      ->capture_default_str()
      ->needs(detection);
  command->add_option("--renewal", options->renewal, "Time between check-ins")
      ->capture_default_str();
  command->add_option("--within", options->within, "Time within which it should be detected")
      ->capture_default_str();
  add_drawing_options(*command, options->common.drawing);
  command->footer(
      "Examples: daymark twin diversion --chips 384 --diverted 1\n"
      "          daymark twin diversion --detection 0.6 --challenged 0.1 --renewal 24h");
  session.on_run(*command, [options, &session] { return tell_diversion(*options, session); });
}

struct AlarmTexts {
  impact::AlertOptions asked;
  FleetQuestion common;
  std::string renewal = "6h";
  double yearly_percent = 0;  ///< 0: that of the data
};

Outcome<census::FailureRate> failure_rate_of(const AlarmTexts& options) {
  if (options.yearly_percent > 0) return census::known_rate(options.yearly_percent / whole_percent);
  const std::string file = data_path("fleet/failures.csv");
  DAYMARK_TRY(const std::string table, read_text(file));
  return census::read_failure_rate(table, file);
}

Outcome<Exit> tell_alarms(const AlarmTexts& options, const Session& session) {
  DAYMARK_TRY(const census::FailureRate rate, failure_rate_of(options));
  impact::AlertOptions asked = options.asked;
  asked.yearly_failures = rate.yearly();
  DAYMARK_TRY(asked.renewal, duration_argument("--renewal", options.renewal));
  const auto question = [&rate](const impact::AlertOptions& all) {
    Outcome<impact::Estimate> out = impact::alarms_answer(all);
    if (out && !rate.source.empty()) {
      out->notes.push_back("Source of the GPU failure rate: " + rate.source + ", " + rate.date +
                           ".");
    }
    return out;
  };
  return tell_of_fleet(question, asked, options.common, session);
}

void add_alarms(CLI::App& family, Session& session) {
  auto options = std::make_shared<AlarmTexts>();
  impact::AlertOptions& asked = options->asked;
  CLI::App* command =
      family.add_subcommand("alarms", "Estimate how many alerts about unresponsive GPUs are false");
  add_fleet_options(*command, options->common.fleet);
  command->add_option("--renewal", options->renewal, "Time between two check-ins of a GPU")
      ->capture_default_str();
  command->add_option("--loss", asked.loss, "Fraction of check-ins that fail")
      ->capture_default_str();
  command
      ->add_option("--misses", asked.misses, "Consecutive missed check-ins that trigger an alert")
      ->capture_default_str();
  command
      ->add_option("--yearly-failures", options->yearly_percent,
                   "Percentage of GPUs that fail per year (default: from data/fleet/failures.csv)")
      ->check(CLI::Range(0.001, whole_percent));
  command->add_option("--diversions", asked.yearly_diversions, "Number of GPUs diverted per year")
      ->capture_default_str();
  add_drawing_options(*command, options->common.drawing);
  command->footer(
      "Example: daymark twin alarms --renewal 1h --loss 0.01 --misses 3 --diversions 10");
  session.on_run(*command, [options, &session] { return tell_alarms(*options, session); });
}

struct UsedTexts {
  impact::ComputeBoundOptions asked;
  FleetSize fleet{.chips = 8, .file = {}};
  DrawingOptions drawing;
  std::string chip = "h20-sxm";
  std::string precision = "bf16";
  std::string time = "30d";
  std::string telemetry;
};

catalog::Figure peak_of(const catalog::Chip& chip, const std::string& precision) {
  if (precision == "fp8") return chip.fp8_tflops;
  return precision == "int8" ? chip.int8_tops : chip.bf16_tflops;
}

Outcome<impact::ChipLimits> chip_limits_of(const UsedTexts& options) {
  constexpr double giga = 1e9;
  constexpr double tera = 1e12;
  DAYMARK_TRY(const catalog::Catalog known, catalog::load_catalog(data_path("catalog")));
  const catalog::Chip* const chip = known.named_chip(options.chip).value_or(nullptr);
  if (chip == nullptr) {
    return refuse(
        errc::usage_wrong, "--chip",
        options.chip +
            " is not in the catalogue. Run `daymark catalog list` to see the values for --chip.");
  }
  const catalog::Figure peak = peak_of(*chip, options.precision);
  if (!peak) {
    return refuse(errc::usage_wrong, "--precision",
                  "The peak performance of " + chip->name + " in " + options.precision +
                      " is not known. Choose another --precision.");
  }
  impact::ChipLimits out{chip->id,         *peak * tera, {}, chip->tdp_w, catalog::full_name(*chip),
                         options.precision};
  if (chip->mem_gb_per_s) out.bytes_per_s = *chip->mem_gb_per_s * giga;
  return out;
}

/// Chips, time, energy and operations as telemetry counts them.
Outcome<void> take_telemetry(const UsedTexts& options, impact::ComputeBoundOptions& asked) {
  constexpr double tera = 1e12;
  constexpr double joules_of_kwh = 3.6e6;
  DAYMARK_TRY(const usage::AccountOptions counting, account_options_of(options.chip));
  DAYMARK_TRY(const usage::Account account, usage::account_file(options.telemetry, counting));
  double span = 0;
  double busy = 0;
  for (const usage::ChipAccount& chip : account.chips) {
    asked.time = std::max(asked.time, chip.span);
    span += static_cast<double>(chip.span.value);
    // What was not recorded may have been work.
    busy += static_cast<double>((chip.busy + chip.unknown).value);
  }
  asked.chips = static_cast<double>(account.chips.size());
  asked.busy = span > 0 ? std::min(1.0, busy / span) : 1;
  asked.energy_kwh = static_cast<double>(account.total.joules.value) / joules_of_kwh;
  asked.counted = impact::CountedFlop{static_cast<double>(account.total.ops_low.value) * tera,
                                      static_cast<double>(account.total.ops_high.value) * tera};
  return {};
}

Outcome<Exit> tell_used(UsedTexts options, const Session& session) {
  DAYMARK_CHECK(count_chips(options.fleet));
  impact::ComputeBoundOptions& asked = options.asked;
  asked.chips = options.fleet.chips;
  asked.seed = options.drawing.seed;
  DAYMARK_TRY(asked.chip, chip_limits_of(options));
  if (options.telemetry.empty()) {
    DAYMARK_TRY(asked.time, duration_argument("--time", options.time));
  } else {
    DAYMARK_CHECK(take_telemetry(options, asked));
  }
  Outcome<impact::ComputeBound> used = impact::used_answer(asked);
  if (!used) return print_answer(std::unexpected(used.error()), {}, session);
  name_fleet(options.fleet, used->answer);
  DAYMARK_CHECK(print_answer(used->answer, options.drawing.svg, session));
  return exit_of(used->fits);
}

void add_used(CLI::App& family, Session& session) {
  auto options = std::make_shared<UsedTexts>();
  impact::ComputeBoundOptions& asked = options->asked;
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
  command->add_option("--busy", asked.busy, "Fraction of that time in which a program ran")
      ->capture_default_str();
  command->add_option("--intensity", asked.intensity,
                      "Average operations per byte of memory traffic");
  command->add_option("--energy", asked.energy_kwh, "Total energy used by the GPUs, in kWh");
  command->add_option("--declared", asked.declared, "Declared number of operations, such as 3e21");
  command
      ->add_option("--telemetry", options->telemetry,
                   "Read the GPU count, time and energy from this telemetry recording")
      ->type_name("FILE")
      ->excludes(time);
  add_drawing_options(*command, options->drawing);
  command->footer(
      "The exit status is 1 if the declaration is more than was possible, or less than telemetry "
      "counted.\n"
      "Example: daymark twin used --chip h20-sxm --chips 384 --time 30d --declared 1e23");
  session.on_run(*command, [options, &session] { return tell_used(*options, session); });
}

}  // namespace

void add_twin_losses(CLI::App& family, Session& session) {
  add_diversion(family, session);
  add_alarms(family, session);
  add_used(family, session);
}

}  // namespace daymark::cli
