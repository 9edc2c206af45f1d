// Options that several `daymark simulate` commands share: the fleet size, the licence timing, the
// seed and the chart.
#pragma once

#include <string>

#include "common/answer_printer.h"
#include "common/session.h"

#include "daymark/model/impact/estimate.h"
#include "daymark/order/lapse.h"

namespace daymark::cli {

/// A number of GPUs, or a file that lists them.
struct FleetSize {
  double chips = 10'000;
  std::string file;
  std::string words = {};  ///< A description of the file, set by count_chips().
  InventoryOptions inventory = {};
  InventoryReport report = {};  ///< Set by count_chips().
};

/// Adds --gpus, --inventory and the options for reading that file; `fleet` must outlive the
/// command.
void add_fleet_options(CLI::App& command, FleetSize& fleet);

/// Reads the file, if there is one. Errors: those of impact::read_fleet.
[[nodiscard]] Outcome<void> count_chips(FleetSize& fleet, const Session& session);

/// Adds a note about the fleet file, if one was given.
void note_fleet_file(const FleetSize& fleet, impact::Estimate& answer);

/// Durations as the user typed them.
struct TimingTexts {
  std::string renewal = "6h";
  std::string validity = "24h";
  std::string grace = "48h";
};

/// Adds --renewal, --validity and --grace; `texts` must outlive the command.
void add_timing_options(CLI::App& command, TimingTexts& texts);

/// Errors: errc::usage_wrong with the option.
[[nodiscard]] Outcome<order::RenewalTiming> timing_of(const TimingTexts& texts);

/// --seed and --svg.
struct DrawingOptions {
  std::uint64_t seed = 1;
  std::string svg;
};

/// `options` must outlive the command.
void add_drawing_options(CLI::App& command, DrawingOptions& options);

/// The options of every command that models a fleet.
struct FleetArguments {
  FleetSize fleet;
  DrawingOptions drawing;
};

/// Sets `inputs.chips` and `inputs.seed` from `common`, calls `estimate` and prints the result.
template <class Inputs, class Estimator>
[[nodiscard]] Outcome<Exit> print_fleet_estimate(const Estimator& estimate, Inputs inputs,
                                                 FleetArguments common, const Session& session) {
  DAYMARK_CHECK(count_chips(common.fleet, session));
  inputs.chips = common.fleet.chips;
  inputs.seed = common.drawing.seed;
  Outcome<impact::Estimate> answer = estimate(inputs);
  if (answer) note_fleet_file(common.fleet, *answer);
  return print_answer(answer, common.drawing.svg, session, common.fleet.report);
}

}  // namespace daymark::cli
