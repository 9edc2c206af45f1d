#include "daymark/inventory/census/location_check.h"

#include "daymark/cbor/reader.h"
#include "daymark/locate/gpu/observation.h"
#include "daymark/ranging/receipt.h"

namespace daymark::census {

Result<bool> is_in_two_places(ByteView list, const ChipId& chip, const order::Charter& charter) {
  constexpr std::size_t receipts_of_chip_max = 256;
  cbor::Reader in(list);
  DAYMARK_TRY(const std::size_t count, in.enter_array(receipts_of_chip_max));
  std::vector<std::vector<Byte>> receipts;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(const ByteView message, in.read_bytes(1, ranging::receipt_size_max));
    receipts.emplace_back(message.begin(), message.end());
  }
  DAYMARK_CHECK(in.expect_end());
  return locate::fits_no_location(locate::observe_receipts(charter, {chip, {}}, receipts));
}

}  // namespace daymark::census
