// Collateral, with its certificates and revocation lists. A rejected file adds nothing, and a quote
// is genuine only with the TCB information that was signed.
#include <algorithm>
#include <cstdlib>

#include "cvm_seeds.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace cvm = daymark::evidence::cvm;
  static const auto quote = cvm::read_seed("cvm_quote/tdx-v4");
  static const auto report = cvm::read_seed("cvm_quote/snp");
  const cvm::QuoteContext& seeds = cvm::seed_context();
  cvm::Collateral found;
  if (!found.add("input", {data, size})) {
    if (!found.certificates.empty() || !found.revocation_lists.empty()) std::abort();
    return 0;
  }
  for (const auto& [certificate, source] : found.certificates) {
    const auto platform = cvm::parse_pck_platform(certificate);
    if (platform && platform->versions.size() != 17) std::abort();
    if (cvm::Signer(certificate).key.verifies(report, certificate.signature)) std::abort();
  }
  const cvm::QuoteContext context{seeds.roots, found, seeds.as_of};
  if (cvm::verify_snp_report(report, {}, context).claims && found.certificates.size() < 2)
    std::abort();
  const auto was_signed = [&](const cvm::PlatformTcb& one) {
    return one.text == seeds.collateral.platforms.at(0).text;
  };
  if (cvm::verify_tdx_quote(quote, {}, context).item.verdict ==
          daymark::evidence::Verdict::genuine &&
      std::ranges::none_of(found.platforms, was_signed))
    std::abort();
  return 0;
}
