// A proof of a supernode has one way to be written, and bytes that nobody signed prove nothing.
#include <cstdlib>

#include "daymark/sim/supernode/proof_verifier.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace daymark;
  const ByteView input(data, size);
  const auto proof = supernode::parse_proof(input);
  if (proof && supernode::write_proof(*proof) != std::vector<Byte>(input.begin(), input.end())) {
    std::abort();
  }
  if (proof && !supernode::is_proof_file(input)) std::abort();
  const supernode::ProofVerdict verdict = supernode::judge_proof(input, {});
  if (verdict.result != bundle::BundleResult::refused) std::abort();
  (void)to_json(verdict, Language::english);
  return 0;
}
