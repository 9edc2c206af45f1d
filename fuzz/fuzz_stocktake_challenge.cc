// Challenges and auditors' lists: what parses prints back to the same bytes, and no file is both.
#include <cstdlib>

#include "daymark/inventory/stocktake/challenge.h"

using namespace daymark;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const ByteView input(data, size);
  const auto challenge = stocktake::parse_challenge(input);
  const auto list = stocktake::parse_expected(input);
  if (challenge && !equal(stocktake::print_challenge(*challenge), input)) std::abort();
  if (list && !equal(stocktake::print_expected(*list), input)) std::abort();
  if (challenge && (list || !stocktake::is_challenge_file(input))) std::abort();
  if (list && !stocktake::is_expected_file(input)) std::abort();
  return 0;
}
