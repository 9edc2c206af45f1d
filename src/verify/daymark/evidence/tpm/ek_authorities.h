// The certificates of TPM makers, read once for any number of endorsement certificates.
#pragma once

#include <memory>
#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"

struct x509_store_st;

namespace daymark::evidence {

/// Thread-safe.
class EkAuthorities {
 public:
  /// Errors: errc::chain_pem, errc::ek_chain.
  [[nodiscard]] static Result<EkAuthorities> create(std::string_view pem);

  /// As check_ek_issuer.
  [[nodiscard]] Result<void> check(ByteView der, UnixMillis time) const;

 private:
  explicit EkAuthorities(std::shared_ptr<x509_store_st> store) : store_(std::move(store)) {}

  std::shared_ptr<x509_store_st> store_;
};

}  // namespace daymark::evidence
