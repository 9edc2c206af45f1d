// Makes a smaller usage proof (disclosure.h) from a larger one, without the host that wrote it.
#pragma once

#include "daymark/usage/disclosure/disclosure.h"

namespace daymark::usage {

/// Returns a proof with only one GPU of `file`, and only these of its shown records. `file` must
/// have been verified, and `places` are ascending indices into that GPU's ProvenRecords. Errors:
/// errc::usage_proof_chip if the file lacks the GPU.
[[nodiscard]] Result<std::vector<Byte>> excerpt_usage_proof(ByteView file, const ChipId& chip,
                                                            std::span<const std::size_t> places,
                                                            const JobLabels& labels);

}  // namespace daymark::usage
