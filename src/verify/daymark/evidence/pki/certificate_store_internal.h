// Builds OpenSSL certificate stores.
#pragma once

#include <span>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/evidence/pki/openssl_internal.h"

namespace daymark::evidence {

/// Returns null unless `der` is exactly one certificate.
[[nodiscard]] X509Owner certificate_of_der(ByteView der);

/// Transfers ownership of the certificate to the list.
void keep_certificate(const CertificatesOwner& list, X509Owner certificate);

/// Trusted roots and untrusted intermediates.
struct CertificateStore {
  StoreOwner roots{X509_STORE_new()};
  CertificatesOwner others{sk_X509_new_null()};
  std::size_t trusted = 0;

  /// A self-signed certificate becomes a trusted root.
  void add(X509Owner certificate);
};

/// If any certificate is malformed, the store is empty and `trusted` is 0.
[[nodiscard]] CertificateStore store_of_ders(std::span<const std::vector<Byte>> ders);

}  // namespace daymark::evidence
