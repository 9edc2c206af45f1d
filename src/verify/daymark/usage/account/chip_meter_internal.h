// The meter of one chip: from samples to intervals.
#pragma once

#include <map>
#include <vector>

#include "daymark/usage/account/account.h"

namespace daymark::usage {

/// Measures one chip's energy with its counter. While the counter is missing or stands still, power
/// over time takes its place, and that energy is deducted if the counter catches up.
class EnergyMeter {
 public:
  explicit EnergyMeter(const Sample& first) : counter_(first.energy_joules), moved_at_(first.at) {}

  /// Joules between two samples, never negative.
  [[nodiscard]] double step(const Sample& from, const Sample& to);

  [[nodiscard]] double integrated() const { return integrated_; }

  [[nodiscard]] std::optional<double> counted() const {
    return counter_ ? std::optional(counted_) : std::nullopt;
  }

  [[nodiscard]] std::uint64_t resets() const { return resets_; }

  [[nodiscard]] bool counts_millijoules() const { return worth_ < 1; }

 private:
  [[nodiscard]] double measure(const Sample& from, const Sample& to);
  [[nodiscard]] double stand_in(Millis now, double by_power);
  void judge_unit(double moved, double by_power);

  std::optional<double> counter_;  ///< as it was read
  Millis moved_at_;
  double worth_ = 1;  ///< joules of one count
  bool judged_ = false;
  double integrated_ = 0;
  double counted_ = 0;
  double pending_ = 0;   ///< From power, during a standstill that is still too short to count.
  double advanced_ = 0;  ///< Taken from power since the counter last moved.
  double excess_ = 0;    ///< Taken from power beyond what the counter confirmed; deducted later.
  std::uint64_t resets_ = 0;
};

class ChipMeter {
 public:
  ChipMeter(const AccountOptions& options, const Sample& first);

  /// Appends the intervals that the sample completes. Errors: errc::telemetry_order.
  [[nodiscard]] Result<void> add(const Sample& sample, std::vector<UsageInterval>& out);

  /// How many intervals a sample at `time` would complete.
  [[nodiscard]] std::size_t intervals_until(Millis time) const;

  /// Completes the last interval, however short.
  void close(std::vector<UsageInterval>& out);

  [[nodiscard]] ChipAccount summary() const;

 private:
  /// What is so between two samples, in 10^12 operations a second.
  struct Rates {
    double low = 0;
    double high = 0;
    Basis basis = Basis::nothing;
  };

  struct Step {
    Millis until;
    Rates rates;
    double joules = 0;
    std::optional<double> busy;
    bool is_idle = false;
  };

  struct Open {
    Millis start;
    double low = 0;
    double high = 0;
    double joules = 0;
    Basis basis = Basis::tensor_activity;
    Activity activity;
    double busy_millis = 0;  ///< Activity::busy before it is rounded.
  };

  /// The steps between samples whose lengths are within a factor of two.
  struct StepClass {
    std::int64_t count = 0;
    Millis time;
    GapEstimate in_gaps;
  };

  void count_step(const Sample& to, double joules);
  [[nodiscard]] bool is_unknown(const Sample& to) const;
  [[nodiscard]] ClockRange clock_until(const Sample& to) const;
  void add_unknown(const UnknownSpan& span);
  [[nodiscard]] Rates rates(const Sample& to) const;
  void note(const Sample& to, const Rates& rates);
  void spread(const Step& step, std::vector<UsageInterval>& out);

  AccountOptions options_;
  Sample last_;
  Millis at_;
  Open open_;
  double joules_carried_ = 0;
  EnergyMeter energy_;
  ChipAccount summary_;
  std::map<unsigned, StepClass> steps_;  ///< By the number of bits in their milliseconds.
};

}  // namespace daymark::usage
