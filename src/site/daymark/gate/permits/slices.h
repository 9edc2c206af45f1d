// Operations on the slices that `gate enforce` guards.
#pragma once

#include <string>
#include <vector>

#include "daymark/gate/permits/job_control.h"
#include "daymark/gate/permits/state_directory.h"

namespace daymark::permits {

/// The directories of the named cgroups. Without names, it returns all default slices, even those
/// that do not exist yet: the kubelet creates its slice at each boot.
/// Errors: errc::enforce_group for an unknown name; errc::permits_slices if no default exists.
[[nodiscard]] Outcome<std::vector<std::string>> find_slices(const std::vector<std::string>& names);

/// Thaws those of `jobs` that the gate froze according to `state`. Errors are ignored.
void thaw_frozen_jobs(const GateState& state, const std::vector<FoundJob>& jobs,
                      JobControl& control);

}  // namespace daymark::permits
