#include "daymark/evidence/nvidia/comparison.h"

#include <algorithm>
#include <map>

#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/spdm_cursor_internal.h"

namespace daymark::evidence {

namespace {

constexpr std::uint32_t video_decoder_index = 35;
constexpr Byte video_decoder_off = 0x55;
/// SPDM's value type for a raw security version.
constexpr std::uint16_t security_version_type = 0x87;

using GoldenByIndex = std::map<std::uint32_t, const GoldenValue*>;

bool is_decoder_off(const SpdmReport& report) {
  const auto status = report.find(OpaqueType::nvdec0_status);
  return status && status->size() == 1 && status->front() == video_decoder_off;
}

/// The first file that names an index counts; a second one is a conflict.
GoldenByIndex golden_by_index(std::span<const std::span<const GoldenValue>> files,
                              Comparison& out) {
  GoldenByIndex all;
  for (const auto& file : files) {
    for (const GoldenValue& value : file) {
      if (!all.emplace(value.index, &value).second) out.conflicting.push_back(value.index);
    }
  }
  std::ranges::sort(out.conflicting);
  return all;
}

bool is_among(ByteView value, const std::vector<ReferenceDigest>& alternatives) {
  return std::ranges::any_of(alternatives,
                             [&](const ReferenceDigest& one) { return equal(one, value); });
}

enum class Fit : std::uint8_t { equal, other, missing };

/// Whether the report states a security version that is high enough.
Fit fit_of_version(const SpdmReport& report, const GoldenValue& value) {
  const OpaqueField* const field =
      report.opaque_field(static_cast<OpaqueType>(value.index - opaque_index_base));
  if (field == nullptr) return Fit::missing;
  const bool high = field->value_type == security_version_type && field->data.size() <= 8 &&
                    little_endian(field->data) >= *value.minimum;
  return high ? Fit::equal : Fit::other;
}

Fit fit_of(const SpdmReport& report, const GoldenValue& value) {
  if (value.minimum) return fit_of_version(report, value);
  const MeasurementBlock* const block = report.block(value.index + 1);
  if (block == nullptr) return Fit::missing;
  return !block->raw && is_among(block->value, value.alternatives) ? Fit::equal : Fit::other;
}

Result<void> none_of(const std::vector<std::uint32_t>& indexes, Errc code) {
  return indexes.empty() ? ok() : fail(code, field::rim_index, indexes.front());
}

}  // namespace

Comparison compare(const SpdmReport& report, std::span<const std::span<const GoldenValue>> files) {
  Comparison out;
  const GoldenByIndex golden = golden_by_index(files, out);
  out.golden = golden.size();
  for (const auto& [index, value] : golden) {
    const Fit fit = fit_of(report, *value);
    if (fit == Fit::missing) {
      out.missing.push_back(index);
    } else if (fit == Fit::equal) {
      ++out.matched;
    } else if (index == video_decoder_index && is_decoder_off(report)) {
      out.skipped.push_back(index);
    } else {
      out.mismatched.push_back(index);
    }
  }
  for (const MeasurementBlock& block : report.blocks) {
    if (!golden.contains(block.index - 1U)) out.uncovered.push_back(block.index);
  }
  return out;
}

Result<void> check_matches(const Comparison& comparison) {
  DAYMARK_CHECK(none_of(comparison.conflicting, errc::rim_conflict));
  DAYMARK_CHECK(none_of(comparison.missing, errc::rim_block_missing));
  const bool version =
      !comparison.mismatched.empty() && comparison.mismatched.front() >= opaque_index_base;
  return none_of(comparison.mismatched, version ? errc::rim_security_version : errc::rim_mismatch);
}

}  // namespace daymark::evidence
