// CoRIM as reference values of NVIDIA's devices (draft-ietf-rats-corim, draft 11): for reports with
// a manifest, as Rubin sends them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "daymark/evidence/nvidia/chain.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/tokens/corim.h"

namespace daymark::evidence {

struct PartValue;

/// A CoRIM with a valid signature, with its reference values. Only verify_device_corim constructs
/// one; copies share it. Thread-safe.
class VerifiedDeviceCorim {
 public:
  [[nodiscard]] const VerifiedCorim& corim() const { return corim_; }

  [[nodiscard]] const std::vector<PartValue>& values() const { return *values_; }

 private:
  friend Result<VerifiedDeviceCorim> verify_device_corim(ByteView file, const VerifyingKey& key);

  VerifiedDeviceCorim(VerifiedCorim corim, std::shared_ptr<const std::vector<PartValue>> values)
      : corim_(std::move(corim)), values_(std::move(values)) {}

  VerifiedCorim corim_;
  std::shared_ptr<const std::vector<PartValue>> values_;
};

/// Errors: those of verify_corim, errc::corim_form.
[[nodiscard]] Result<VerifiedDeviceCorim> verify_device_corim(ByteView file,
                                                              const VerifyingKey& key);

/// A CoRIM file, verified or with the reason why it is invalid.
struct DeviceReference {
  /// Printed in the verdict.
  std::string file;
  Result<VerifiedDeviceCorim> corim;
};

/// The result of comparing with the reference values of all files.
struct PartComparison {
  std::size_t matched = 0;
  /// Parts that the device has with another value, or with a lower security version, in words.
  std::vector<std::string> differing;
  /// Reference values for parts that the device does not name.
  std::size_t elsewhere = 0;
};

/// A reference value matches if the device has the same part and meets everything that the value
/// specifies: one of its digests, its raw value, and its security version (or a higher one, if that
/// is a minimum).
[[nodiscard]] PartComparison compare_parts(const std::vector<PartValue>& stated,
                                           const std::vector<PartValue>& references);

}  // namespace daymark::evidence
