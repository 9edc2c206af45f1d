// Accumulates the windows of one GPU into a verdict.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/usage/workload/classify.h"
#include "daymark/usage/workload/similarity.h"

namespace daymark::workload::internal {

/// A mean of values, some of which may be missing.
class MeanOf {
 public:
  void add(std::optional<double> value) {
    if (!value) return;
    sum_ += *value;
    ++count_;
  }

  [[nodiscard]] std::optional<double> value() const {
    return count_ > 0 ? std::optional(sum_ / count_) : std::nullopt;
  }

 private:
  double sum_ = 0;
  double count_ = 0;
};

/// A GPU counts as idle if a program ran in less than this fraction of the samples.
inline constexpr double least_working = 0.1;
/// Below this fraction, a run is starting, ending or pausing, so its features are unreliable.
inline constexpr double mostly_working = 0.5;

class ChipRecord {
 public:
  void add(const Window& window, const Model& model);

  [[nodiscard]] Verdict verdict(const Model& model) const;

  /// The number of windows in each class.
  [[nodiscard]] const Shares& answers() const { return answers_; }

 private:
  void add_working(const Window& window, const Model& model);
  void choose(Verdict& out) const;
  [[nodiscard]] std::vector<std::string> grounds(const Verdict& verdict, const Model& model) const;
  [[nodiscard]] std::vector<std::string> describe_features(Workload workload) const;

  double windows_ = 0;
  double working_windows_ = 0;  ///< Those in which a program ran.
  double contradicted_windows_ = 0;
  Shares answers_{};
  Similarity similarity_{};  ///< Summed over the working windows.
  MeanOf working_;
  MeanOf memory_;
  MeanOf tensor_;
  MeanOf tensor_active_;
  MeanOf period_seconds_;
  double periodic_windows_ = 0;
};

}  // namespace daymark::workload::internal
