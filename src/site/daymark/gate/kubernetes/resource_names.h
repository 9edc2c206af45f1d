// By which names pods ask Kubernetes for accelerators, and how much of a chip each name is.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::kubernetes {

/// A chip has this many parts: halves to eighths of one are whole numbers.
inline constexpr std::uint32_t chip_parts = 840;

struct AcceleratorName {
  std::string pattern;      ///< "example.com/npu"; one * stands for anything
  std::uint32_t parts = 0;  ///< of a chip that one unit is at least; 0: no accelerator
};

/// Immutable; safe from several threads.
class AcceleratorNames {
 public:
  /// The names in use; what `more` says goes before them.
  explicit AcceleratorNames(std::vector<AcceleratorName> more = {});

  /// Parts of a chip that one unit of the resource is; 0 for what is no accelerator.
  [[nodiscard]] std::uint32_t parts_of(std::string_view resource) const;

 private:
  std::vector<AcceleratorName> names_;
};

/// What an object asks for.
struct GpuDemand {
  std::uint64_t parts = 0;  ///< of chips
  std::uint64_t pods = 0;   ///< at once

  /// The fewest chips that hold them all.
  [[nodiscard]] std::uint32_t chips() const;
  /// "16 accelerators in 4 pods".
  [[nodiscard]] std::string words() const;
};

/// The whole number that a quantity of Kubernetes stands for: "16", "2k", "1e3", "500m" (upwards).
/// Larger ones than 2^40 count as that. Errors: errc::admission_quantity.
[[nodiscard]] Result<std::uint64_t> parse_quantity(std::string_view text);

}  // namespace daymark::kubernetes
