// What the device gate leaves for the ledgers of chips: `gate enforce` runs apart, and as root, and
// the service counts.
//
// A chip has one file at a time, of job labels (usage/job_labels.h): who writes waits until it was
// taken, who takes deletes it.
#pragma once

#include <string>
#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/ledger/record.h"
#include "daymark/usage/job_labels.h"

namespace daymark::node {

/// Whether the file was free, and has the labels now. Errors: errc::file_not_written.
[[nodiscard]] Outcome<bool> leave_labels(const std::string& file,
                                         const std::vector<usage::JobLabel>& labels);

struct DenialSpool {
  std::string left;    ///< the file of leave_labels
  std::string labels;  ///< that of the installation, to which its labels go
  ledger::Peak peak;   ///< of the chip
};

/// The meter, with a record of no use for each refused attempt. A ledger takes no two records of
/// one moment, so what the meter counts begins a millisecond later for each. Attempts wait while
/// the meter says nothing. Errors: those of the meter.
[[nodiscard]] agent::MeterReading with_refusals(agent::MeterReading meter, DenialSpool places);

// Names from version 0.2.
using RefusalPlaces = DenialSpool;

}  // namespace daymark::node
