#include "daymark/model/impact/load.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/model/impact/rng.h"

namespace daymark::impact {

namespace {

constexpr double seconds_of_day = 86'400;
constexpr double percentile = 0.99;
constexpr double millis = 1000;

/// One renewal period of a fleet's requests to a server. Times are in units of the service time.
struct RequestStream {
  std::size_t chips = 0;  ///< Each GPU sends one request per period, at a fixed offset.
  double load = 0;        ///< The server's utilisation.
};

struct SimulatedQueue {
  QueueWait wait;
  QueueWait events;  ///< The number of independent events behind each value.
};

/// Requests in the same busy period count as one event, and long queues have more weight.
QueueWait count_queues(const std::vector<double>& waits, double p99) {
  QueueWait out;
  double sum = 0;
  double squares = 0;
  double queue = 0;
  bool is_long = false;
  for (const double wait : waits) {
    queue += wait;
    is_long = is_long || (wait > 0 && wait >= p99);
    if (wait > 0) continue;
    sum += queue;
    squares += queue * queue;
    out.p99 += is_long ? 1 : 0;
    queue = 0;
    is_long = false;
  }
  out.mean = squares > 0 ? sum * sum / squares : 0;
  return out;
}

/// Draws ordered random times between 0 and `span`. Exponential gaps make sorting unnecessary.
void draw_phases(Rng& rng, double span, std::vector<double>& out) {
  double sum = 0;
  for (double& moment : out)
    moment = sum += rng.exponential(1);
  const double scale = span / (sum + rng.exponential(1));
  for (double& moment : out)
    moment *= scale;
}

/// Simulates each request. The first period warms up the queue, and the second is measured.
SimulatedQueue simulate_requests(const RequestStream& stream, std::uint64_t seed) {
  constexpr std::size_t requests_wanted = 150'000;
  Rng rng(seed);
  const double period = static_cast<double>(stream.chips) / stream.load;
  std::vector<double> phases(stream.chips);
  std::vector<double> waits;
  while (waits.size() < requests_wanted) {
    draw_phases(rng, period, phases);
    double free = 0;
    for (const double phase : phases)
      free = std::max(free, phase) + 1;
    for (const double phase : phases) {
      const double asked = phase + period;
      waits.push_back(std::max(0.0, free - asked));
      free = std::max(free, asked) + 1;
    }
  }
  SimulatedQueue out;
  for (const double wait : waits)
    out.wait.mean += wait / static_cast<double>(waits.size());
  std::vector<double> sorted = waits;
  const std::size_t at = sorted.size() - sorted.size() / 100 - 1;
  std::ranges::nth_element(sorted, sorted.begin() + static_cast<std::ptrdiff_t>(at));
  out.wait.p99 = sorted[at];
  out.events = count_queues(waits, out.wait.p99);
  return out;
}

/// A large fleet is simulated by a subset that has the same total request rate.
std::size_t drawn_chips(double chips) {
  constexpr double most = 150'000;
  return static_cast<std::size_t>(std::min(chips, most));
}

double renewals_per_s(const LoadOptions& options) {
  return options.chips / seconds_in(options.renewal);
}

Outcome<void> check_load(const LoadOptions& options) {
  DAYMARK_CHECK(check_count("--gpus", options.chips, chip_limits));
  DAYMARK_CHECK(check_span("--renewal", options.renewal));
  DAYMARK_CHECK(check_span("--issue-every", options.issue_every));
  DAYMARK_CHECK(check_count("--signers", options.signers, {1, 64}));
  DAYMARK_CHECK(check_value("--capacity", options.capacity_per_s, {1e-3, 1e9}));
  DAYMARK_CHECK(check_count("--beacons-per-renewal", options.landmarks, {1, 1000}));
  return check_count("--packets", options.probes, {1, 1000});
}

void add_authority(const LoadOptions& options, Estimate& out) {
  const double rate = renewals_per_s(options);
  const double entries = rate * seconds_of_day;
  const double batches = seconds_of_day / seconds_in(options.issue_every);
  constexpr double hash_bytes = 32;
  const double levels = std::ceil(std::log2(std::max(entries * days_of_year, 1.0)));
  out.figures = {
      {"renewals_per_s", "licence renewals", "/s", rate, {}},
      {"signatures_per_s",
       "signatures, if each licence is signed separately",
       "/s",
       rate * options.signers,
       {}},
      {"entries_per_day",
       "log entries, if each licence is logged separately",
       "a day",
       entries,
       {}},
      {"proof_bytes",
       "inclusion proof size after a year of such entries",
       "bytes",
       levels * hash_bytes,
       {}},
      {"batch_signatures_per_day",
       "signatures, with batches",
       "a day",
       batches * options.signers,
       {}},
      {"batch_entries_per_day", "log entries, with batches", "a day", batches, {}},
      {"probes_per_s",
       "packets to all beacons",
       "/s",
       rate * options.landmarks * options.probes,
       {}},
      {"landmark_probes_per_s", "packets to each landmark", "/s", rate * options.probes, {}},
      {"burst_wait_s",
       "longest wait if all GPUs renew at once",
       "s",
       options.chips / options.capacity_per_s,
       {}},
  };
}

/// Adds the waiting times from the M/D/1 formula and from a simulation of the fleet.
void add_waits(const LoadOptions& options, Estimate& out) {
  const double load = renewals_per_s(options) / options.capacity_per_s;
  const double service_ms = millis / options.capacity_per_s;
  const QueueWait formula = random_arrivals_wait(load);
  const SimulatedQueue drawn = simulate_requests({drawn_chips(options.chips), load}, options.seed);
  const double tolerance = tolerance_of(drawn.events.mean);
  // Below one service time the percentile is too sensitive to compare: 1% of the requests can move
  // it across the whole range.
  const double tail_tolerance = formula.p99 < 1 ? 1 : tolerance_of(drawn.events.p99);
  out.figures.push_back({"wait_mean_ms", "mean wait for a renewal", "ms", formula.mean * service_ms,
                         drawn.wait.mean * service_ms, tolerance});
  out.figures.push_back({"wait_p99_ms", "99th percentile wait for a renewal", "ms",
                         formula.p99 * service_ms, drawn.wait.p99 * service_ms, tail_tolerance});
  if (!out.agrees()) {
    out.notes.emplace_back(
        "The formula assumes random arrivals. GPUs actually renew once per period, so a busy "
        "server has a shorter queue than the formula predicts.");
  }
}

report::Plot load_plot(const LoadOptions& options) {
  constexpr int steps = 98;
  constexpr int drawn_steps = 7;
  const double service_ms = millis / options.capacity_per_s;
  report::PlotLine formula{"random requests (M/D/1)", {}};
  for (int i = 1; i <= steps; ++i) {
    const double load = static_cast<double>(i) / 100;
    formula.points.push_back({load * 100, random_arrivals_wait(load).mean * service_ms});
  }
  report::PlotLine drawn{"simulated fleet", {}, true};
  for (int i = 0; i <= drawn_steps; ++i) {
    const double load = i == drawn_steps ? 0.98 : 0.3 + 0.1 * i;
    const RequestStream stream{drawn_chips(options.chips), load};
    const double wait = simulate_requests(stream, options.seed).wait.mean;
    drawn.points.push_back({load * 100, wait * service_ms});
  }
  report::Plot out{.title = "Waiting time for a renewal at the authority",
                   .x = {"capacity used, in %"},
                   .y = {"mean wait in ms", true},
                   .lines = {formula, drawn}};
  out.marks = {renewals_per_s(options) / options.capacity_per_s * 100};
  return out;
}

}  // namespace

QueueWait random_arrivals_wait(double load) {
  if (load <= 0) return {};
  QueueWait out{.mean = load / (2 * (1 - load))};
  // Within the first service time the distribution is (1-load)·exp(load·t).
  out.p99 = std::max(0.0, std::log(percentile / (1 - load)) / load);
  if (out.p99 <= 1) return out;
  // Beyond that, the tail falls as exp(-decay·t), where load·(exp(decay)-1) = decay.
  double decay = 2 * (1 - load) / load;
  for (int i = 0; i < 60; ++i) {
    const double grown = load * std::exp(decay);
    decay -= (grown - load - decay) / (grown - 1);
  }
  const double tail = (1 - load) / (load * std::exp(decay) - 1);
  out.p99 = std::log(tail / (1 - percentile)) / decay;
  return out;
}

Outcome<Estimate> load_answer(const LoadOptions& options) {
  DAYMARK_CHECK(check_load(options));
  Estimate out;
  out.question = "What load does the fleet put on the authority, the log and the beacons?";
  out.summary = fmt::format(
      "A fleet of {} whose licences are renewed every {} sends the licensing authority an "
      "estimated {} requests a second, against an assumed capacity of {} a second.",
      count_words(options.chips, "GPU"), span_words(options.renewal),
      rounded_words(renewals_per_s(options)), rounded_words(options.capacity_per_s));
  out.given = {given_number("--gpus", options.chips),
               given_span("--renewal", options.renewal),
               given_span("--issue-every", options.issue_every),
               given_number("--signers", options.signers),
               given_number("--capacity", options.capacity_per_s),
               given_number("--beacons-per-renewal", options.landmarks),
               given_number("--packets", options.probes)};
  out.closed_form =
      "N/R renewals, n·N/R signatures, 32·ceil(log2(entries)) bytes of proof, N·l·k/R packets; "
      "wait of M/D/1: rho/(2·mu·(1-rho))";
  add_authority(options, out);
  if (renewals_per_s(options) < options.capacity_per_s) {
    add_waits(options, out);
    out.simulation =
        with_seed("individual renewals, with each GPU on its own schedule", options.seed);
  } else {
    out.notes.emplace_back(
        "Requests arrive faster than the authority can serve them, so the queue grows without "
        "limit.");
  }
  out.plot = load_plot(options);
  return out;
}

}  // namespace daymark::impact
