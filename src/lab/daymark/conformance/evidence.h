// Runs third-party test vectors of device evidence against the verifiers.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/conformance/count.h"

namespace daymark::evidence {

/// One topic over a folder of NVIDIA's evidence, in the layout that upstream collections were
/// gathered in: one folder a device with report.hex, chain.pem, rim-*.xml, ocsp/*.b64, and what
/// other implementations expect of them as JSON. Cases whose files are lacking are left out.
///
///   nvidia  GPU reports and chains; fields and claims as other implementations state them
///   switch  the same for NVSwitch
///   rim     reference values: form, signature, root, time, comparison with the report
///   ocsp    revocation answers within, before and after their window
///
/// Errors: errc::file_not_opened if the folder has none of the cases.
[[nodiscard]] Outcome<ConformanceCount> run_nvidia_conformance(std::string_view topic,
                                                               const std::string& folder);

/// Compares the emulator's measurement record with its decoded form. It reads
/// device_measurement.bin and SpdmSampleMeasurement.json from the directory, or from spdm-emu/ in
/// it.
[[nodiscard]] Outcome<ConformanceCount> run_spdm_conformance(const std::string& folder);

/// Verifies the TPM quotes and event logs in the subdirectories trustee/, go-attestation/ and
/// eventlogs/, under their upstream names. Cases with missing files are skipped. Errors:
/// errc::file_not_opened if there are no cases.
[[nodiscard]] Outcome<ConformanceCount> run_tpm_conformance(const std::string& folder);

}  // namespace daymark::evidence
