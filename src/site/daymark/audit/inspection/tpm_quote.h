// The host's TPM vouches for what drivers say of accelerators that sign nothing.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/tpm/tpm.h"

namespace daymark::inspection {

/// Where Linux shows a machine's TPM to several programs at once.
inline constexpr const char* tpm_device = "/dev/tpmrm0";

/// In place of a TCTI: no TPM signs.
inline constexpr const char* no_tpm = "none";

/// The TPM that `tcti` names, else the machine's own. Errors: errc::inspection_unasked for no_tpm,
/// errc::inspection_no_tpm where the machine has none, those of tpm::Tpm::open.
[[nodiscard]] Outcome<tpm::Tpm> open_tpm(const std::string& tcti);

/// A quote over tpm::quoted_pcrs that commits to the description, with the key that signed it and
/// the TPM's certificate where it has one. Errors: those of tpm::Tpm.
[[nodiscard]] Outcome<stocktake::TpmStatement> vouch(tpm::Tpm& tpm, ByteView description);

}  // namespace daymark::inspection
