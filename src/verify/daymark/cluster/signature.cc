#include "daymark/cluster/signature.h"

#include "daymark/cluster/errors.h"

namespace daymark::cluster {

Result<governor::Permit> check_signature(const ChipSignature& signature, const JobId& job,
                                         std::uint32_t sum) {
  governor::DocumentScratch scratch;
  DAYMARK_TRY(const governor::Permit out,
              governor::verify_permit(signature.permit, signature.chip, scratch));
  const bool meant = out.job == job && out.world_size >= sum;
  return meant ? Result<governor::Permit>(out) : fail(errc::pod_permit, field::pod_signature);
}

}  // namespace daymark::cluster
