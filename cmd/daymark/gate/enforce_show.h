// daymark gate enforce --show, --off: the gate as it is now, and its end.
#pragma once

#include <string>
#include <vector>

#include "common/session.h"

namespace daymark::cli {

// `slices` are control groups by name; empty: all of the machine.

/// Exit::negative where there is no gate. Errors: errc::bpf_refused, errc::enforce_group.
[[nodiscard]] Outcome<Exit> show_gate(const std::vector<std::string>& slices,
                                      const Session& session);

/// Lets go on what stood still for want of a permit. Errors: errc::permits_running where a process
/// keeps the gate; errc::bpf_refused, errc::enforce_group.
[[nodiscard]] Outcome<Exit> remove_gate(const std::vector<std::string>& slices,
                                        const Session& session);

}  // namespace daymark::cli
