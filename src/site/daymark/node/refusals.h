// Spool files that pass denied device opens from `gate enforce`, which runs separately as root, to
// the node service, which records them in the GPU's ledger.
//
// Each GPU has at most one spool file, containing job labels (usage/job_labels.h). The reader
// deletes the file, and the writer waits for that before it writes the next.
#pragma once

#include <string>
#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/ledger/record.h"
#include "daymark/usage/job_labels.h"

namespace daymark::node {

/// Writes the labels and returns true, or returns false if the previous file has not been read yet.
/// Errors: errc::file_not_written.
[[nodiscard]] Outcome<bool> leave_labels(const std::string& file,
                                         const std::vector<usage::JobLabel>& labels);

struct DenialSpool {
  std::string left;    ///< The spool file that leave_labels writes.
  std::string labels;  ///< The installation's label file, to which the labels are appended.
  ledger::Peak peak;   ///< The GPU's peak performance.
  /// A directory of further spool files, one for each emergency opening of the gate. May be empty.
  std::string openings = {};
};

/// Wraps a meter so that it also returns an empty usage record for each denied attempt and each
/// opening. A ledger does not accept overlapping records, so the meter's own reading starts after
/// these. They are queued while the meter has no reading. Errors: those of the meter.
[[nodiscard]] agent::MeterReading with_refusals(agent::MeterReading meter, DenialSpool spool);

// Names from version 0.2.
using RefusalPlaces = DenialSpool;

}  // namespace daymark::node
