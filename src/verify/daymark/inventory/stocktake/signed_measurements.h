// The firmware measurements in a verified report, with the properties that decide which other
// reports they can be compared with.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/verdict.h"

namespace daymark::stocktake {

struct Measurement {
  Byte index = 0;  ///< The number of the SPDM measurement block.
  evidence::SpdmValueType type{};
  bool is_raw = false;  ///< True for a plain value, and false for a hash.
  /// Empty for a plain value. Those are never compared, and would make every device's set unique.
  std::vector<Byte> value = {};  // NOLINT(readability-redundant-member-init)
  friend auto operator<=>(const Measurement&, const Measurement&) = default;
};

/// NVIDIA documents that some of an ERoT's 64 measurements differ on every device, such as its
/// serial number, and that their indices depend on the ERoT's firmware version.
struct SignedMeasurements {
  /// The name in the signer's certificate: "GH100 A01 GSP BROM", or "CEC173x-S1 BROM CA" for an
  /// ERoT.
  std::string signer;
  // These are empty if they are unknown.
  std::string driver;
  std::string vbios;
  std::string mode;
  /// NVIDIA's signed status of the video decoder NVDEC0, on which one measurement depends.
  std::vector<Byte> decoder_status;
  /// False if the report has no VBIOS version, so that `vbios` is only what the BMC claims.
  bool are_versions_signed = true;
  std::vector<Measurement> values;  ///< Sorted by index.
  friend auto operator<=>(const SignedMeasurements&, const SignedMeasurements&) = default;
};

/// Keeps one copy of equal measurements, which saves memory for large fleets.
class MeasurementPool {
 public:
  using Shared = std::shared_ptr<const SignedMeasurements>;

  /// Returns the pool's copy. `one` must not be null.
  [[nodiscard]] Shared share(const Shared& one) { return *distinct_.insert(one).first; }

 private:
  struct ByValue {
    bool operator()(const Shared& a, const Shared& b) const { return *a < *b; }
  };

  std::set<Shared, ByValue> distinct_;
};

/// `device` must be the result of verifying `report`.
[[nodiscard]] SignedMeasurements measurements_of(const evidence::GenuineDevice& device,
                                                 const evidence::SpdmReport& report);

}  // namespace daymark::stocktake
