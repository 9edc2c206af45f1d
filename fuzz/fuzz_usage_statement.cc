// What the parsers of usage statements accept, their printers write again byte for byte.
#include <cstdlib>
#include <spanstream>

#include "daymark/usage/billing/collection.h"
#include "daymark/usage/billing/commitment.h"
#include "daymark/usage/billing/proof_verifier.h"
#include "daymark/usage/billing/upload.h"

namespace daymark::billing {
namespace {

void parse_in_every_way(ByteView input) {
  const auto check = [&](const auto& parsed, const auto& print) {
    if (parsed && !equal(print(*parsed), input)) std::abort();
  };
  check(parse_head(input), [](const HashedHead& read) { return print_head(read.head); });
  check(parse_hours(input, 1, 3), [](const Hours& read) { return print_hours(read, 1); });
  check(parse_labels(input), [](const HashedLabels& read) { return print_labels(read.labels); });
  check(parse_summary(input), print_summary);
  check(billing::parse_scope(input), print_scope);
  check(parse_member(input), print_member);
  check(parse_charter_line(input), print_charter_line);
  check(parse_coverage(input), print_coverage);
  check(parse_commitment(input), print_commitment);
  (void)parse_collection(input);
  if (const auto upload = parse_upload(input); upload && verify_upload(*upload, {})) std::abort();
  std::ispanstream items(text_of(input));
  (void)verify_proof_items(items, {{{}}});
  const auto prices = PriceList::parse(std::string(text_of(input)), "prices");
  if (prices && prices->price_of("NVIDIA H100").value_or(0) < 0) std::abort();
}

}  // namespace
}  // namespace daymark::billing

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  daymark::billing::parse_in_every_way({data, size});
  return 0;
}
