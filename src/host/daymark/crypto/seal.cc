#include "daymark/crypto/seal.h"

#include <algorithm>

#include "daymark/crypto/errors.h"
#include "daymark/crypto/series_seal.h"
#include "daymark/crypto/sodium_internal.h"

namespace daymark::crypto {

namespace {

constexpr std::size_t nonce_size = crypto_secretbox_NONCEBYTES;
constexpr std::size_t tag_size = crypto_secretbox_MACBYTES;
constexpr std::size_t key_size = crypto_secretbox_KEYBYTES;
constexpr std::size_t sealed_key_size = key_size + crypto_box_SEALBYTES;

/// libsodium's sealed box, as crypto_box_seal makes it, but with the caller's randomness: the
/// ephemeral public key, then the box under nonce BLAKE2b-24(ephemeral || reader).
/// A reader's key of low order gets a box that nothing opens.
std::vector<Byte> seal_key(const ByteArray<key_size>& key, const ExchangePublicKey& reader,
                           Random& random) {
  std::vector<Byte> out(sealed_key_size);
  ExchangeSecretKey ephemeral{random.draw<32>()};
  copy_bytes(x25519_public(ephemeral).bytes, out);
  crypto_generichash_state hash;
  ByteArray<crypto_box_NONCEBYTES> nonce{};
  crypto_generichash_init(&hash, nullptr, 0, nonce.size());
  crypto_generichash_update(&hash, out.data(), crypto_box_PUBLICKEYBYTES);
  crypto_generichash_update(&hash, reader.bytes.data(), reader.bytes.size());
  crypto_generichash_final(&hash, nonce.data(), nonce.size());
  const int failed = crypto_box_easy(out.data() + crypto_box_PUBLICKEYBYTES, key.data(), key.size(),
                                     nonce.data(), reader.bytes.data(), ephemeral.bytes.data());
  if (failed != 0) std::ranges::fill(out, Byte{0});
  erase(ephemeral.bytes);
  return out;
}

Result<std::vector<Byte>> open_box(ByteView box, const ByteArray<key_size>& key) {
  if (box.size() < nonce_size + tag_size) return fail(errc::seal_not_opened, field::seal);
  std::vector<Byte> out(box.size() - nonce_size - tag_size);
  const ByteView body = box.subspan(nonce_size);
  if (crypto_secretbox_open_easy(out.data(), body.data(), body.size(), box.data(), key.data()) !=
      0) {
    return fail(errc::seal_not_opened, field::seal);
  }
  return out;
}

std::vector<Byte> make_box(ByteView content, const ByteArray<key_size>& key, Random& random) {
  std::vector<Byte> out(nonce_size + tag_size + content.size());
  random.fill(std::span(out).first(nonce_size));
  crypto_secretbox_easy(out.data() + nonce_size, content.data(), content.size(), out.data(),
                        key.data());
  return out;
}

bool open_key(ByteView sealed, const ExchangePublicKey& mine, const ExchangeSecretKey& secret,
              ByteArray<key_size>& out) {
  return sealed.size() == sealed_key_size &&
         crypto_box_seal_open(out.data(), sealed.data(), sealed.size(), mine.bytes.data(),
                              secret.bytes.data()) == 0;
}

}  // namespace

Sealed seal(ByteView content, std::span<const ExchangePublicKey> readers, Random& random) {
  internal::ready_sodium();
  Sealed out;
  auto key = random.draw<key_size>();
  out.box = make_box(content, key, random);
  for (const ExchangePublicKey& reader : readers) {
    out.keys.push_back(seal_key(key, reader, random));
  }
  erase(key);
  return out;
}

Result<std::vector<Byte>> open(const Sealed& sealed, const ExchangeSecretKey& key) {
  const ExchangePublicKey mine = x25519_public(key);
  ByteArray<key_size> content_key{};
  const bool found = std::ranges::any_of(sealed.keys, [&](const std::vector<Byte>& candidate) {
    return open_key(candidate, mine, key, content_key);
  });
  if (!found) return fail(errc::seal_not_opened, field::seal);
  auto content = open_box(sealed.box, content_key);
  erase(content_key);
  return content;
}

SeriesSealer::SeriesSealer(const ExchangePublicKey& reader, Random& random)
    : reader_(reader), key_(random.draw<key_size>()) {
  internal::ready_sodium();
  sealed_key_ = seal_key(key_, reader, random);
}

Sealed SeriesSealer::seal(ByteView content, Random& random) const {
  return {make_box(content, key_, random), {sealed_key_}};
}

Result<std::vector<Byte>> SeriesOpener::open(ByteView sealed_key, ByteView box) {
  constexpr std::size_t keys_max = 65'536;
  const Digest id = sha256(sealed_key);
  if (const auto known = keys_.find(id); known != keys_.end()) return open_box(box, known->second);
  ByteArray<key_size> key{};
  const bool found = std::ranges::any_of(readers_, [&](const ExchangeSecretKey& reader) {
    return open_key(sealed_key, x25519_public(reader), reader, key);
  });
  if (!found) return fail(errc::seal_not_opened, field::seal);
  if (keys_.size() == keys_max) keys_.clear();
  return open_box(box, keys_[id] = key);
}

}  // namespace daymark::crypto
