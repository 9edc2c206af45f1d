// Compares systems: their published totals, the totals computed from their parts, and the values
// per chip and per watt.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/catalog/catalog.h"
#include "daymark/catalog/check.h"

namespace daymark::catalog {

/// One figure of one system.
struct ComparedValue {
  Figure published;
  /// The total recomputed from parts; empty for what can't be recomputed.
  TotalCheck check = {};

  /// The published value, or else the one computed from the parts.
  [[nodiscard]] Figure figure() const { return published ? published : check.computed; }
};

/// One figure of all systems.
struct ComparedFigure {
  std::string name;  ///< with its unit: "dense_bf16_pflops"
  std::string what;  ///< "dense BF16"
  std::string unit;  ///< "PFLOPS"
  std::vector<ComparedValue> values;

  /// True if any system's published total differs from the total of its parts.
  [[nodiscard]] bool is_disputed() const;
};

struct Comparison {
  std::vector<const System*> systems;  ///< of the catalogue, which must outlive this
  std::vector<ComparedFigure> totals;
  std::vector<ComparedFigure> per_chip;
  std::vector<ComparedFigure> per_watt;
  /// A chip is compared as a system of one chip. These are kept here for `systems` to point to.
  std::vector<std::shared_ptr<const System>> single_chips = {};
};

/// Compares systems or chips, given by id or name, with the last of them. Errors:
/// errc::catalog_unknown.
[[nodiscard]] Outcome<Comparison> compare_systems(const Catalog& catalog,
                                                  std::span<const std::string> ids);

/// Returns `figure` divided by `reference`, which is unknown if either is.
[[nodiscard]] Figure times(const Figure& figure, const Figure& reference);

/// A table for people: every figure, and as a multiple of the last system's.
[[nodiscard]] std::string to_text(const Comparison& comparison,
                                  Language language = Language::english);

/// {"systems","reference","figures":{NAME:{SYSTEM:{"value","times_reference","published",
/// "from_parts","ratio","others"}}}}: the last four for totals alone, "ratio" is published to
/// from_parts. Unknown numbers are null.
[[nodiscard]] std::string to_json(const Comparison& comparison);

}  // namespace daymark::catalog
