#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/evidence/nvidia/device_words_internal.h"
#include "daymark/evidence/nvidia/erot.h"

namespace daymark::evidence {

namespace {

constexpr Byte status_on = 0xAA;
constexpr std::size_t shown_size_max = 32;

struct Architecture {
  std::string_view name;
  std::string_view model_prefix;
};

constexpr std::array<Architecture, 4> architectures{
    {{"HOPPER", "GH"}, {"BLACKWELL", "GB"}, {"RUBIN", "GR"}, {"LS10", "LS_10"}}};

bool is_printable(ByteView text) {
  return std::ranges::all_of(text, [](Byte c) { return c > 0x20 && c < 0x7F; });
}

std::string_view type_of(std::string_view model) {
  if (model.starts_with("LS_")) return "switch";
  // "Internal ROT CX9 A0 PSC ROM"
  if (model.contains(" CX")) return "network adapter";
  return model.starts_with("CEC173") ? erot_type : "gpu";
}

}  // namespace

std::optional<std::string_view> model_prefix_of(std::string_view architecture) {
  for (const Architecture& one : architectures) {
    if (equals_ignore_case(architecture, one.name)) return one.model_prefix;
  }
  return std::nullopt;
}

std::string shown_text(std::string_view text) {
  std::string out(text.substr(0, shown_size_max));
  std::erase_if(out, [](char c) { return c < ' ' || c > '~'; });
  return out;
}

std::string vbios_words(ByteView data) {
  // Switches send text. GPUs send eight bytes, least significant first, of which the fifth is the
  // last part.
  if (is_printable(data)) return std::string(text_of(data));
  return fmt::format("{:02X}.{:02X}.{:02X}.{:02X}.{:02X}", data[3], data[2], data[1], data[0],
                     data[4]);
}

std::string_view mode_words(const SpdmReport& report) {
  // Older drivers have no flag for the mode, and report only protected PCIe.
  const auto flag = report.find(OpaqueType::feature_flag);
  if (!flag || flag->empty()) {
    const auto status = report.find(OpaqueType::protected_pcie);
    return status && !status->empty() && status->front() == status_on ? "protected PCIe" : "";
  }
  switch (flag->front()) {
    case 0: return "single GPU";
    case 1: return "multi GPU";
    case 2: return "protected PCIe";
    default: return {};
  }
}

GenuineDevice genuine_device(const SpdmReport& report, const CertifiedDevice& certified) {
  GenuineDevice out;
  out.certified = certified;
  out.type = type_of(certified.model);
  if (const auto driver = report.find(OpaqueType::driver_version)) {
    out.driver = text_of(driver->first(driver->size() - 1));
  }
  if (const auto vbios = report.find(OpaqueType::vbios_version)) out.vbios = vbios_words(*vbios);
  out.mode = mode_words(report);
  out.nonce = report.requester_nonce;
  out.measurements = report.blocks.size();
  return out;
}

}  // namespace daymark::evidence
