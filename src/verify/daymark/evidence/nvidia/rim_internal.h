// A parsed reference value file. The format of its signature is checked, but it is not verified.
#pragma once

#include "daymark/evidence/nvidia/rim.h"
#include "daymark/evidence/nvidia/xml_internal.h"

namespace daymark::evidence {

struct RimSignature {
  xml::Element element;      ///< left out of what the digest covers
  xml::Element signed_info;  ///< what the signature covers
  ByteArray<48> digest{};
  ByteArray<96> value{};  ///< r then s
  std::vector<std::vector<Byte>> certificates;
};

struct RimParts {
  RimContent content;
  RimSignature signature;
};

/// Errors: those of read_rim.
[[nodiscard]] Result<RimParts> read_rim_parts(const xml::Document& document);

}  // namespace daymark::evidence
