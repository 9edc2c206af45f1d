// daymark simulate timing: calculates when GPUs stop without new licences, and the risk that an
// outage stops them.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include "simulate/options.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/order/lapse.h"
#include "daymark/report/timing_chart.h"

namespace daymark::cli {

namespace {

struct TimingOptions {
  TimingTexts timing;
  std::string outage = "1h";
  double availability = 0.9999;
  double risk = 1e-9;
  std::string svg_file;
};

struct TimingAnswer {
  order::LapseTimes times;
  order::LapseRisk risk;
  Millis slack_wanted;
};

Outcome<TimingAnswer> calculate_timing(const TimingOptions& options) {
  DAYMARK_TRY(const order::RenewalTiming timing, timing_of(options.timing));
  order::Outages outages{options.availability, {}};
  DAYMARK_TRY(outages.mean, duration_argument("--outage", options.outage));
  TimingAnswer out;
  DAYMARK_TRY(out.times, about(order::lapse_times(timing), "simulate timing"));
  DAYMARK_TRY(out.risk, about(order::lapse_risk(timing, outages), "simulate timing"));
  DAYMARK_TRY(out.slack_wanted, about(order::slack_for(outages, options.risk), "simulate timing"));
  return out;
}

double in_hours(Millis span) {
  constexpr double millis_per_hour = 3'600'000;
  return static_cast<double>(span.value) / millis_per_hour;
}

nlohmann::ordered_json timing_json(const TimingOptions& options, const TimingAnswer& answer) {
  const nlohmann::ordered_json lapse{{"worst_phase", answer.risk.first_chip},
                                     {"random_phase", answer.risk.any_chip}};
  return {{"first_stop_h", in_hours(answer.times.first)},
          {"median_stop_h", in_hours(answer.times.median)},
          {"last_stop_h", in_hours(answer.times.last)},
          {"slack_h", in_hours(answer.times.first)},
          {"lapse_per_year", lapse},
          {"risk_wanted", options.risk},
          {"slack_wanted_h", in_hours(answer.slack_wanted)}};
}

std::string timing_text(const TimingOptions& options, const TimingAnswer& answer) {
  const bool enough = answer.times.first >= answer.slack_wanted;
  return fmt::format(
      "If no more licences are issued, the first GPU stops after {:.1f} h, half have stopped after "
      "{:.1f} h, and the last stops after {:.1f} h.\n"
      "Every GPU survives an outage of {:.1f} h (the slack). A GPU whose licence is deliberately "
      "not renewed also keeps running that long.\n"
      "With availability {} and a mean outage of {}, the probability that a compliant GPU lapses "
      "within a year is\n"
      "  {:.2g} (at a random point in its renewal cycle) or {:.2g} (at the worst point). All GPUs "
      "lapse together, so do not multiply this by their number.\n"
      "For a yearly risk of {:.2g}, the slack must be {:.1f} h. The current slack is {}.\n",
      in_hours(answer.times.first), in_hours(answer.times.median), in_hours(answer.times.last),
      in_hours(answer.times.first), options.availability, options.outage, answer.risk.any_chip,
      answer.risk.first_chip, options.risk, in_hours(answer.slack_wanted),
      enough ? "enough" : "too short");
}

Outcome<Exit> timing(const TimingOptions& options, const Session& session) {
  DAYMARK_TRY(const TimingAnswer answer, calculate_timing(options));
  if (!options.svg_file.empty()) {
    const std::string picture = report::timing_chart(answer.times);
    DAYMARK_CHECK(write_text(options.svg_file, picture));
  }
  session.print(timing_json(options, answer), timing_text(options, answer));
  return Exit::success;
}

}  // namespace

void define_simulate_timing(CLI::App& command, Session& session) {
  auto options = std::make_shared<TimingOptions>();
  add_timing_options(command, options->timing);
  add_with_default(command, "--availability", options->availability,
                   "Fraction of the time in which licences can be issued (0 to 1)");
  add_with_default(command, "--outage", options->outage, "Mean duration of an outage");
  add_with_default(command, "--risk", options->risk, "Acceptable probability of a lapse per year");
  add_svg_option(command, options->svg_file, "a chart of the share of GPUs still running");
  command.footer(
      "Example: daymark simulate timing --renewal 6h --validity 24h --grace 48h --availability "
      "0.9999 --outage 1h");
  session.on_run(command, [options, &session] { return timing(*options, session); });
}

}  // namespace daymark::cli
