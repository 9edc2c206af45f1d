// A stocktake's answer has no activation transcript and no event log, so their readers are omitted.
#include "daymark/evidence/tpm/tpm_activation.h"
#include "daymark/evidence/tpm/tpm_event_log.h"

namespace daymark::evidence {

Result<VerifiedTpmActivation> open_tpm_activation(ByteView, const crypto::PublicKey&) {
  std::abort();
}

Result<EventLog> parse_event_log(ByteView) {
  std::abort();
}

}  // namespace daymark::evidence
