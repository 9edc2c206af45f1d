// TDX quotes, SEV-SNP reports and Azure's reports. Only the signed bytes of a seed are genuine.
#include <cstdlib>

#include "cvm_seeds.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using daymark::text_of;
  namespace cvm = daymark::evidence::cvm;
  static const std::array seeds{std::pair(cvm::read_seed("cvm_quote/tdx-v4"), 632U),
                                std::pair(cvm::read_seed("cvm_quote/tdx-v5"), 702U),
                                std::pair(cvm::read_seed("cvm_quote/snp"), 672U)};
  const daymark::ByteView input(data, size);
  const auto azure = cvm::parse_azure_report(input);
  if (azure && azure->claims.size() + 1236 > size) std::abort();
  const cvm::QuoteVerdict verdict = cvm::platform_of(input) == cvm::Platform::snp
                                        ? cvm::verify_snp_report(input, {}, cvm::seed_context())
                                        : cvm::verify_tdx_quote(input, {}, cvm::seed_context());
  // The fuzzer can also unwrap the report that is in Azure's seed.
  static const auto wrapped = cvm::read_seed("cvm_quote/azure");
  bool was_signed = text_of(input).starts_with(text_of(wrapped).substr(32, 672));
  for (const auto& [seed, signed_size] : seeds) {
    was_signed = was_signed || text_of(input).starts_with(text_of(seed).substr(0, signed_size));
    if (daymark::equal(input, seed) && verdict.item.verdict != daymark::evidence::Verdict::genuine)
      std::abort();
  }
  if (!was_signed &&
      (verdict.claims || verdict.item.verdict == daymark::evidence::Verdict::genuine))
    std::abort();
  return 0;
}
