// The kubelet's response and its checkpoint file: any input is read or refused, and a result is
// never larger than its input.
#include <cstdlib>

#include "daymark/base/bytes.h"
#include "daymark/gate/permits/pod_resources.h"

namespace {

template <class Pods>
void check_size(const daymark::Result<Pods>& pods, std::size_t size) {
  if (!pods) return;
  std::size_t items = pods->size();
  for (const auto& [name, devices] : *pods)
    items += devices.size();
  if (items > size) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const daymark::Byte* data, std::size_t size) {
  const std::string_view text = daymark::text_of(daymark::ByteView(data, size));
  check_size(daymark::permits::parse_pod_resources(text), size);
  check_size(daymark::permits::parse_device_checkpoint(text), size);
  return 0;
}
