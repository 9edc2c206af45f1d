// A refused attempt to use a GPU is stored as a record without usage, whose label describes the
// attempt in place of a job:
//
//   refused:195:0 3 times at 2026-12-24T10:03:00Z by 4242 python3 in /user.slice/session-3.scope
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/units.h"
#include "daymark/ledger/record.h"
#include "daymark/usage/job_labels.h"

namespace daymark::usage {

/// The attempts of one process to open one device within a minute.
struct RefusedAttempt {
  std::string device;  ///< "195:0", as `ls -l /dev` shows it
  std::uint64_t times = 0;
  UnixMillis when;            ///< The start of the minute.
  std::uint32_t process = 0;  ///< The process ID, or 0 if there were several or it is unknown.
  std::string program;        ///< The process's self-reported name.
  std::string group;          ///< The path of its cgroup.
  std::string user;
};

/// The duration of an attempt's record, because a ledger rejects records without one.
inline constexpr Millis refusal_span{1};

[[nodiscard]] JobLabel refusal_label(const RefusedAttempt& attempt, const ByteArray<16>& salt);

/// Returns nothing for the label of a job.
[[nodiscard]] std::optional<RefusedAttempt> refusal_of(const JobLabel& label);

/// True if the record is that of a refused attempt. This needs no label.
[[nodiscard]] bool is_refusal(const ledger::UsageRecord& record);

}  // namespace daymark::usage
