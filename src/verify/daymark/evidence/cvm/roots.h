// The certificates that Daymark trusts for confidential VMs.
#pragma once

#include <vector>

#include "daymark/evidence/cvm/x509.h"

namespace daymark::evidence::cvm {

/// No command replaces them. Tests construct their own.
struct VendorRoots {
  Signer intel;
  /// The common name of each is "ARK-" and the product.
  std::vector<VendorCertificate> amd;
  /// They spare users a download, and are verified like any other intermediate certificate.
  std::vector<VendorCertificate> amd_intermediates;

  /// Intel's SGX root, and AMD's roots for Milan, Genoa and Turin.
  [[nodiscard]] static Result<VendorRoots> built_in();
};

}  // namespace daymark::evidence::cvm
