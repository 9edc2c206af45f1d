// What a maker's voucher calls a chip.
#pragma once

#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::order {

/// Views into the voucher.
struct ChipLabel {
  std::string_view model;
  std::string_view serial;
};

/// Checks no signature: `voucher` is that of an enrolment which was proven. Errors: errc::cose_*,
/// errc::cbor_*.
[[nodiscard]] Result<ChipLabel> parse_chip_label(ByteView voucher);

}  // namespace daymark::order
