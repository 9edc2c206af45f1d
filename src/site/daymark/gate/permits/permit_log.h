// The log entries of `gate enforce`, as JSON lines and as sentences for the journal.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::permits {

enum class PermitEvent : unsigned char {
  open,       ///< The gate or all GPUs are in observe-only mode, so nothing is denied.
  closed,     ///< A GPU enforces limits, so jobs need a permit.
  permitted,  ///< A job received a permit, for the first time or after one expired.
  refused,    ///< A job was refused a permit. The request will be retried.
  ended,      ///< A job's permit expired.
  asked,      ///< A job's processes were asked to save their work.
  frozen,
  thawed,
  killed,
  gone,     ///< A job that had a permit has exited.
  attempt,  ///< A process without a permit was denied, or would have been.
  trouble,  ///< An operation failed. The gate keeps running.
  opened,   ///< Root began or ended an emergency opening.
  admin,    ///< Root ran a vendor's tool with `gate admin`.
};

[[nodiscard]] std::string_view name_of(PermitEvent event);

struct PermitLogEntry {
  PermitEvent event = PermitEvent::trouble;
  std::string job = {};                 // NOLINT(readability-redundant-member-init)
  std::vector<std::string> chips = {};  // NOLINT(readability-redundant-member-init)
  Millis life{};                        ///< The permit's lifetime.
  std::size_t processes = 0;            ///< How many processes were signalled.
  std::string detail = {};              // NOLINT(readability-redundant-member-init)
  Errc reason{};
  std::string cgroup = {};   ///< Of an attempt.
  std::string program = {};  ///< Of an attempt.
  std::string pod = {};      ///< Of an attempt, as NAMESPACE/NAME.
};

/// Includes the final newline.
[[nodiscard]] std::string to_json_line(const PermitLogEntry& note, UnixMillis time);

/// For example "slurm:12 is permitted on gpu0, gpu1 for 1 h".
[[nodiscard]] std::string to_words(const PermitLogEntry& note);

}  // namespace daymark::permits
