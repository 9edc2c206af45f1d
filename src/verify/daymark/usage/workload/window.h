// What one chip did in a span of time, in figures that don't depend on its model or power limit.
#pragma once

#include <optional>
#include <vector>

#include "daymark/usage/telemetry.h"

namespace daymark::workload {

/// Length of a window.
inline constexpr Millis window_length = seconds(30);

/// What tells workloads apart. Both compare with the time in which any program ran.
struct Features {
  std::optional<double> memory;  ///< time in which memory was read or written, as a share of it
  std::optional<double> tensor;  ///< time in which the tensor pipes worked, as a share of it
};

struct Window {
  /// Share of the samples in which a program ran; none where that was not recorded.
  std::optional<double> working;
  /// Share of the samples with the power of work and no utilisation: a sensor is stuck.
  double contradicted = 0;
  Features figures;  ///< of the samples in which a program ran
  double tensor_active = 0;
  /// Seconds between swings of the power, where these come back regularly.
  std::optional<double> rhythm_seconds;
};

/// Cuts the samples of one chip, which come in order of time, into windows. Not thread-safe.
class WindowMeter {
 public:
  /// The window that the sample is the first one behind.
  [[nodiscard]] std::optional<Window> add(const usage::Sample& sample);

  /// The last window, however short; none without a sample.
  [[nodiscard]] std::optional<Window> finish();

 private:
  /// Sum and number of values that are there.
  struct Mean {
    double sum = 0;
    double count = 0;

    void add(const std::optional<double>& value);
    [[nodiscard]] std::optional<double> value() const;
  };

  void take(const usage::Sample& sample);
  [[nodiscard]] std::optional<double> rhythm_seconds() const;

  std::int64_t number_ = 0;  ///< of the window
  Millis first_;
  Millis last_;
  double samples_ = 0;
  double with_utilisation_ = 0;
  double working_ = 0;
  double contradicted_ = 0;
  Mean busy_;
  Mean memory_;
  Mean tensor_;
  std::vector<double> watts_;
};

}  // namespace daymark::workload
