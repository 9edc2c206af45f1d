#include "twin/timing_fleet.h"

#include "common/arguments.h"

#include "daymark/model/impact/fleet_file.h"

namespace daymark::cli {

void add_fleet_options(CLI::App& command, FleetSize& fleet) {
  CLI::Option* const chips =
      command.add_option("--chips", fleet.chips, "Number of GPUs in the fleet")
          ->capture_default_str();
  command
      .add_option("--fleet", fleet.file,
                  "Count the GPUs in this table instead (one row per machine, model or GPU)")
      ->type_name("FILE")
      ->excludes(chips);
}

Outcome<void> count_chips(FleetSize& fleet) {
  if (fleet.file.empty()) return {};
  DAYMARK_TRY(const impact::FleetFile read, impact::read_fleet(fleet.file));
  fleet.chips = read.chips;
  fleet.words = impact::to_words(read);
  return {};
}

void note_fleet_file(const FleetSize& fleet, impact::Estimate& answer) {
  if (fleet.file.empty()) return;
  answer.given.push_back({"--fleet", fleet.file});
  answer.notes.push_back(fleet.file + ": " + fleet.words + ".");
}

void add_timing_options(CLI::App& command, TimingTexts& texts) {
  command.add_option("--renewal", texts.renewal, "Time between licence renewals of a GPU (R)")
      ->capture_default_str();
  command.add_option("--validity", texts.validity, "How long a licence is valid (V)")
      ->capture_default_str();
  command.add_option("--grace", texts.grace, "Grace period, in powered-on time (G)")
      ->capture_default_str();
}

Outcome<order::RenewalTiming> timing_of(const TimingTexts& texts) {
  order::RenewalTiming out;
  DAYMARK_TRY(out.renewal, duration_argument("--renewal", texts.renewal));
  DAYMARK_TRY(out.validity, duration_argument("--validity", texts.validity));
  DAYMARK_TRY(out.grace, duration_argument("--grace", texts.grace));
  return out;
}

void add_drawing_options(CLI::App& command, DrawingOptions& options) {
  command.add_option("--seed", options.seed, "Random seed for the simulation")
      ->capture_default_str();
  add_svg_option(command, options.svg);
}

}  // namespace daymark::cli
