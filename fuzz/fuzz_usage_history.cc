// A stored usage history or tally that is accepted keeps its values when it is stored again.
#include <cstdlib>

#include "daymark/authority/metering/tally.h"

extern "C" int LLVMFuzzerTestOneInput(const daymark::Byte* data, std::size_t size) {
  namespace metering = daymark::authority::metering;
  if (const auto history = metering::parse_history({data, size})) {
    const auto stored = print_history(*history);
    const auto again = metering::parse_history(stored);
    if (stored.size() > size || !again || print_history(*again) != stored) std::abort();
  }
  if (const auto tally = metering::parse_tally({data, size})) {
    const auto stored = print_tally(*tally);
    if (stored.size() > size || !daymark::equal(stored, {data, stored.size()})) std::abort();
  }
  return 0;
}
