// Lets root use the GPUs from a cgroup that has no permit, such as that of a login session.
#pragma once

#include <functional>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::kernel {

/// Calls `work` while this process is in a new child of its cgroup, which may open every device for
/// at most `life`. The other processes of the session gain nothing. If no gate guards this process,
/// it only calls `work`. Errors: errc::bpf_refused, errc::enforce_group, and those of `work`.
[[nodiscard]] Outcome<int> with_temporary_permit(Millis life,
                                                 const std::function<Outcome<int>()>& work);

}  // namespace daymark::kernel
