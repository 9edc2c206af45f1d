#include "daymark/usage/billing/collection.h"

#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/cbor/sign.h"
#include "daymark/order/errors.h"

namespace daymark::billing {

namespace {

constexpr std::string_view collection_purpose = "daymark usage collection v1";

}  // namespace

Outcome<std::vector<Byte>> sign_collection(const Collection& collection, crypto::Signer& owner) {
  const std::vector<Byte> payload = cbor::encode([&](cbor::Writer& out) {
    out.open_array(3);
    out.put_bytes(collection.fleet.view());
    out.put_integer(collection.issued.value);
    collection.reader ? out.put_bytes(collection.reader->bytes) : out.put_null();
  });
  return cbor::sign1(payload, collection_purpose, owner);
}

Result<Collection> parse_collection(ByteView message) {
  DAYMARK_TRY(const cbor::Sign1 envelope, cbor::parse_sign1(message));
  cbor::Reader in(envelope.payload);
  Collection out;
  DAYMARK_CHECK(in.enter_array_of(3));
  DAYMARK_TRY(out.fleet.bytes, in.read_array_of_bytes<FleetId::size>());
  DAYMARK_TRY(out.issued.value, in.read_integer());
  if (!cbor::skip_null(in)) {
    DAYMARK_TRY(out.reader.emplace().bytes, in.read_array_of_bytes<32>());
  }
  DAYMARK_CHECK(in.expect_end());
  if (out.issued.value <= 0) return fail(errc::cbor_range);
  return out;
}

Result<void> verify_collection(ByteView message, const order::Charter& charter) {
  DAYMARK_TRY(const Collection collection, parse_collection(message));
  if (collection.fleet != charter.fleet) return fail(errc::order_charter);
  const order::Party* const owner = charter.owner();
  const bool is_signed =
      owner != nullptr && (cbor::open_sign1(message, collection_purpose, owner->key) ||
                           cbor::open_sign1(message, collection_purpose, owner->spare));
  return is_signed ? ok() : fail(errc::cose_signature);
}

}  // namespace daymark::billing
