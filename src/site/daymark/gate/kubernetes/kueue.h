// Kueue admission checks: finds the workloads that are waiting for our check, and builds the reply.
//
// Kueue serves kueue.x-k8s.io/v1beta2 from 0.15, and only that version from 0.20. Older releases
// serve v1beta1. A Workload has `status.admissionChecks` and an AdmissionCheck has the condition
// `Active`, both in the `status` subresource. See apis/kueue/v1beta2/workload_types.go,
// admissioncheck_types.go and CHANGELOG-0.20.md in kubernetes-sigs/kueue.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/error_table.h"
#include "daymark/gate/job_request.h"
#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

/// The value of `spec.controllerName` in the AdmissionChecks that this controller handles.
inline constexpr const char* kueue_controller_name = "daymark/gate";

/// The state of a check, which tells Kueue what to do with the workload.
enum class CheckState : std::uint8_t {
  pending,   ///< The limits are not known yet. The workload waits and keeps its quota.
  ready,     ///< The workload may start.
  retry,     ///< Refused for now. Kueue releases the quota and checks again later.
  rejected,  ///< The licence does not allow it. Kueue deactivates the workload.
};

[[nodiscard]] std::string_view name_of(CheckState state);

/// A workload that has reserved quota and is waiting for our check.
struct WaitingWorkload {
  std::string space;  ///< namespace
  std::string name;
  std::string uid;
  std::string version;  ///< Its resourceVersion.
  std::string message;  ///< The current message of the check.
  GpuDemand need;
  /// Set if a claim could not be read for now, so that `need` may be too small.
  std::optional<Failure> unread = {};
};

struct CheckVerdict {
  CheckState state = CheckState::pending;
  std::string message;
};

/// Returns nothing if the workload needs no decision from us: it has no quota, its queue does not
/// use the check, or it was already decided, admitted, evicted or finished. Errors:
/// errc::json_malformed if it has no name, errc::admission_field, errc::admission_quantity.
[[nodiscard]] Result<std::optional<WaitingWorkload>> parse_workload(std::string_view text,
                                                                    std::string_view check,
                                                                    const AcceleratorNames& names);

/// Decides a workload. It is rejected if the licence never allows it, retried if the GPUs refuse it
/// for now, and left pending if they can't be queried.
[[nodiscard]] CheckVerdict judge_workload(const WaitingWorkload& workload,
                                          const gate::JobCheck& ask, Language language);

/// Builds the object to apply to the workload's `status`. `api` is a version such as "v1beta2";
/// v1beta1 has no requeueAfterSeconds. The object contains the resourceVersion that was checked, so
/// a workload that has changed since then causes a conflict and is checked again.
[[nodiscard]] std::string print_check(const WaitingWorkload& workload, const CheckVerdict& verdict,
                                      std::string_view check, std::string_view api, UnixMillis now);

/// Builds the object that marks the AdmissionCheck as active, or returns nothing if it already is.
/// Errors: errc::admission_check if it belongs to another controller, errc::json_malformed.
[[nodiscard]] Outcome<std::optional<std::string>> activate_check(std::string_view text,
                                                                 std::string_view api,
                                                                 UnixMillis now);

}  // namespace daymark::kubernetes
