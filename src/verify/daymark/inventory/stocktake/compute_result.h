// The auditor's note of a checked compute challenge, which a stocktake takes like an answer.
//
//   file   = ["daymark-compute-result-v1", result, tag]
//   result = [challenge, host, model, task, GPUs claimed, GPUs shown, elapsed ms, time]
//
// Only the auditor knows how long the answer took. The tag is therefore keyed with the salt of the
// auditor's list, so that a host cannot put a result of its own among the answers.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"

namespace daymark::stocktake {

struct ComputeResult {
  Digest challenge{};  ///< The digest of the stocktake's challenge.
  std::string host;
  std::string model;  ///< May be empty.
  Digest task{};      ///< The digest of the compute challenge.
  std::uint32_t chips_claimed = 0;
  std::uint32_t chips_shown = 0;  ///< A slower answer shows fewer, down to 0.
  std::uint64_t elapsed_ms = 0;
  UnixMillis time;  ///< When the auditor checked the answer.
};

/// Names that are too long are truncated.
[[nodiscard]] std::vector<Byte> print_compute_result(const ComputeResult& result,
                                                     const Digest& list_salt);

/// Checks only the format. Errors: errc::stocktake_form, errc::cbor_*.
[[nodiscard]] Result<ComputeResult> parse_compute_result(ByteView file);

/// True if the file begins like a compute result.
[[nodiscard]] bool is_compute_result_file(ByteView file);

}  // namespace daymark::stocktake
