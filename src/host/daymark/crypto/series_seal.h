// Seals many contents to one reader under one key, so that opening all of them takes one key
// exchange. Each result is an ordinary Sealed (seal.h).
#pragma once

#include <map>

#include "daymark/crypto/seal.h"

namespace daymark::crypto {

class SeriesSealer {
 public:
  SeriesSealer(const ExchangePublicKey& reader, Random& random);

  [[nodiscard]] const ExchangePublicKey& reader() const { return reader_; }

  [[nodiscard]] Sealed seal(ByteView content, Random& random) const;

 private:
  ExchangePublicKey reader_;
  ByteArray<32> key_;
  std::vector<Byte> sealed_key_;
};

/// Remembers the latest keys that it has opened. Not thread-safe.
class SeriesOpener {
 public:
  explicit SeriesOpener(std::vector<ExchangeSecretKey> readers) : readers_(std::move(readers)) {}

  [[nodiscard]] bool has_keys() const { return !readers_.empty(); }

  /// Errors: errc::seal_not_opened.
  [[nodiscard]] Result<std::vector<Byte>> open(ByteView sealed_key, ByteView box);

 private:
  std::vector<ExchangeSecretKey> readers_;
  std::map<Digest, ByteArray<32>> keys_;  ///< By the hash of the sealed key.
};

}  // namespace daymark::crypto
