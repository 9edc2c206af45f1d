// How long a host has gone without its register of pods (PROTOCOL §12.5).
#pragma once

#include <span>
#include <string>
#include <utility>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/governor/client.h"

namespace daymark::cluster {

/// Whether the register judged the job. Everything else, such as a revoked credential or a full
/// disk, is a failure of the register and no refusal.
[[nodiscard]] bool is_pod_verdict(Errc code);

/// A register that fails has not said no, so a host decides by its own chips. It does so for the
/// notice period only, or stopping the register would lift the limit. The beginning of the outage
/// is in a file, which all gates of the host share, and each outage is recorded in FILE.log.
class OutageTracker {
 public:
  /// `clock` outlives it.
  OutageTracker(std::string file, Clock& clock) : file_(std::move(file)), clock_(&clock) {}

  /// Notes a failure. Time and notice period are those of the first chip that has a charter, so
  /// that a wrong clock on the host does not cut the period short. Errors: errc::pod_silent once
  /// the period is over.
  [[nodiscard]] Outcome<void> tolerate(const Failure& why,
                                       std::span<governor::Client* const> chips) const;

  /// Notes that the register answers.
  void end() const;

 private:
  void record(const std::string& line) const;

  std::string file_;
  Clock* clock_;
};

}  // namespace daymark::cluster
