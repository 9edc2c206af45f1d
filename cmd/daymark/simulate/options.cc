#include "simulate/options.h"

#include "common/arguments.h"
#include "common/options.h"

#include "daymark/model/impact/fleet_file.h"

namespace daymark::cli {

void add_fleet_options(CLI::App& command, FleetSize& fleet) {
  CLI::Option* const chips =
      add_with_default(command, "--gpus", fleet.chips, "Number of GPUs in the fleet");
  CLI::Option* const file =
      command
          .add_option("--inventory", fleet.file, "Count the GPUs in this inventory file instead")
          ->type_name("FILE")
          ->excludes(chips);
  add_inventory_options(command, fleet.inventory, file);
}

Outcome<void> count_chips(FleetSize& fleet, const Session& session) {
  if (fleet.file.empty()) return {};
  DAYMARK_TRY(const census::ReadOptions reading, read_options_of(fleet.inventory, session));
  DAYMARK_TRY(const impact::FleetFile read, impact::read_fleet(fleet.file, reading));
  DAYMARK_CHECK(save_mappings(fleet.inventory, read.mappings));
  fleet.chips = read.chips;
  fleet.words = impact::to_words(read);
  fleet.report = report_inventory(fleet.file, read.summary, read.mappings, session);
  fleet.report.text = "\nRead from " + fleet.file + ":\n" + fleet.report.text;
  return {};
}

void note_fleet_file(const FleetSize& fleet, impact::Estimate& answer) {
  if (fleet.file.empty()) return;
  answer.given.push_back({"--inventory", fleet.file});
  answer.notes.push_back(fleet.file + ": " + fleet.words + ".");
}

void add_timing_options(CLI::App& command, TimingTexts& texts) {
  add_with_default(command, "--renewal", texts.renewal,
                   "Time between licence renewals of a GPU (R)");
  add_with_default(command, "--validity", texts.validity, "How long a licence is valid (V)");
  add_with_default(command, "--grace", texts.grace, "Grace period, in powered-on time (G)");
}

Outcome<order::RenewalTiming> timing_of(const TimingTexts& texts) {
  order::RenewalTiming out;
  DAYMARK_TRY(out.renewal, duration_argument("--renewal", texts.renewal));
  DAYMARK_TRY(out.validity, duration_argument("--validity", texts.validity));
  DAYMARK_TRY(out.grace, duration_argument("--grace", texts.grace));
  return out;
}

void add_drawing_options(CLI::App& command, DrawingOptions& options) {
  add_seed_option(command, options.seed);
  add_svg_option(command, options.svg, "a chart of the estimate");
}

}  // namespace daymark::cli
