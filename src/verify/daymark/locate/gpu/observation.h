// The verified measurements of one GPU or host, from which a location verdict is made.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/ids.h"
#include "daymark/base/phrase.h"
#include "daymark/locate/verdict.h"
#include "daymark/order/charter.h"

namespace daymark::locate {

/// A beacon signs a round trip at most this long after it began (docs/spec/ranging.md).
inline constexpr Millis signing_delay_max = seconds(10);

/// Who measured the round trips, and what ties them to a GPU.
enum class Method : std::uint8_t {
  beacons,  ///< The fleet's beacons signed receipts for the GPU's key.
  probes,   ///< Public probes timed answers from a key that the GPU's governor certified.
  ping,     ///< Public probes pinged an address. No key is involved.
};

/// A remark about one beacon or probe.
struct LandmarkNote {
  std::string landmark;
  Translated text;
};

/// A GPU and the name that its host gives it, which may be empty.
struct NamedGpu {
  ChipId chip;
  std::string name;
};

/// All text is safe to print.
struct Observation {
  std::string target;  ///< The name that the verdict uses.
  std::vector<NamedGpu> gpus;
  Method method = Method::beacons;
  std::vector<Measurement> measurements;  ///< Their ages are relative to `as_of`.
  UnixMillis as_of;
  std::uint32_t faults = 0;
  bool trial = false;          ///< The beacons belong to a trial charter.
  bool metering_only = false;  ///< They belong to a charter that one organisation runs alone.
  std::vector<LandmarkNote> left_out;
  std::vector<LandmarkNote> impossible;  ///< Landmarks that cannot all be where they claim.
  bool has_placeless_beacon = false;     ///< A beacon was left out because it is at 0°, 0°.
  bool is_trusted =
      true;  ///< False if the evidence itself names the beacons, and the reader did not.
};

/// True if the measurements rule out every location, even if as many operators lie as they allow.
[[nodiscard]] bool fits_no_location(const Observation& seen);

/// Verifies a GPU's beacon receipts against `charter`, and keeps the newest one of each beacon.
/// A receipt that is invalid, or whose beacon is not in the charter, is listed in `left_out`.
[[nodiscard]] Observation observe_receipts(const order::Charter& charter, const NamedGpu& gpu,
                                           std::span<const std::vector<Byte>> receipts);

/// The same for the receipts in a bundle, under the charter that its GPU holds. The bundle must
/// already have passed bundle::verify_bundle. Errors: those of its parsers.
[[nodiscard]] Outcome<Observation> observe_bundle(ByteView bundle);

}  // namespace daymark::locate
