#include "daymark/order/voucher.h"

#include "daymark/cbor/cose.h"
#include "daymark/cbor/reader.h"

namespace daymark::order {

Result<ChipLabel> parse_chip_label(ByteView voucher) {
  DAYMARK_TRY(const cbor::Sign1 signed_voucher, cbor::parse_sign1(voucher));
  cbor::Reader reader(signed_voucher.payload);
  DAYMARK_CHECK(reader.enter_array_of(4));
  DAYMARK_CHECK(reader.read_bytes(32, 32));
  DAYMARK_CHECK(reader.read_bytes(32, 32));
  ChipLabel out;
  DAYMARK_TRY(out.model, reader.read_text(64));
  DAYMARK_TRY(out.serial, reader.read_text(64));
  return out;
}

}  // namespace daymark::order
