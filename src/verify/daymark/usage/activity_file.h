// The utilisation of one GPU, which its usage records have no field for.
//
// The file has one entry of 24 bytes for each interval of the meter, in order of time: the start in
// milliseconds as 8 bytes, and then its length, known, busy and idle time as 4 bytes each. All are
// big-endian. The records of jobs that shared the GPU lie within one such interval.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/usage/activity.h"

namespace daymark::usage {

/// The file that belongs to a file of records.
[[nodiscard]] std::string activity_file_of(const std::string& records_file);

/// Leaves out intervals that start before the end of the last one, as the ledger does. It does not
/// sync the file, so a power failure can lose the latest entries. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> append_activity(const std::string& path,
                                            std::span<const ActivityInterval> intervals);

/// Returns the intact intervals that overlap `time`, and reads little else. A missing file has
/// none. Errors: errc::file_not_read.
[[nodiscard]] Outcome<std::vector<ActivityInterval>> read_activity(const std::string& path,
                                                                   const TimeRange& time);

}  // namespace daymark::usage
