// Chooses the reference value file for a device.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/evidence/nvidia/rim.h"

namespace daymark::evidence {

struct ReferenceFile {
  /// Printed in the verdict.
  std::string name;
  /// The verified file, or the reason why it is invalid.
  Result<VerifiedRim> rim;
};

/// The part of a device that needs reference values.
struct ReferenceNeed {
  RimKind kind{};
  /// "GH100", as reference values name products.
  std::string_view product;
  /// As the report states it; compared without regard to case.
  std::string_view version;
};

/// Returns the one file for this part that was valid at `as_of`. Files for other parts and versions
/// are ignored. Errors: errc::rim_ambiguous if two such files have different values. If none fits,
/// the first of these that applies: the error of an invalid file, errc::rim_expired or
/// errc::rim_not_yet_valid for a matching file, errc::rim_product, errc::rim_version for a file of
/// this kind, errc::rim_missing.
[[nodiscard]] Result<const ReferenceFile*> choose_reference(std::span<const ReferenceFile> files,
                                                            const ReferenceNeed& need,
                                                            UnixMillis as_of);

}  // namespace daymark::evidence
