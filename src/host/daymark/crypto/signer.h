// The interface for signing as a party, with a key file or a hardware token (token/token.h).
#pragma once

#include "daymark/base/failure.h"
#include "daymark/crypto/ports.h"

namespace daymark::crypto {

/// Signs without exposing its key. Not thread-safe.
class Signer {
 public:
  virtual ~Signer() = default;
  Signer(const Signer&) = delete;
  Signer& operator=(const Signer&) = delete;
  Signer(Signer&&) = delete;
  Signer& operator=(Signer&&) = delete;

  [[nodiscard]] virtual PublicKey public_key() const = 0;

  /// Signs `message` with Ed25519. The signature is verified under public_key() before it is
  /// returned, so a faulty or malicious token is detected at once. Errors: errc::signer_wrong, and
  /// those of the implementation.
  [[nodiscard]] Outcome<Signature> sign(ByteView message);

 protected:
  Signer() = default;

 private:
  [[nodiscard]] virtual Outcome<Signature> make_signature(ByteView message) = 0;
};

/// Signs with a key in memory, which the destructor erases.
class SecretSigner final : public Signer {
 public:
  explicit SecretSigner(const SecretKey& key) : key_(key) {}

  ~SecretSigner() override { erase(key_.seed); }

  SecretSigner(const SecretSigner&) = delete;
  SecretSigner& operator=(const SecretSigner&) = delete;
  SecretSigner(SecretSigner&&) = delete;
  SecretSigner& operator=(SecretSigner&&) = delete;

  [[nodiscard]] PublicKey public_key() const override { return ed25519_public(key_); }

 private:
  [[nodiscard]] Outcome<Signature> make_signature(ByteView message) override {
    return ed25519_sign(key_, message);
  }

  SecretKey key_;
};

}  // namespace daymark::crypto
