// A simulated GPU maker. It certifies devices under its own root and signs their reports in
// NVIDIA's format, so that they pass through the real verifier. A verifier accepts such a report
// only if it was given this root.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::device {

/// One certified device. Copies share its key.
class SimulatedDevice {
 public:
  /// Returns a signed report for `nonce`, in the format of evidence/nvidia/spdm_report.h.
  [[nodiscard]] std::vector<Byte> sign_report(const ByteArray<32>& nonce) const;

  /// The certificates in PEM, from the leaf up to the maker's root.
  [[nodiscard]] const std::string& chain() const;

 private:
  friend class SimulatedMaker;
  struct Parts;

  explicit SimulatedDevice(std::shared_ptr<const Parts> parts) : parts_(std::move(parts)) {}

  std::shared_ptr<const Parts> parts_;
};

/// Thread-safe.
class SimulatedMaker {
 public:
  /// Generates new keys.
  [[nodiscard]] static SimulatedMaker create();
  /// Derives all keys from `secret`. The certificates are signed again, so the root certificate
  /// differs each time.
  [[nodiscard]] static SimulatedMaker create(const ByteArray<32>& secret);
  /// Loads the maker from a file, which is created with mode 0600 if it does not exist. Processes
  /// that use the same file share a root, which is written to FILE.root.pem for verifiers. Errors:
  /// errc::device_maker, errc::secret_exposed, errc::file_*.
  [[nodiscard]] static Outcome<SimulatedMaker> open(const std::string& file);

  /// The root certificate in PEM.
  [[nodiscard]] const std::string& root() const;

  /// Returns the device with this name, which can be any text. The same name always gives the same
  /// key. It takes a few milliseconds.
  [[nodiscard]] SimulatedDevice device(std::string_view name) const;

 private:
  struct Parts;

  explicit SimulatedMaker(std::shared_ptr<const Parts> parts) : parts_(std::move(parts)) {}

  std::shared_ptr<const Parts> parts_;
};

}  // namespace daymark::device
