// Reads the state of this host's kernel gate, and reports it to the authority.
#pragma once

#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/authority/protocol/gate_status.h"
#include "daymark/base/json.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/directory.h"

namespace daymark::node {

/// The state file of `gate enforce`. Errors: those of read_text and JsonDocument::parse.
[[nodiscard]] Outcome<JsonDocument> read_gate_file(const installation::Directory& directory);

/// A missing or unreadable state file means that there is no gate.
[[nodiscard]] authority::GateStatus read_gate_status(const installation::Directory& directory);

/// Not thread-safe.
class GateReporter {
 public:
  explicit GateReporter(installation::Directory directory) : directory_(std::move(directory)) {}

  /// Sends a report if the gate or the host's GPUs have changed since the authority last stored
  /// one. A report that was not stored is repeated after pauses that grow to an hour.
  /// Errors: those of installation::read_context and installation::report_host.
  [[nodiscard]] Outcome<void> report(const authority::AuthorityClient& server, TickMillis now);

 private:
  installation::Directory directory_;
  std::string sent_;  ///< The status and the chip IDs of the last report.
  bool is_stored_ = false;
  TickMillis sent_at_;
  Millis pause_;
};

}  // namespace daymark::node
