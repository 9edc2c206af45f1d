// What the device gate did and saw, for its log: a JSON object a line, and a sentence for the
// journal.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::permits {

enum class PermitEvent : unsigned char {
  open,       ///< all chips only observe: nobody is refused
  closed,     ///< a chip limits: permits alone open
  permitted,  ///< a job, or again after its permit had ended
  refused,    ///< a job; it is asked for again
  ended,      ///< a job's permit, which nobody renewed
  asked,      ///< its processes, to save their work
  frozen,
  thawed,
  killed,
  gone,     ///< a job that had a permit
  attempt,  ///< somebody without a permit was refused, or would have been
  trouble,  ///< something did not work; the gate goes on
};

[[nodiscard]] std::string_view name_of(PermitEvent event);

struct PermitLogEntry {
  PermitEvent event = PermitEvent::trouble;
  std::string job = {};                 // NOLINT(readability-redundant-member-init)
  std::vector<std::string> chips = {};  // NOLINT(readability-redundant-member-init)
  Millis life{};                        ///< of a permit
  std::size_t processes = 0;            ///< that were asked
  std::string detail = {};              // NOLINT(readability-redundant-member-init)
  Errc reason{};
};

/// With its end of line.
[[nodiscard]] std::string to_json_line(const PermitLogEntry& note, UnixMillis time);

/// "slurm:12 is permitted on gpu0, gpu1 for 1 h"
[[nodiscard]] std::string to_words(const PermitLogEntry& note);

}  // namespace daymark::permits
