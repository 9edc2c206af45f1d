#include "daymark/sealing/owner_key.h"

#include "daymark/cbor/items.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

constexpr cbor::FileFormat owner_key_form{"daymark-sealing-key-v1", 4, errc::sealing_form};

}  // namespace

std::vector<Byte> print_owner_key(const OwnerKey& key) {
  return cbor::encode([&](cbor::Writer& out) {
    owner_key_form.open(out);
    out.put_bytes(key.header);
    out.put_bytes(key.data);
    out.put_bytes(key.sign.seed);
  });
}

Result<OwnerKey> parse_owner_key(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(owner_key_form.enter(in));
  OwnerKey out;
  DAYMARK_TRY(const ByteView header, in.read_bytes(1, header_size_max));
  out.header.assign(header.begin(), header.end());
  DAYMARK_TRY(out.data, in.read_array_of_bytes<sizeof(DataKey)>());
  DAYMARK_TRY(out.sign.seed, in.read_array_of_bytes<32>());
  DAYMARK_CHECK(in.expect_end());
  DAYMARK_TRY(const FoundHeader read, parse_header(header));
  const bool fits =
      read.size == header.size() && read.header.owner == crypto::ed25519_public(out.sign);
  return fits ? Result<OwnerKey>(std::move(out)) : fail(errc::sealing_form);
}

bool is_owner_key_file(ByteView file) {
  return owner_key_form.matches(file);
}

}  // namespace daymark::sealing
