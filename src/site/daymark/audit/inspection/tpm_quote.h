// Signs a host description with the host's TPM. This supports what drivers report about GPUs that
// can't sign.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/tpm/tpm.h"

namespace daymark::inspection {

/// The Linux TPM resource manager, which several programs can use at once.
inline constexpr const char* tpm_device = "/dev/tpmrm0";

/// Pass this instead of a TCTI to answer without a TPM.
inline constexpr const char* no_tpm = "none";

/// Opens the TPM that `tcti` names, or the machine's own if it is empty. Errors:
/// errc::inspection_unasked for no_tpm, errc::inspection_no_tpm if the machine has none, and those
/// of tpm::Tpm::open.
[[nodiscard]] Outcome<tpm::Tpm> open_tpm(const std::string& tcti);

/// Returns a quote over tpm::quoted_pcrs that commits to the description, with the signing key and
/// the TPM's certificate if it has one. Errors: those of tpm::Tpm.
[[nodiscard]] Outcome<stocktake::TpmStatement> vouch(tpm::Tpm& tpm, ByteView description);

}  // namespace daymark::inspection
