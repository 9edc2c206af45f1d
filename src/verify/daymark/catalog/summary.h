// The sentence that opens each answer of the catalogue. It can be quoted without the rest.
#pragma once

#include <span>
#include <string>

#include "daymark/catalog/check.h"
#include "daymark/catalog/compare.h"
#include "daymark/catalog/licence_request.h"
#include "daymark/catalog/names.h"
#include "daymark/catalog/rule_judge.h"

namespace daymark::catalog {

[[nodiscard]] std::string summary_of(std::span<const NamedEntry> entries,
                                     Language language = Language::english);
[[nodiscard]] std::string summary_of(std::span<const SystemCheck> checks,
                                     Language language = Language::english);

/// Needs at least two systems.
[[nodiscard]] std::string summary_of(const Comparison& comparison,
                                     Language language = Language::english);

/// Describes the last day that was judged. Needs at least one chip and one day.
[[nodiscard]] std::string summary_of(std::span<const ChipStandings> chips,
                                     Language language = Language::english);

[[nodiscard]] std::string summary_of(const LicenceRequest& request, const LicenceVerdict& verdict);

}  // namespace daymark::catalog
