// What a chip signs when the pod of its job opens: a permit whose world size is the sum of all
// jobs. A chip whose licence allows fewer refuses it.
#pragma once

#include <vector>

#include "daymark/governor/documents.h"

namespace daymark::cluster {

struct ChipSignature {
  crypto::PublicKey chip;
  std::vector<Byte> permit;  ///< governor/documents.h
};

/// The permit, for this job and at least `sum` chips. Errors: errc::pod_permit, those of
/// governor::verify_permit.
[[nodiscard]] Result<governor::Permit> check_signature(const ChipSignature& signature,
                                                       const JobId& job, std::uint32_t sum);

}  // namespace daymark::cluster
