#include "daymark/model/impact/recovery.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/model/impact/rng.h"

namespace daymark::impact {

namespace {

/// Times are in hours, and rates in GPUs per hour.
struct Recovery {
  double chips = 0;
  double renewal = 0;
  double outage = 0;
  double capacity = 0;

  [[nodiscard]] double rate() const { return chips / renewal; }

  /// The renewals that were missed by the end of the outage.
  [[nodiscard]] double missed() const { return chips * std::min(1.0, outage / renewal); }

  [[nodiscard]] double drain() const { return missed() / (capacity - rate()); }
};

struct SimulatedRecovery {
  double drain = 0;    ///< Time from the end of the outage until the queue is empty.
  double missed = 0;   ///< Length of the queue at the end of the outage.
  double stopped = 0;  ///< GPUs whose licence lapsed before they were served.
  report::PlotLine queue{"simulated", {}, true};
};

/// Requests are served in order, and each GPU renews again one period after it was served, so the
/// order of the GPUs never changes.
class RecoverySimulation {
 public:
  RecoverySimulation(const Recovery& model, double lifetime, std::uint64_t seed)
      : model_(model), lifetime_(lifetime), requests_(static_cast<std::size_t>(model.chips)) {
    Rng rng(seed);
    for (double& request : requests_)
      request = rng.uniform() * model.renewal;
    std::ranges::sort(requests_);
    out_.missed =
        static_cast<double>(std::ranges::upper_bound(requests_, model.outage) - requests_.begin());
  }

  SimulatedRecovery run() {
    const std::size_t chips = requests_.size();
    // The queue empties within this many turns, unless the server has almost no spare capacity.
    constexpr std::size_t turns_max = 20'000'000;
    double free = model_.outage;
    for (std::size_t turn = 0; turn < turns_max; ++turn) {
      double& request = requests_[turn % chips];
      if (request > free) break;
      free += 1 / model_.capacity;
      // The GPU got its last licence one period before this request.
      const double lapse = request - model_.renewal + lifetime_;
      out_.stopped += turn < chips && free > lapse ? 1 : 0;
      request = free + model_.renewal;
      if (turn % (chips / dots + 1) == 0) note_queue(turn, free);
    }
    out_.drain = free - model_.outage;
    return std::move(out_);
  }

 private:
  static constexpr std::size_t dots = 24;

  /// Records how many GPUs are waiting at `now`. The request times are sorted, starting at the next
  /// turn and wrapping around.
  void note_queue(std::size_t turn, double now) {
    const auto next =
        requests_.begin() + static_cast<std::ptrdiff_t>((turn + 1) % requests_.size());
    const auto before = std::upper_bound(requests_.begin(), next, now) - requests_.begin();
    const auto after = std::upper_bound(next, requests_.end(), now) - next;
    out_.queue.points.push_back({now, static_cast<double>(before + after)});
  }

  Recovery model_;
  double lifetime_;  ///< The validity of a licence plus the grace period.
  std::vector<double> requests_;
  SimulatedRecovery out_;
};

/// A large fleet is simulated by a subset, with the server's capacity scaled down to match.
Recovery simulated_subset(const Recovery& whole) {
  constexpr double most = 500'000;
  const double share = std::min(1.0, most / whole.chips);
  return {whole.chips * share, whole.renewal, whole.outage, whole.capacity * share};
}

report::Plot recovery_plot(const Recovery& model, report::PlotLine drawn, double scale) {
  const double full = std::min(model.renewal, model.outage);
  const double end = model.outage + model.drain();
  report::PlotLine formula{"formula", {{0, 0}, {full, model.missed()}}};
  formula.points.push_back({model.outage, model.missed()});
  formula.points.push_back({end, 0});
  for (report::PlotPoint& point : drawn.points)
    point.y *= scale;
  return {.title = "GPUs waiting for a licence",
          .x = {"hours since issuing failed"},
          .y = {"GPUs"},
          .lines = {std::move(formula), std::move(drawn)},
          .marks = {model.outage}};
}

Outcome<void> check_recovery(const RecoveryOptions& options) {
  DAYMARK_CHECK(check_count("--gpus", options.chips, chip_limits));
  DAYMARK_CHECK(check_span("--outage", options.outage));
  DAYMARK_CHECK(check_timing(options.timing));
  const double rate = options.chips / seconds_in(options.timing.renewal);
  // If the capacity only equalled the request rate, the queue would never empty.
  return check_value("--capacity", options.capacity_per_s, {rate * 1.001, 1e9});
}

}  // namespace

Outcome<Estimate> recovery_answer(const RecoveryOptions& options) {
  DAYMARK_CHECK(check_recovery(options));
  DAYMARK_TRY(const order::LapseTimes times, order::lapse_times(options.timing));
  const double per_hour = options.capacity_per_s * seconds_in(hours(1));
  const Recovery model{options.chips, hours_in(options.timing.renewal), hours_in(options.outage),
                       per_hour};
  const Recovery part = simulated_subset(model);
  const double scale = model.chips / part.chips;
  SimulatedRecovery drawn = RecoverySimulation(part, hours_in(times.last), options.seed).run();
  const double stopped = model.chips * order::share_stopped(times, options.outage);

  Estimate out;
  out.question = "How long does the authority need to clear its backlog after an outage?";
  out.summary = fmt::format(
      "In a simulation of {}, a licensing authority that serves {} a second clears its backlog {} "
      "after an outage of {}, and {} for lack of a licence.",
      count_words(options.chips, "GPU"), count_words(options.capacity_per_s, "renewal"),
      time_words(drawn.drain * seconds_in(hours(1))), span_words(options.outage),
      drawn.stopped == 0 ? "no GPU stops"
                         : percent_words(drawn.stopped / part.chips) + " of the GPUs stop");
  out.given = {given_number("--gpus", options.chips),
               given_span("--outage", options.outage),
               given_number("--capacity", options.capacity_per_s),
               given_span("--renewal", options.timing.renewal),
               given_span("--validity", options.timing.validity),
               given_span("--grace", options.timing.grace)};
  out.figures = {{"waiting_chips", "GPUs waiting when issuing resumes", "", model.missed(),
                  drawn.missed * scale, tolerance_of(drawn.missed)},
                 {"drain_h", "time to clear the backlog", "h", model.drain(), drawn.drain,
                  tolerance_of(drawn.missed)},
                 {"stopped_chips", "GPUs that stopped in the meantime", "", stopped,
                  drawn.stopped * scale, tolerance_of(drawn.stopped)}};
  out.closed_form = "N·min(1, D/R) GPUs wait; they are served in N·min(1, D/R)/(mu - N/R)";
  out.simulation = with_seed("individual GPUs, served in order of arrival", options.seed);
  if (!out.figures[1].agrees()) {
    out.notes.emplace_back(
        "The formula assumes that GPUs keep renewing at their usual rate while the backlog is "
        "served. A GPU that has just been served waits a full period, so the backlog clears "
        "sooner.");
  }
  if (!out.figures[2].agrees()) {
    out.notes.emplace_back(
        "The formula counts only the GPUs that stopped during the outage. Others stop while they "
        "wait in the queue afterwards.");
  }
  if (stopped == 0) {
    out.notes.push_back(fmt::format("No GPU stops in an outage of less than {}.",
                                    given_span("", times.first).value));
  }
  out.plot = recovery_plot(model, std::move(drawn.queue), scale);
  return out;
}

}  // namespace daymark::impact
