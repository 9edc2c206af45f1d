// What several questions of `daymark twin` ask with: how many chips, how licences are renewed, and
// how the answer is drawn.
#pragma once

#include <string>

#include "common/answer_printer.h"
#include "common/session.h"

#include "daymark/model/impact/estimate.h"
#include "daymark/order/lapse.h"

namespace daymark::cli {

/// A number of chips, or a file that lists them.
struct FleetSize {
  double chips = 10'000;
  std::string file;
  std::string words = {};  ///< what the file says; set by count_chips()
};

/// Adds --chips and --fleet; `fleet` must outlive the command.
void add_fleet_options(CLI::App& command, FleetSize& fleet);

/// Reads the file, if there is one. Errors: those of impact::read_fleet.
[[nodiscard]] Outcome<void> count_chips(FleetSize& fleet);

/// Says in the answer which file the chips are from.
void name_fleet(const FleetSize& fleet, impact::Estimate& answer);

/// Spans as they are typed.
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

/// What every question about a fleet is asked with.
struct FleetQuestion {
  FleetSize fleet;
  DrawingOptions drawing;
};

/// Asks `question` about the fleet with what else was given, and prints the answer. `asked` has
/// members `chips` and `seed`.
template <class Asked, class Question>
[[nodiscard]] Outcome<Exit> tell_of_fleet(const Question& question, Asked asked,
                                          FleetQuestion common, const Session& session) {
  DAYMARK_CHECK(count_chips(common.fleet));
  asked.chips = common.fleet.chips;
  asked.seed = common.drawing.seed;
  Outcome<impact::Estimate> answer = question(asked);
  if (answer) name_fleet(common.fleet, *answer);
  return print_answer(answer, common.drawing.svg, session);
}

}  // namespace daymark::cli
