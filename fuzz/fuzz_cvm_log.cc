// The event logs of TDX guests. Each register is empty or a SHA-384 digest, and a log that cannot
// be read is never reported as a forgery.
#include <cstdlib>

#include "daymark/evidence/cvm/quote_verdict.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace cvm = daymark::evidence::cvm;
  const auto registers = cvm::replay_rtmr_log({data, size});
  if (!registers &&
      cvm::verdict_for(registers.error().code) != daymark::evidence::Verdict::undecided)
    std::abort();
  for (const auto& value : registers.value_or(cvm::Rtmrs()))
    if (!value.empty() && value.size() != 48) std::abort();
  return 0;
}
