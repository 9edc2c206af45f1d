// Reads a table while it is still being written, as the released TelemetryReader::open() does.
#pragma once

#include <memory>
#include <optional>
#include <unordered_map>

#include "daymark/usage/telemetry/telemetry_source_internal.h"

namespace daymark::usage::internal {

/// Passes on the samples of a source in the order of the file, and keeps none of them.
class LiveSamples {
 public:
  explicit LiveSamples(std::unique_ptr<SampleSource> source) : source_(std::move(source)) {}

  /// A GPU's number is its index, or the lowest free number if an earlier GPU has that index. Times
  /// count from the first sample, unless the file counts from a start of its own.
  [[nodiscard]] Result<std::optional<Sample>> next();

  [[nodiscard]] SampleSource& source() const { return *source_; }

  /// The handle in the source's registry, if a sample of this GPU has been returned.
  [[nodiscard]] std::optional<unsigned> handle_of(unsigned gpu) const;

 private:
  [[nodiscard]] unsigned number_of(unsigned handle);

  std::unique_ptr<SampleSource> source_;
  std::unordered_map<unsigned, unsigned> numbers_;  ///< By handle.
  std::unordered_map<unsigned, unsigned> handles_;  ///< By number.
  unsigned lowest_free_ = 0;
  std::optional<Millis> start_;
};

}  // namespace daymark::usage::internal
