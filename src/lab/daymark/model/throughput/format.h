// Number formats, and the peak performance of a chip in each of them.
#pragma once

#include <cstdint>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/catalog/catalog.h"

namespace daymark::throughput {

enum class Format : std::uint8_t { bf16, fp8, int8 };

[[nodiscard]] std::string_view name_of(Format format);

/// "bf16", "fp8" or "int8". Errors: errc::usage_wrong.
[[nodiscard]] Outcome<Format> format_named(std::string_view name);

[[nodiscard]] double bytes_of(Format format);

/// Returns dense operations per second. Errors: errc::throughput_unknown.
[[nodiscard]] Outcome<double> peak_of(const catalog::Chip& chip, Format format);

/// Looks up a chip, whose memory specifications must be known. Errors: errc::catalog_unknown,
/// errc::throughput_unknown.
[[nodiscard]] Outcome<catalog::Chip> chip_of(const catalog::Catalog& catalog, std::string_view id);

}  // namespace daymark::throughput
