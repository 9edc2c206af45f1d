// Uses beacon measurements to detect a key that answers from two locations.
#pragma once

#include <vector>

#include "daymark/base/ids.h"
#include "daymark/base/result.h"
#include "daymark/order/charter.h"

namespace daymark::census {

/// True if no single location fits the round trips to the chip's key, even if as many beacon
/// operators lie as the charter tolerates (PROTOCOL §9.4). Either the key is in two locations or
/// more operators are lying. `list` is the authority's response, a CBOR array of receipts. Receipts
/// that the charter's beacons did not sign for this chip are ignored. Errors: errc::cbor_* if the
/// list is malformed.
[[nodiscard]] Result<bool> is_in_two_places(ByteView list, const ChipId& chip,
                                            const order::Charter& charter);

}  // namespace daymark::census
