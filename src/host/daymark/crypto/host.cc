// The ports of ports.h on the host, by libsodium; hashing is in hash_host.cc.
#include <algorithm>
#include <array>
#include <vector>

#include "daymark/crypto/errors.h"
#include "daymark/crypto/ports.h"
#include "daymark/crypto/sodium_internal.h"

namespace daymark::crypto {

namespace {

/// libsodium's form of a secret key: the seed, followed by the public key.
struct ExpandedKey {
  ByteArray<crypto_sign_SECRETKEYBYTES> secret{};

  ExpandedKey() = default;
  ExpandedKey(const ExpandedKey&) = delete;
  ExpandedKey& operator=(const ExpandedKey&) = delete;
  ExpandedKey(ExpandedKey&&) = delete;
  ExpandedKey& operator=(ExpandedKey&&) = delete;

  ~ExpandedKey() { sodium_memzero(secret.data(), secret.size()); }
};

/// The parts as one string: libsodium takes no others. One part is not copied.
class Joined {
 public:
  explicit Joined(std::span<const ByteView> parts) {
    if (parts.size() == 1) {
      view_ = parts[0];
      return;
    }
    for (const ByteView part : parts)
      copy_.insert(copy_.end(), part.begin(), part.end());
    view_ = copy_;
  }

  [[nodiscard]] ByteView view() const { return view_; }

 private:
  std::vector<Byte> copy_;
  ByteView view_;
};

}  // namespace

Result<void> ed25519_verify(const PublicKey& key, std::span<const ByteView> parts,
                            const Signature& signature) {
  const Joined joined(parts);
  const ByteView message = joined.view();
  const int verdict = crypto_sign_verify_detached(signature.bytes.data(), message.data(),
                                                  message.size(), key.bytes.data());
  return verdict == 0 ? ok() : fail(errc::signature_invalid, field::signature);
}

Signature ed25519_sign(const SecretKey& key, std::span<const ByteView> parts) {
  const Joined joined(parts);
  const ByteView message = joined.view();
  ExpandedKey expanded;
  std::ranges::copy(ed25519_public(key).bytes,
                    std::ranges::copy(key.seed, expanded.secret.begin()).out);
  Signature out;
  crypto_sign_detached(out.bytes.data(), nullptr, message.data(), message.size(),
                       expanded.secret.data());
  return out;
}

/// Every signature needs the public key, and deriving it costs as much as signing. Each thread
/// therefore remembers recent public keys. It finds them by a hash of the seed and keeps no secret.
PublicKey ed25519_public(const SecretKey& key) {
  struct Entry {
    Digest seed_hash{};
    PublicKey public_key;
  };

  thread_local std::array<Entry, 256> recent{};
  const std::array<ByteView, 2> parts{bytes_of("daymark public key cache"), key.seed};
  const Digest seed_hash = sha256(parts);
  Entry& entry = recent[seed_hash[0]];
  if (entry.seed_hash != seed_hash) {
    ExpandedKey expanded;
    crypto_sign_seed_keypair(entry.public_key.bytes.data(), expanded.secret.data(),
                             key.seed.data());
    entry.seed_hash = seed_hash;
  }
  return entry.public_key;
}

Result<ByteArray<32>> x25519(const ExchangeSecretKey& mine, const ExchangePublicKey& theirs) {
  internal::ready_sodium();
  ByteArray<32> shared{};
  if (crypto_scalarmult(shared.data(), mine.bytes.data(), theirs.bytes.data()) != 0) {
    return fail(errc::key_invalid, field::public_key);
  }
  return shared;
}

ExchangePublicKey x25519_public(const ExchangeSecretKey& key) {
  internal::ready_sodium();
  ExchangePublicKey out;
  crypto_scalarmult_base(out.bytes.data(), key.bytes.data());
  return out;
}

ByteArray<8> siphash(const ByteArray<16>& key, ByteView message) {
  ByteArray<8> tag{};
  crypto_shorthash(tag.data(), message.data(), message.size(), key.data());
  return tag;
}

}  // namespace daymark::crypto
