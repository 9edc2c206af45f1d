// A list of firmware measurements that is accepted is not empty, and survives printing and parsing.
#include <cstdlib>

#include "daymark/inventory/firmware/measurement_list.h"

extern "C" int LLVMFuzzerTestOneInput(const daymark::Byte* data, std::size_t size) {
  namespace measurements = daymark::measurements;
  using daymark::bytes_of;
  const auto list = measurements::parse_list({data, size}, "file", false);
  if (!list) return 0;
  const auto again = measurements::parse_list(bytes_of(print_list(*list, false)), "file", false);
  if (list->empty() || !again || *again != *list) std::abort();
  return 0;
}
