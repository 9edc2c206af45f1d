#include "daymark/inventory/census/location_check.h"

#include "daymark/cbor/items.h"
#include "daymark/locate/gpu/observation.h"
#include "daymark/ranging/receipt.h"

namespace daymark::census {

Result<bool> is_in_two_places(ByteView list, const ChipId& chip, const order::Charter& charter) {
  constexpr std::size_t receipts_of_chip_max = 256;
  cbor::Reader in(list);
  DAYMARK_TRY(const auto receipts,
              cbor::read_byte_strings(in, receipts_of_chip_max, ranging::receipt_size_max));
  DAYMARK_CHECK(in.expect_end());
  return locate::fits_no_location(locate::observe_receipts(charter, {chip, {}}, receipts));
}

}  // namespace daymark::census
