// The auditor's papers: whatever is read out of a table fits into the list that is kept of it, and
// doubled serials are exactly those that stand there more than once.
#include <cstdlib>
#include <map>

#include "daymark/inventory/stocktake/inventory_list.h"

using namespace daymark;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto papers = stocktake::parse_shipping_list(text_of({data, size}), "list.csv");
  if (!papers) return 0;
  const stocktake::ExpectedList list{{}, papers->accelerators};
  if (list.accelerators.empty()) std::abort();
  if (!stocktake::parse_expected(stocktake::print_expected(list))) std::abort();
  std::map<std::string, std::size_t> counts;
  for (const stocktake::ExpectedAccelerator& one : list.accelerators)
    ++counts[one.serial];
  std::erase_if(counts, [](const auto& one) { return one.second == 1; });
  if (counts.size() != papers->doubled.size()) std::abort();
  for (const stocktake::DuplicateSerial& one : papers->doubled)
    if (counts[one.serial] != one.lines.size()) std::abort();
  return 0;
}
