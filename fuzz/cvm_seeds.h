// The seeds for confidential VMs are the output of evidence/cvm/platform_testing.h. Trusting their
// roots lets the fuzzers reach the checks that follow the signatures.
#pragma once

#include "daymark/base/file.h"
#include "daymark/evidence/cvm/quote_verdict.h"

namespace daymark::evidence::cvm {

inline std::vector<Byte> read_seed(const std::string& name) {
  return read_file(DAYMARK_SOURCE_DIR "/fuzz/seeds/" + name).value();
}

inline const QuoteContext& seed_context() {
  static const auto both = parse_certificates(read_seed("cvm_collateral/roots.pem")).value();
  static const VendorRoots roots{Signer(both.at(0)), {both.at(1)}, {}};
  static const std::string directory = DAYMARK_SOURCE_DIR "/fuzz/seeds/cvm_collateral";
  static const Collateral collateral = read_collateral({&directory, 1}).value();
  static const QuoteContext context{roots, collateral, UnixMillis{1'772'000'000'000}};
  return context;
}

}  // namespace daymark::evidence::cvm
