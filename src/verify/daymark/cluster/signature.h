// When a job's allocation opens, each of its GPUs signs a permit whose world size is the total of
// all jobs. A GPU refuses to sign if its licence allows fewer.
#pragma once

#include <vector>

#include "daymark/governor/documents.h"

namespace daymark::cluster {

struct ChipSignature {
  crypto::PublicKey chip;
  std::vector<Byte> permit;  ///< governor/documents.h
};

/// Returns the permit if it is for this job and for at least `sum` GPUs. Errors: errc::pod_permit,
/// those of governor::verify_permit.
[[nodiscard]] Result<governor::Permit> check_signature(const ChipSignature& signature,
                                                       const JobId& job, std::uint32_t sum);

}  // namespace daymark::cluster
