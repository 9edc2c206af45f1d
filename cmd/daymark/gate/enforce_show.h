// daymark gate enforce --show and --off: print the state of the kernel gate, or remove it.
#pragma once

#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/node/installation/directory.h"

namespace daymark::cli {

// `slices` are cgroup names. If it is empty, all cgroups on the machine are searched.

/// Returns Exit::negative if no gate is loaded. Errors: errc::bpf_refused, errc::enforce_group.
[[nodiscard]] Outcome<Exit> show_gate(const std::vector<std::string>& slices,
                                      const Session& session);

/// Also thaws the jobs that the gate froze. Errors: errc::permits_running if `gate enforce` is
/// running; errc::bpf_refused, errc::enforce_group.
[[nodiscard]] Outcome<Exit> remove_gate(const std::vector<std::string>& slices,
                                        const Session& session);

/// Thaws the jobs below these cgroup directories that the gate has frozen.
void thaw_jobs(const std::vector<std::string>& slices, const installation::Directory& folder);

}  // namespace daymark::cli
