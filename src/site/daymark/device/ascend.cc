#include "daymark/device/ascend.h"

#include <algorithm>
#include <array>
#include <span>

#include <fmt/format.h>

#include "daymark/device/dcmi_chip_internal.h"
#include "daymark/device/errors.h"

namespace daymark::device {

namespace {

using internal::DcmiPlace;

/// Cards also carry controllers, which are devices of another type.
std::vector<DcmiPlace> find_npus(const RuntimeLibrary& functions) {
  constexpr int cards_max = 64;
  constexpr unsigned npu = 0;  // NPU_TYPE
  std::array<int, cards_max> cards{};
  int count = 0;
  if (functions.call("dcmi_get_card_list", &count, cards.data(), cards_max) != 0) return {};
  std::vector<DcmiPlace> out;
  const auto present = static_cast<std::size_t>(std::clamp(count, 0, cards_max));
  for (const int card : std::span(cards).first(present)) {
    int devices = 0;
    if (functions.call("dcmi_get_device_num_in_card", card, &devices) != 0) continue;
    for (int device = 0; device < devices; ++device) {
      unsigned type = ~0U;
      const auto code = functions.call("dcmi_get_device_type", card, device, &type);
      if (code == 0 && type == npu) out.push_back({card, device});
    }
  }
  return out;
}

}  // namespace

Outcome<std::unique_ptr<Driver>> open_ascend(const std::string& library, Clock& clock) {
  auto functions = RuntimeLibrary::open(library);
  if (!functions) return refuse(errc::device_library_missing, library);
  const int code = functions->call("dcmi_init").value_or(-1);
  if (code != 0) {
    return refuse(errc::device_library_refused, library, fmt::format("DCMI returned {}", code));
  }
  auto chips = internal::ascend_chips(find_npus(*functions));
  return internal::make_driver({"ascend", "DCMI"}, *std::move(functions), std::move(chips), clock);
}

}  // namespace daymark::device
