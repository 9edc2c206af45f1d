#include "daymark/audit/inspection/tpm_quote.h"

#include "daymark/audit/inspection/errors.h"
#include "daymark/base/path_exists.h"
#include "daymark/tpm/port.h"

namespace daymark::inspection {

Outcome<tpm::Tpm> open_tpm(const std::string& tcti) {
  if (tcti == no_tpm) return refuse(errc::inspection_unasked, "");
  if (!tcti.empty()) return tpm::Tpm::open(tcti);
  if (!path_exists(tpm_device)) {
    return refuse(errc::inspection_no_tpm, tpm_device);
  }
  return tpm::Tpm::open(std::string("device:") + tpm_device);
}

Outcome<stocktake::TpmStatement> vouch(tpm::Tpm& tpm, ByteView description) {
  stocktake::TpmStatement out;
  DAYMARK_TRY(evidence::TpmSigned quote,
              tpm.quote(tpm::quoted_pcrs, evidence::host_commitment(description)));
  out.attest = std::move(quote.attest);
  out.signature = std::move(quote.signature);
  DAYMARK_TRY(out.key, tpm.attestation_public());
  DAYMARK_TRY(out.endorsement, tpm.endorsement_certificate());
  return out;
}

}  // namespace daymark::inspection
