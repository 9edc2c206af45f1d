// Reads the emergency openings of this host's kernel gate, and reports them to the authority.
#pragma once

#include <optional>

#include "daymark/authority/client/client.h"
#include "daymark/authority/protocol/gate_opening.h"
#include "daymark/node/installation/directory.h"

namespace daymark::node {

/// A file that cannot be read counts as none.
[[nodiscard]] authority::GateOpenings read_gate_openings(const installation::Directory& directory);

/// The latest opening, which may be over.
[[nodiscard]] std::optional<authority::GateOpening> read_gate_opening(
    const installation::Directory& directory);

/// The remaining time of the recorded opening, or 0.
[[nodiscard]] Millis opening_left(const installation::Directory& directory, UnixMillis now);

/// Not thread-safe.
class OpeningReporter {
 public:
  explicit OpeningReporter(installation::Directory directory) : directory_(std::move(directory)) {}

  /// Reports the openings that the authority has not acknowledged since this object was created.
  /// Errors: those of installation::read_context and installation::report_names.
  [[nodiscard]] Outcome<void> report(const authority::AuthorityClient& server);

 private:
  installation::Directory directory_;
  authority::GateOpenings reported_;
};

}  // namespace daymark::node
