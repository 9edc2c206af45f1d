// Whether one key answers in two places, by what beacons measured of it.
#pragma once

#include <vector>

#include "daymark/base/ids.h"
#include "daymark/base/result.h"
#include "daymark/order/charter.h"

namespace daymark::census {

/// Whether no single place agrees with the round trips to the chip's key, even where as many
/// operators of beacons lie as the charter reckons with (PROTOCOL §9.4): the key answers in two
/// places, or more of them lie. `list` is the authority's answer, a CBOR array of receipts; what
/// the charter's beacons did not sign for this chip is passed over. Errors: errc::cbor_* for a list
/// of another form.
[[nodiscard]] Result<bool> is_in_two_places(ByteView list, const ChipId& chip,
                                            const order::Charter& charter);

}  // namespace daymark::census
