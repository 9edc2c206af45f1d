// Describes a device for verdicts, from its report and certificates.
#pragma once

#include <optional>
#include <string_view>

#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/verdict.h"

namespace daymark::evidence {

/// Returns the prefix of an architecture's models, such as "GH" for "HOPPER" in any letter case, or
/// nothing for an unknown name.
[[nodiscard]] std::optional<std::string_view> model_prefix_of(std::string_view architecture);

/// Makes untrusted text safe to print: at most 32 ASCII characters.
[[nodiscard]] std::string shown_text(std::string_view text);

/// "96.00.9F.00.01". `data` has at least eight bytes.
[[nodiscard]] std::string vbios_words(ByteView data);

/// "single GPU", "multi GPU" or "protected PCIe"; empty if the report doesn't say.
[[nodiscard]] std::string_view mode_words(const SpdmReport& report);

/// The report's signature must have been verified with `certified`.
[[nodiscard]] GenuineDevice genuine_device(const SpdmReport& report,
                                           const CertifiedDevice& certified);

}  // namespace daymark::evidence
