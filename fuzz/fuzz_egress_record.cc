// A record of what left a machine has one way to be written: what is read gives the same bytes.
#include <cstdlib>

#include "daymark/egress/record_form_internal.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace daymark;
  const ByteView payload(data, size);
  const auto read = egress::internal::read_payload(payload);
  if (!read) return 0;
  if (!equal(egress::internal::write_payload(read->record, read->key), payload)) std::abort();
  for (const egress::Gap& gap : egress::gaps_of(read->record)) {
    if (gap.from >= gap.until) std::abort();
  }
  return 0;
}
