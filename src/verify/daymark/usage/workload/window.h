// Summarises a GPU's telemetry in fixed time windows, using features that do not depend on its
// model or power limit.
#pragma once

#include <optional>
#include <vector>

#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::workload {

inline constexpr Millis window_length = seconds(30);

/// The features that distinguish workloads. Both are fractions of the time in which a program ran.
struct Features {
  std::optional<double> memory;  ///< Time in which memory was read or written.
  std::optional<double> tensor;  ///< Time in which the tensor cores were active.
};

struct Window {
  /// The fraction of samples in which a program ran. Absent if utilisation was not recorded.
  std::optional<double> working;
  /// The fraction of samples with high power but no utilisation, which indicates a stuck sensor.
  double contradicted = 0;
  Features figures;  ///< Calculated from the samples in which a program ran.
  double tensor_active = 0;
  /// The period of the power draw in seconds, if it oscillates regularly.
  std::optional<double> rhythm_seconds;
};

/// Splits the samples of one GPU into windows. Samples must be in time order. Not thread-safe.
class WindowMeter {
 public:
  /// Returns the previous window if this sample starts a new one.
  [[nodiscard]] std::optional<Window> add(const usage::Sample& sample);

  /// Returns the last window, however short it is, or nothing if it has no samples.
  [[nodiscard]] std::optional<Window> finish();

 private:
  /// The sum and count of the values that are present.
  struct Mean {
    double sum = 0;
    double count = 0;

    void add(const std::optional<double>& value);
    [[nodiscard]] std::optional<double> value() const;
  };

  void take(const usage::Sample& sample);
  [[nodiscard]] std::optional<double> rhythm_seconds() const;

  std::int64_t number_ = 0;  ///< Index of the current window.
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
