// daymark usage telemetry: calculates GPU time, energy and bounds on operations from telemetry.
#include <cmath>
#include <iostream>

#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/options.h"
#include "usage/telemetry_options.h"

#include "daymark/usage/account/account.h"

namespace daymark::cli {

namespace {

struct UsageOptions {
  std::string file;
  std::string chip;
  bool names_peak = false;  ///< --peak-tera-ops was given.
  double gap_seconds = 10;
  std::string interval = "1m";
  TelemetryArguments telemetry;
  usage::AccountOptions account;
};

/// The peak comes from the options, or else from the model named in the telemetry.
/// Without a model, the highest peak in the catalogue is an upper bound.
Outcome<void> choose_peak(UsageOptions& options) {
  usage::AccountOptions& account = options.account;
  const bool names_clock = account.peak_clock_mhz > 0;
  if (!options.chip.empty()) {
    DAYMARK_TRY(account.peak_tera_ops, known_peak(options.chip));
    DAYMARK_TRY(const usage::AccountOptions known, account_options_of(options.chip));
    if (!names_clock) account.peak_clock_mhz = known.peak_clock_mhz;
    account.is_peak_upper_bound = known.is_peak_upper_bound;
  } else if (!options.names_peak) {
    DAYMARK_TRY(const usage::PeakOfModel peak_of, peaks_of_models());
    account.peak_of = [peak_of, clock_mhz = account.peak_clock_mhz](const std::string& model) {
      std::optional<usage::ChipPeak> peak = peak_of(model);
      if (peak && !peak->is_upper_bound && clock_mhz > 0) peak->clock_mhz = clock_mhz;
      return peak;
    };
    DAYMARK_TRY(const usage::AccountOptions unknown, account_options_of(""));
    account.peak_tera_ops = unknown.peak_tera_ops;
    account.is_peak_upper_bound = true;
    account.peak_clock_mhz = 0;
  }
  return {};
}

Outcome<Exit> account(UsageOptions options, const Session& session) {
  DAYMARK_CHECK(choose_peak(options));
  options.account.gap = Millis{std::llround(options.gap_seconds * 1000)};
  options.account.keeps_intervals = session.json();
  DAYMARK_TRY(options.account.interval, duration_argument("--interval", options.interval));
  DAYMARK_TRY(options.account.telemetry, options.telemetry.parse());
  DAYMARK_TRY(const usage::Account result, usage::account_file(options.file, options.account));
  if (session.json()) {
    // The intervals of a long recording are too many to hold as one text.
    usage::write_json(result, options.file, std::cout);
    std::cout << '\n' << std::flush;
  } else {
    session.print_text("", usage::to_text(result, options.file, session.language()));
  }
  return Exit::success;
}

}  // namespace

void define_usage_telemetry(CLI::App& command, Session& session) {
  auto options = std::make_shared<UsageOptions>();
  add_required(command, "file", options->file,
               "Telemetry file from Daymark, nvidia-smi, dcgmi, amd-smi, rocm-smi, npu-smi, "
               "Grafana or Prometheus");
  CLI::Option* peak =
      command.add_option("--peak-tera-ops", options->account.peak_tera_ops,
                         "Peak performance of one GPU, in 10^12 operations per second (default: "
                         "that of the model named in the telemetry)");
  command
      .add_option("--gpu-model", options->chip,
                  "Take the peak performance from this catalogue model, for example h100-sxm or "
                  "\"NVIDIA H20\"")
      ->excludes(peak);
  command.add_option("--peak-clock-mhz", options->account.peak_clock_mhz,
                     "Clock speed in MHz at which the GPU reaches its peak. It narrows the bounds "
                     "if the telemetry includes clock speeds (default: from the catalogue)");
  add_with_default(
      command, "--gap-seconds", options->gap_seconds,
      "Treat the time between two samples as unknown if they are more than this many seconds apart")
      ->check(CLI::Range(0.001, 86'400.0));
  add_with_default(command, "--interval", options->interval,
                   "Length of the intervals listed in JSON");
  options->telemetry.add_to(command);
  command.footer(
      "Example: daymark usage telemetry data/telemetry/h100_nanogpt_baseline.csv --gpu-model "
      "h100-sxm");
  session.on_run(command, [options, peak, &session] {
    options->names_peak = peak->count() > 0;
    return account(*options, session);
  });
}

}  // namespace daymark::cli
