#include "daymark/model/impact/grace.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/model/impact/rng.h"

namespace daymark::impact {

namespace {

constexpr int outages_drawn = 100'000;

/// Draws only the outages of a year that last longer than `least` hours, because shorter ones stop
/// no GPU.
class LongOutages {
 public:
  LongOutages(const order::Outages& outages, double least, std::uint64_t seed)
      : mean_(hours_in(outages.mean)), least_(std::max(0.0, least)), rng_(seed) {
    const double all = hours_of_year * (1 - outages.availability) / mean_;
    per_year_ = all * std::exp(-least_ / mean_);
  }

  [[nodiscard]] double per_year() const { return per_year_; }

  [[nodiscard]] double draw() { return least_ + rng_.exponential(mean_); }

  [[nodiscard]] Rng& rng() { return rng_; }

 private:
  double mean_;
  double least_;
  double per_year_ = 0;
  Rng rng_;
};

struct SimulatedRisk {
  order::LapseRisk risk;
  double first_events = 0;
  double any_events = 0;
};

/// Simulates two GPUs: one whose renewal is due just as each outage starts, and one that renews at
/// a random offset.
SimulatedRisk simulate_risk(const order::RenewalTiming& timing, const order::Outages& outages,
                            std::uint64_t seed) {
  const double renewal = hours_in(timing.renewal);
  const double lasts = hours_in(timing.validity + timing.grace);
  LongOutages drawn(outages, lasts - renewal - hours_in(outages.mean), seed);
  SimulatedRisk out;
  for (int i = 0; i < outages_drawn; ++i) {
    const double length = drawn.draw();
    const double since_renewal = drawn.rng().uniform() * renewal;
    out.first_events += length + renewal > lasts ? 1 : 0;
    out.any_events += length + since_renewal > lasts ? 1 : 0;
  }
  const double worth = drawn.per_year() / outages_drawn;
  out.risk = {-std::expm1(-out.first_events * worth), -std::expm1(-out.any_events * worth)};
  return out;
}

/// Returns the outage length, in hours, that is exceeded with the given yearly risk.
double simulate_slack(const order::Outages& outages, double risk, std::uint64_t seed) {
  const double allowed = -std::log1p(-risk);
  const double mean = hours_in(outages.mean);
  const double all = hours_of_year * (1 - outages.availability) / mean;
  LongOutages drawn(outages, mean * (std::log(all / allowed) - 2), seed);
  std::vector<double> lengths(outages_drawn);
  for (double& length : lengths)
    length = drawn.draw();
  const double longer = allowed / drawn.per_year() * outages_drawn;
  if (longer >= outages_drawn) return 0;
  const auto at = lengths.end() - 1 - static_cast<std::ptrdiff_t>(longer);
  std::ranges::nth_element(lengths, at);
  return *at;
}

Millis grace_for(const order::RenewalTiming& timing, Millis slack) {
  return std::max(Millis{}, slack - timing.validity + timing.renewal);
}

Outcome<void> check_grace(const GraceOptions& options) {
  DAYMARK_CHECK(check_timing(options.timing));
  DAYMARK_CHECK(check_value("--risk", options.risk, {1e-30, 0.5}));
  DAYMARK_CHECK(check_value("--loss", options.loss, {0, 0.99}));
  if (!options.quorum) {
    DAYMARK_CHECK(check_span("--outage", options.outages.mean));
    return check_value("--availability", options.outages.availability, {1e-6, 1});
  }
  const Quorum& quorum = *options.quorum;
  DAYMARK_CHECK(check_value("--signers", quorum.signers, {1, 64}));
  DAYMARK_CHECK(check_value("--needed", quorum.needed, {1, static_cast<double>(quorum.signers)}));
  DAYMARK_CHECK(check_span("--away", quorum.away));
  return check_value("--signer-availability", quorum.availability, {1e-6, 1});
}

void add_wanted(const GraceOptions& options, Millis slack, const order::Outages& outages,
                Estimate& out) {
  const double drawn = slack == Millis{} ? 0 : simulate_slack(outages, options.risk, options.seed);
  out.figures.push_back(
      {"slack_wanted_h", "outage length that every GPU must survive", "h", hours_in(slack), drawn});
  out.figures.push_back({"grace_wanted_h",
                         "grace period required",
                         "h",
                         hours_in(grace_for(options.timing, slack)),
                         {}});
  out.figures.push_back(
      {"revoked_runs_h",
       "longest time that a GPU then runs without a new licence",
       "h",
       hours_in(std::max(slack, options.timing.validity - options.timing.renewal) +
                options.timing.renewal),
       {}});
}

void add_risks(const GraceOptions& options, const order::LapseRisk& risk,
               const order::Outages& outages, Estimate& out) {
  const SimulatedRisk drawn = simulate_risk(options.timing, outages, options.seed);
  const std::string given = given_span("", options.timing.grace).value;
  out.figures.push_back(
      {"first_lapse_per_year",
       fmt::format("with {} of grace, yearly risk that the worst-placed GPU stops", given), "",
       risk.first_chip, drawn.risk.first_chip, tolerance_of(drawn.first_events)});
  out.figures.push_back({"lapse_per_year", "yearly risk that any given GPU stops", "",
                         risk.any_chip, drawn.risk.any_chip, tolerance_of(drawn.any_events)});
}

void add_quorum(const Quorum& quorum, const order::Outages& outages, std::uint64_t seed,
                Estimate& out) {
  out.figures.push_back({"quorum_unavailability", "fraction of time without enough signers", "",
                         unavailability(quorum), simulated_unavailability(quorum, seed)});
  out.figures.push_back(
      {"quorum_outage_h", "mean length of such a period", "h", hours_in(outages.mean), {}});
  out.given.push_back(given_number("--needed", quorum.needed));
  out.given.push_back(given_number("--signers", quorum.signers));
  out.given.push_back(given_number("--signer-availability", quorum.availability));
  out.given.push_back(given_span("--away", quorum.away));
}

std::string grace_summary(const GraceOptions& options, const order::Outages& outages,
                          Millis wanted) {
  return fmt::format(
      "If issuing is down {} of the time in outages that average {}, licences valid for {} need {} "
      "to keep the yearly risk that an outage stops a compliant GPU within 1 in {}.",
      percent_words(1 - outages.availability), span_words(outages.mean),
      span_words(options.timing.validity),
      wanted == Millis{} ? "no grace period, by this estimate,"
                         : "an estimated grace period of " + span_words(wanted),
      rounded_words(1 / options.risk));
}

report::Plot grace_plot(const GraceOptions& options, const order::Outages& outages, Millis wanted) {
  constexpr int steps = 12;
  const double most = 1.25 * std::max({hours_in(wanted), hours_in(options.timing.grace), 1.0});
  report::PlotLine first{"worst-placed GPU", {}};
  report::PlotLine any{"any given GPU", {}};
  report::PlotLine drawn{"worst-placed GPU, simulated", {}, true};
  for (int i = 0; i <= steps; ++i) {
    const double grace = most * i / steps;
    order::RenewalTiming timing = options.timing;
    timing.grace = minutes(std::llround(grace * 60));
    const auto risk = order::lapse_risk(timing, outages);
    if (!risk) continue;
    first.points.push_back({grace, risk->first_chip});
    any.points.push_back({grace, risk->any_chip});
    const SimulatedRisk one = simulate_risk(timing, outages, options.seed);
    drawn.points.push_back({grace, one.risk.first_chip});
  }
  return {.title = "Risk of stopping by grace period",
          .x = {"grace period in hours"},
          .y = {"yearly risk that a GPU stops", true},
          .lines = {std::move(first), std::move(any), std::move(drawn)},
          .marks = {hours_in(wanted)}};
}

}  // namespace

double tries_for(double loss, double risk) {
  if (loss <= 0) return 1;
  // Rounding errors must not add an attempt when the result is exact, as in 0.1^9 = 1e-9.
  constexpr double rounding = 1e-9;
  return std::max(1.0, std::ceil(std::log(risk) / std::log(loss) - rounding));
}

Outcome<Estimate> grace_answer(const GraceOptions& options) {
  DAYMARK_CHECK(check_grace(options));
  const order::Outages outages = options.quorum ? quorum_outages(*options.quorum) : options.outages;
  DAYMARK_TRY(const order::LapseRisk risk,
              about(order::lapse_risk(options.timing, outages), "simulate grace"));
  DAYMARK_TRY(const Millis slack, about(order::slack_for(outages, options.risk), "simulate grace"));

  Estimate out;
  out.question =
      "How long a grace period keeps every compliant GPU running when licences cannot be issued?";
  out.summary = grace_summary(options, outages, grace_for(options.timing, slack));
  out.given = {given_span("--renewal", options.timing.renewal),
               given_span("--validity", options.timing.validity),
               given_span("--grace", options.timing.grace), given_number("--risk", options.risk),
               given_number("--loss", options.loss)};
  if (options.quorum) {
    add_quorum(*options.quorum, outages, options.seed, out);
  } else {
    out.given.push_back(given_number("--availability", outages.availability));
    out.given.push_back(given_span("--outage", outages.mean));
  }
  add_wanted(options, slack, outages, out);
  add_risks(options, risk, outages, out);
  out.figures.push_back({"tries_wanted",
                         "renewal attempts that a GPU needs, given that some fail",
                         "",
                         tries_for(options.loss, options.risk),
                         {}});
  const double lasts = hours_in(options.timing.validity + options.timing.grace);
  out.figures.push_back({"tries_there",
                         "attempts available before it stops",
                         "",
                         std::ceil(lasts / hours_in(options.timing.renewal)) - 1,
                         {}});
  out.closed_form = "slack V-R+G = m·ln(8760·L/p), where L = (1-availability)/m outages per hour";
  out.simulation = with_seed("individual outages that are long enough to matter", options.seed);
  out.notes = {
      "An outage affects all GPUs at once, so do not multiply its risk by the number of GPUs. "
      "Failed renewal attempts are independent for each GPU, so do multiply that risk.",
      "Each hour of grace also lets a GPU run for another hour after its licence is no longer "
      "renewed. See `daymark simulate stop`."};
  out.plot = grace_plot(options, outages, grace_for(options.timing, slack));
  return out;
}

}  // namespace daymark::impact
