// Sync requests and responses: what is accepted is written back to the same bytes.
#include <cstdlib>

#include "daymark/authority/protocol/sync_message.h"

extern "C" int LLVMFuzzerTestOneInput(const daymark::Byte* data, std::size_t size) {
  const daymark::ByteView input(data, size);
  const auto request = daymark::authority::sync::parse_request(input);
  if (request && !daymark::equal(print_request(*request), input)) std::abort();
  const auto response = daymark::authority::sync::parse_response(input);
  if (response && !daymark::equal(print_response(*response), input)) std::abort();
  return 0;
}
