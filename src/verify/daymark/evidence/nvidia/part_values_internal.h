// The measurements of a device's parts, from a CoRIM (draft-ietf-rats-corim §5.1.4) or from the
// manifest in an SPDM report (TCG DICE Concise Evidence Binding for SPDM).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/evidence/nvidia/chain.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/tokens/cbor_tree.h"

namespace daymark::evidence {

struct PartDigest {
  /// IANA "Named Information": 7 SHA-384, 8 SHA-512.
  std::int64_t algorithm = 0;
  std::vector<Byte> value;

  friend bool operator==(const PartDigest&, const PartDigest&) = default;
};

struct PartValue {
  /// The environment and the measurement's key as they were encoded; the key is empty if absent.
  std::vector<Byte> environment;
  std::vector<Byte> key;
  /// Both in diagnostic notation.
  std::string words;
  std::vector<PartDigest> digests;
  std::optional<std::uint64_t> svn;
  /// Higher security versions will do as well (tag 553).
  bool svn_is_minimum = false;
  std::optional<std::vector<Byte>> raw;
  /// Blocks of an SPDM report that hold the value.
  std::vector<Byte> blocks;
  /// True if the value has fields that are not compared.
  bool has_more = false;
};

/// An array of [environment, [+ measurement]]. Errors: errc::corim_form with the offset.
[[nodiscard]] Result<std::vector<PartValue>> read_part_values(const CborItem& triples);

/// The parts that block 253 names, with the values of the blocks that it points to, and the
/// firmware that the report key's certificate names. A part whose block is missing has no value.
/// Errors: errc::rim_manifest where there is none; those of CborTree::parse, errc::corim_form.
[[nodiscard]] Result<std::vector<PartValue>> stated_parts(const SpdmReport& report,
                                                          const CertifiedDevice& device);

}  // namespace daymark::evidence
