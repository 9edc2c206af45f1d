// Kueue's admission checks: which workload waits for ours, and what it is told.
//
// kueue.x-k8s.io: v1beta2 since Kueue 0.15, alone since 0.20; v1beta1 before. Workloads have
// `status.admissionChecks`, AdmissionChecks a condition `Active`, both in the subresource `status`
// (kubernetes-sigs/kueue, apis/kueue/v1beta2/workload_types.go and admissioncheck_types.go,
// CHANGELOG-0.20.md, read on 24 December 2026).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/error_table.h"
#include "daymark/gate/job_request.h"
#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

/// Names this controller in `spec.controllerName` of an AdmissionCheck.
inline constexpr const char* kueue_controller_name = "daymark/gate";

/// How Kueue goes on from there.
enum class CheckState : std::uint8_t {
  pending,   ///< nobody could be asked yet: it waits, with its quota
  ready,     ///< it may start
  retry,     ///< not now: its quota is free for others, and it is asked for again
  rejected,  ///< not under this licence: it is deactivated
};

[[nodiscard]] std::string_view name_of(CheckState state);

/// A workload with quota whose check by our name is undecided.
struct WaitingWorkload {
  std::string space;  ///< namespace
  std::string name;
  std::string uid;
  std::string version;  ///< resourceVersion
  std::string message;  ///< of the check
  GpuDemand need;
};

struct CheckVerdict {
  CheckState state = CheckState::pending;
  std::string message;
};

/// None where the workload needs no word of ours: it has no quota, was decided, admitted, evicted
/// or finished, or its queue does not name the check. Errors: errc::json_malformed where it has no
/// name, errc::admission_quantity.
[[nodiscard]] Result<std::optional<WaitingWorkload>> parse_workload(std::string_view text,
                                                                    std::string_view check,
                                                                    const AcceleratorNames& names);

/// What the chips say of it: what the licence never allows is rejected, what they refuse for now
/// is tried again, and where they can't be asked it stays pending.
[[nodiscard]] CheckVerdict judge_workload(const WaitingWorkload& workload,
                                          const gate::JobCheck& ask, Language language);

/// The object to apply to `status`. `api` is "v1beta2"; v1beta1 has no requeueAfterSeconds.
/// It holds the version that was judged: a newer one is a conflict, and judged anew.
[[nodiscard]] std::string print_check(const WaitingWorkload& workload, const CheckVerdict& verdict,
                                      std::string_view check, std::string_view api, UnixMillis now);

/// The object that makes the AdmissionCheck active, or none where it is. Errors:
/// errc::admission_check where another controller has it; errc::json_malformed.
[[nodiscard]] Outcome<std::optional<std::string>> activate_check(std::string_view text,
                                                                 std::string_view api,
                                                                 UnixMillis now);

}  // namespace daymark::kubernetes
