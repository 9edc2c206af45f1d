// Classifies each GPU in a recording as training, inference, other computing or idle, and explains
// why.
//
// A class only shows similarity to the runs in the model. A host can forge its telemetry and a
// workload can disguise itself, so a class is not evidence of wrongdoing on its own.
#pragma once

#include <istream>
#include <memory>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/usage/workload/model.h"

namespace daymark::workload {

/// The classification of one GPU over a whole recording.
struct Verdict {
  unsigned gpu = 0;
  /// The class of most of its working time, or `idle` if it hardly worked.
  Workload workload = Workload::undecided;
  /// The mean probability of that class during the working time. For `idle` it is the idle fraction
  /// of the time, and for `undecided` the probability of the most likely class.
  double confidence = 0;
  Shares share{};  ///< Fraction of the time in each class.
  std::vector<std::string> grounds;
  /// From usage::TelemetryReader::name(), if the samples came from a stream or file.
  std::string name = {};  // NOLINT(readability-redundant-member-init)
};

/// The verdicts on a file, and what became of its rows.
struct Classification {
  std::vector<Verdict> verdicts;
  InputSummary input;
};

/// Classifies a stream of samples. Each GPU's samples must be in time order. Memory use depends
/// only on the number of GPUs. Not thread-safe.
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

  /// Returns one verdict per GPU, ordered by GPU index. Errors: errc::telemetry_empty.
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
/// The same with options for reading the file, and with the summary of its rows.
[[nodiscard]] Outcome<Classification> classify_recording(const std::string& path,
                                                         const Model& model,
                                                         const usage::TelemetryOptions& options);

/// A JSON array of {"gpu", "class", "confidence", "share", "grounds"}.
[[nodiscard]] std::string to_json(const std::vector<Verdict>& verdicts);
[[nodiscard]] std::string to_text(const std::vector<Verdict>& verdicts, const Model& model);

/// The same array, in which each element also has the fields "name" and "input".
[[nodiscard]] std::string to_json(const Classification& result);
/// `language` applies to the summary of the input.
[[nodiscard]] std::string to_text(const Classification& result, const Model& model,
                                  Language language);

}  // namespace daymark::workload
