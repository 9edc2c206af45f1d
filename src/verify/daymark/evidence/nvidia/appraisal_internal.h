// The checks after a device is found genuine: revocation, reference values and policy.
#pragma once

#include <span>
#include <vector>

#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/evidence/pki/revocation_internal.h"

namespace daymark::evidence {

/// Checks each subject and records the findings in the verdict. The result is `held` if all are
/// good, `failed` if one is revoked, `not_judged` without OCSP responses, and otherwise `unknown`.
[[nodiscard]] Answer appraise_revocation(std::span<const RevocationSubject> subjects,
                                         const VerifyOptions& options, EvidenceVerdict& verdict);

/// Compares the report with the reference values. The result is `failed` if they differ or a file
/// is invalid. It is `unknown` if a part of the device has no file, or if the revocation status of
/// a file's signer is unknown.
[[nodiscard]] Answer appraise_known(const SpdmReport& report, const VerifyOptions& options,
                                    EvidenceVerdict& verdict);

/// The same with CoRIMs, for the parts in the report's manifest. The result is `not_judged` without
/// CoRIMs, and `unknown` if none applies to the device or the report has no manifest.
[[nodiscard]] Answer appraise_parts(const SpdmReport& report, const VerifyOptions& options,
                                    EvidenceVerdict& verdict);

/// Checks the verdict so far against the policy. A violation is added to the verdict's facts, with
/// the allowed values.
[[nodiscard]] Answer appraise_allowed(const VerifyOptions& options, EvidenceVerdict& verdict);

}  // namespace daymark::evidence
