// The resource names under which Kubernetes pods request GPUs, and the fraction of a GPU that each
// one represents.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::kubernetes {

/// One GPU is divided into this many parts, so that every fraction from 1/2 to 1/8 is a whole
/// number.
inline constexpr std::uint32_t chip_parts = 840;

/// What a DRA request for all devices of a node counts as, unless the settings say otherwise.
inline constexpr std::uint32_t default_gpus_per_node = 8;

struct AcceleratorName {
  std::string pattern;  ///< A name such as "example.com/npu". One * matches any text.
  /// The fewest GPU parts in one unit, or 0 if the resource is not a GPU.
  std::uint32_t parts = 0;
};

/// Immutable, and therefore thread-safe.
class AcceleratorNames {
 public:
  /// Contains the built-in names. Entries in `more` take precedence over them.
  explicit AcceleratorNames(std::vector<AcceleratorName> more = {});

  /// The number of GPU parts in one unit of the resource, or 0 if it is not a GPU.
  [[nodiscard]] std::uint32_t parts_of(std::string_view resource) const;

  /// True if an entry matches the resource, even one that says that it is not a GPU.
  [[nodiscard]] bool lists(std::string_view resource) const;

 private:
  std::vector<AcceleratorName> names_;
};

/// The GPUs that a Kubernetes object requests.
struct GpuDemand {
  std::uint64_t parts = 0;  ///< In units of 1/chip_parts of a GPU.
  std::uint64_t pods = 0;   ///< The number of pods that run at the same time.

  /// `parts`, rounded up to whole GPUs.
  [[nodiscard]] std::uint32_t chips() const;
  /// A description such as "16 GPUs in 4 pods".
  [[nodiscard]] std::string words() const;
};

/// Parses a Kubernetes quantity such as "16", "2k", "1e3" or "500m" and rounds it up. The result is
/// capped at 2^40. Errors: errc::admission_quantity.
[[nodiscard]] Result<std::uint64_t> parse_quantity(std::string_view text);

}  // namespace daymark::kubernetes
