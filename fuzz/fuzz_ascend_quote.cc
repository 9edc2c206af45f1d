// Ascend evidence, certificates and root files. Nothing is genuine without a root.
#include <cstdlib>

#include "daymark/evidence/ascend/verify_quote.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace evidence = daymark::evidence;
  const daymark::ByteView input(data, size);
  const auto roots = evidence::AscendRoots::parse(input);
  if (roots && roots->certificates().empty()) std::abort();
  const auto checked = evidence::check_ascend_quote(input, daymark::text_of(input), {});
  if (checked.verdict.verdict == evidence::Verdict::genuine) std::abort();
  return 0;
}
