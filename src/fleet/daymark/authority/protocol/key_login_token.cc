#include "daymark/authority/protocol/key_login_token.h"

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"
#include "daymark/cbor/sign.h"

namespace daymark::authority {

namespace {

constexpr std::string_view login_purpose = "daymark key login v1";
constexpr std::size_t login_size_max = 512;

}  // namespace

Outcome<std::string> make_key_login(const FleetId& fleet, UnixMillis now, crypto::Signer& key) {
  const crypto::PublicKey public_key = key.public_key();
  const std::vector<Byte> payload = cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(3);
    writer.put_bytes(fleet.view());
    writer.put_bytes(public_key.bytes);
    writer.put_integer(now.value);
  });
  DAYMARK_TRY(const std::vector<Byte> message, cbor::sign1(payload, login_purpose, key));
  return std::string(key_login_prefix) + to_hex(message);
}

Result<KeyLogin> open_key_login(std::string_view token) {
  if (token.size() > login_size_max || !token.starts_with(key_login_prefix)) {
    return fail(errc::authority_key_refused);
  }
  DAYMARK_TRY(const std::vector<Byte> message, from_hex(token.substr(key_login_prefix.size())));
  DAYMARK_TRY(const cbor::Sign1 parsed, cbor::parse_sign1(message));
  cbor::Reader reader(parsed.payload);
  KeyLogin out;
  DAYMARK_CHECK(reader.enter_array_of(3));
  DAYMARK_TRY(out.fleet.bytes, reader.read_array_of_bytes<FleetId::size>());
  DAYMARK_TRY(out.key.bytes, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.issued.value, reader.read_integer());
  DAYMARK_CHECK(reader.expect_end());
  DAYMARK_CHECK(cbor::open_sign1(message, login_purpose, out.key));
  return out;
}

}  // namespace daymark::authority
