// Compares the measurements of a report with reference values.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "daymark/evidence/nvidia/rim.h"
#include "daymark/evidence/nvidia/spdm_report.h"

namespace daymark::evidence {

/// The result for each reference value and block. Numbers are reference indexes, except in
/// `uncovered`, and all lists are sorted. golden = matched + mismatched + missing + skipped.
struct Comparison {
  /// Active reference values of all files together, each index once.
  std::size_t golden = 0;
  std::size_t matched = 0;
  std::vector<std::uint32_t> mismatched;
  /// The report has no such block.
  std::vector<std::uint32_t> missing;
  /// Indexes that are active in two files, so the right value is unknown.
  std::vector<std::uint32_t> conflicting;
  /// Index 35, where it differs and the report says that the video decoder is switched off: its
  /// firmware is not loaded then.
  std::vector<std::uint32_t> skipped;
  /// Report blocks for which there is no reference value. NVIDIA's verifiers skip them.
  std::vector<std::uint32_t> uncovered;
};

/// Reference index i is report block i + 1; any alternative that equals the block's value will do.
/// From 4096 on it is an opaque field, whose security version must not be below the minimum.
[[nodiscard]] Comparison compare(const SpdmReport& report,
                                 std::span<const std::span<const GoldenValue>> files);

/// Errors, with the first reference index as offset: errc::rim_conflict, errc::rim_block_missing,
/// errc::rim_mismatch, errc::rim_security_version where nothing else differs.
[[nodiscard]] Result<void> check_matches(const Comparison& comparison);

}  // namespace daymark::evidence
