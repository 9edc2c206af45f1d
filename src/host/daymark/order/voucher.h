// Reads the labels that a maker's voucher gives a GPU.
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

/// Does not check the signature, so `voucher` must come from a proven enrolment. Errors:
/// errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<ChipLabel> parse_chip_label(ByteView voucher);

}  // namespace daymark::order
