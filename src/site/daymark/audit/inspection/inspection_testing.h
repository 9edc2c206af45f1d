// Mock GPUs and a challenge for the tests of this module.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "daymark/device/errors.h"
#include "daymark/device/vendors.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::inspection::testing {

/// A mock GPU.
struct Chip {
  Outcome<device::Identity> identity;
  bool signs = false;
};

[[nodiscard]] inline device::Identity identity_of(const std::string& uuid) {
  return {"nvidia", "NVIDIA H20", "165" + uuid, "00000000:3B:00.0", "570.86", "96.00", uuid};
}

class Chips final : public device::Driver {
 public:
  explicit Chips(std::vector<Chip> chips) : chips_(std::move(chips)) {}

  [[nodiscard]] std::string_view name() const override { return "nvidia"; }

  [[nodiscard]] unsigned chips() const override { return static_cast<unsigned>(chips_.size()); }

  [[nodiscard]] Outcome<device::Identity> identify(unsigned chip) override {
    return chips_[chip].identity;
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    return refuse(errc::device_unsupported, std::to_string(chip));
  }

  /// The mock report is just the nonce.
  [[nodiscard]] Outcome<device::Attestation> attest(unsigned chip,
                                                    const ByteArray<32>& nonce) override {
    if (!chips_[chip].signs) return refuse(errc::device_unsupported, "chip", "NVML says 3");
    return device::Attestation{"nvidia-spdm", {nonce.begin(), nonce.end()}, "chain"};
  }

 private:
  std::vector<Chip> chips_;
};

[[nodiscard]] inline std::vector<device::Vendor> vendors_of(std::vector<Chip> chips) {
  std::vector<device::Vendor> out;
  out.push_back({"nvidia", std::make_unique<Chips>(std::move(chips))});
  out.push_back({"amd", refuse(errc::device_library_missing, "libamd_smi.so")});
  return out;
}

/// A challenge for two sites that opens at 1000 s and lasts one minute.
[[nodiscard]] inline stocktake::Challenge challenge() {
  stocktake::Challenge out;
  out.title = "Spring";
  out.from = {1'000'000};
  out.until = {1'060'000};
  out.halls = {{"Hall A", {}, 50}, {"Hall B", {}, 50}};
  return out;
}

}  // namespace daymark::inspection::testing
