// What each chip of a recording was used for: training, inference, other computing or nothing, with
// grounds in words.
//
// A class is a likeness to runs that a model knows. It is the host's telemetry, which a host can
// forge and a workload can disguise: no class accuses anybody by itself.
#pragma once

#include <istream>
#include <memory>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/usage/workload/model.h"

namespace daymark::workload {

/// One chip over a whole recording.
struct Verdict {
  unsigned gpu = 0;
  /// What most of its working time was like; idle where it hardly worked.
  Workload workload = Workload::undecided;
  /// The mean probability of that class in the working time; of idle its share of the time; where
  /// it is undecided, that of the likeliest class.
  double confidence = 0;
  Shares share{};  ///< of the time
  std::vector<std::string> grounds;
};

/// Takes samples as they come, those of one chip in order of time. Memory grows with the number of
/// chips alone. Not thread-safe.
class Classifier {
 public:
  /// `model` must outlive the classifier.
  explicit Classifier(const Model& model);

  ~Classifier();
  Classifier(const Classifier&) = delete;
  Classifier& operator=(const Classifier&) = delete;
  Classifier(Classifier&&) noexcept;
  Classifier& operator=(Classifier&&) noexcept;

  /// Errors: errc::telemetry_order.
  [[nodiscard]] Result<void> add(const usage::Sample& sample);

  /// A verdict for each chip, by number. Errors: errc::telemetry_empty.
  [[nodiscard]] Result<std::vector<Verdict>> finish() &&;

 private:
  struct State;

  std::unique_ptr<State> state_;
};

/// Errors: those of usage::TelemetryReader and Classifier.
[[nodiscard]] Result<std::vector<Verdict>> classify_stream(std::istream& input, const Model& model);
/// Errors: errc::file_not_opened and those above, with the file as subject.
[[nodiscard]] Outcome<std::vector<Verdict>> classify_file(const std::string& path,
                                                          const Model& model);

/// A JSON array of {"gpu", "class", "confidence", "share", "grounds"}.
[[nodiscard]] std::string to_json(const std::vector<Verdict>& verdicts);
[[nodiscard]] std::string to_text(const std::vector<Verdict>& verdicts, const Model& model);

}  // namespace daymark::workload
