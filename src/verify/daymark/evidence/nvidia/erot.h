// An ERoT (external root of trust) is a Microchip CEC173x that NVIDIA places beside a Hopper GPU to
// verify its firmware. It signs SPDM reports with its own key when the server's BMC asks.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "daymark/evidence/nvidia/spdm_report.h"

namespace daymark::evidence {

/// The GenuineDevice::type of an ERoT.
inline constexpr std::string_view erot_type = "root of trust";

/// The same chip, with the same kind of certificate, also protects a server's NVSwitches, FPGA,
/// CPUs and BMC. NVIDIA's "eRoT Measurements" documents that measurement 2 then has one of these
/// values. It documents none for GPUs, so a result of false does not prove that a GPU is attached.
[[nodiscard]] inline bool protects_other_component(const SpdmReport& report) {
  constexpr std::array<std::string_view, 4> others{"NVS", "FPG", "CPU", "BMC"};
  const MeasurementBlock* const component = report.block(2);
  if (component == nullptr || !component->raw) return false;
  return std::ranges::any_of(
      others, [&](std::string_view name) { return text_of(component->value).contains(name); });
}

}  // namespace daymark::evidence
