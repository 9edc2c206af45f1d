// Files of evidence: a report, raw or in hexadecimal, or JSON with reports as NVIDIA's tools write
// it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/evidence/nvidia/nvidia.h"

namespace daymark::evidence {

/// Largest file of evidence; give it to read_file.
inline constexpr std::size_t evidence_file_max = 32UL << 20;
/// Most devices in one file: fourteen racks of 72.
inline constexpr std::size_t evidence_items_max = 1024;

/// One device's evidence, or why this item is none.
using EvidenceItem = Result<NvidiaEvidence>;

/// Finds the devices' reports at any depth, even in JSON inside a string. A report is recognised by
/// its content, or by the name "evidence" or "SignedMeasurements". Its chain is beside it, and
/// "nonce" and "arch" are beside it or in an object around it. Values are in hexadecimal, any form
/// of base64, or [media type, base64] (draft-ietf-rats-msg-wrap). An object without a report in
/// "evidences", "evidence_list" or the outermost array is a bad item, as is one with a bad value.
/// Errors: errc::evidence_json, errc::evidence_json_limit, errc::evidence_items,
/// errc::evidence_form for an object without a device.
[[nodiscard]] Result<std::vector<EvidenceItem>> parse_evidence_json(std::string_view text);

/// Any of the forms, told apart by the first character. Text may begin with a byte-order mark or be
/// UTF-16; hexadecimal may be in lines.
/// Errors: errc::evidence_form, those of parse_evidence_json, errc::hex_malformed.
[[nodiscard]] Result<std::vector<EvidenceItem>> parse_evidence_file(ByteView content);

struct EvidenceFile {
  /// Printed in the verdict.
  std::string name;
  ByteView content;
  /// The chain for a raw or hexadecimal report, as PEM; items of JSON bring their own.
  std::string chain;
};

/// Whether a file holds reference values: its first character opens an XML element.
[[nodiscard]] bool is_reference_file(ByteView content);

/// Judges a file of reference values by itself: form, signature, validity of its signers at the
/// stated time, their revocation where answers are given. Kind "nvidia-rim"; no device, level L0,
/// because no device says anything here. Genuine means that NVIDIA signed it.
[[nodiscard]] EvidenceVerdict verify_reference(const ReferenceFile& file,
                                               const VerifyOptions& options);

/// One verdict for each item; one verdict "refused" for a file that is not well-formed evidence.
[[nodiscard]] std::vector<EvidenceVerdict> verify_file(const NvidiaVerifier& verifier,
                                                       const EvidenceFile& file,
                                                       const VerifyOptions& options);

}  // namespace daymark::evidence
