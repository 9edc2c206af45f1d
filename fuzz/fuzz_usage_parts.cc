// Whatever a proof of usage holds, the ledger that its parts make up sums what they state.
#include <cstdlib>

#include "daymark/usage/disclosure/disclosure_parts_internal.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace daymark;
  // The chip that the seeds name.
  ChipId chip;
  chip.bytes.fill(0xC1);
  const auto parts = usage::internal::read_ledger_parts({data, size}, chip);
  if (!parts) return 0;
  const auto head = usage::internal::head_of_parts(*parts);
  if (!head) return 0;
  ledger::Sums total;
  const auto count = [&](const ledger::Sums& use) {
    const auto sum = ledger::add(total, use);
    if (!sum) std::abort();
    total = *sum;
  };
  for (const ledger::UsageRecord& record : parts->records)
    count(record.use);
  for (const usage::internal::HiddenTree& tree : parts->hidden)
    count(tree.head.totals);
  if (total != head->totals || head->size.value != parts->size) std::abort();
  return 0;
}
