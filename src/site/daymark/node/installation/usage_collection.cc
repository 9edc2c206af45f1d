#include "daymark/node/installation/usage_collection.h"

#include "daymark/authority/client/client.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/cbor/encode.h"
#include "daymark/node/installation/trust.h"
#include "daymark/usage/billing/collection.h"

namespace daymark::installation {

Outcome<crypto::ExchangePublicKey> find_or_make_usage_key(const Directory& directory,
                                                          Random& random) {
  if (!path_exists(directory.usage_key())) {
    DAYMARK_CHECK(make_folder(directory.client()));
    DAYMARK_CHECK(crypto::write_keys(crypto::generate_keys("usage", random), directory.client()));
  }
  DAYMARK_TRY(const crypto::ExchangeSecretKey key, crypto::read_opening_key(directory.usage_key()));
  return crypto::x25519_public(key);
}

Outcome<void> collect_usage_from_start(const Directory& directory, const order::Charter& charter,
                                       const crypto::KeyPair& owner, UnixMillis now,
                                       Random& random) {
  DAYMARK_TRY(const crypto::ExchangePublicKey reader, find_or_make_usage_key(directory, random));
  crypto::SecretSigner signer(owner.sign);
  DAYMARK_TRY(const std::vector<Byte> setting,
              billing::sign_collection({charter.fleet, now, reader}, signer));
  return write_file(directory.usage_collection(), setting);
}

/// The secret is as long as the key and is used once, so it encrypts by exclusive or.
Outcome<ByteArray<32>> wrap_usage_key(const Directory& directory, const Context& context,
                                      const std::string& admin, Random& random) {
  DAYMARK_TRY(crypto::ExchangeSecretKey key, crypto::read_opening_key(directory.usage_key()));
  const ByteArray<32> secret = random.draw<32>();
  std::ranges::transform(key.bytes, secret, key.bytes.begin(), std::bit_xor<Byte>());
  const authority::AuthorityClient server(context.authority, {admin, trust_of(context)});
  DAYMARK_CHECK(server.post("/usage/wrapped-key",
                            cbor::encode([&](cbor::Writer& out) { out.put_bytes(key.bytes); }),
                            "application/cbor"));
  return secret;
}

}  // namespace daymark::installation
