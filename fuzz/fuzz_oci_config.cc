// What a container may use, from its config.json, and the state that names it: any text is read or
// refused, a container never gets more accelerators than there are, and no rule opens a device that
// a later rule for all devices closes.
#include <array>
#include <cstdlib>

#include "daymark/base/bytes.h"
#include "daymark/gate/oci/container_devices.h"

namespace {

using namespace daymark;

const std::array<oci::AcceleratorFile, 3> machine{
    {{{195, 0}, "/dev/nvidia0"}, {{195, 1}, "/dev/nvidia1"}, {{195, 255}, "/dev/nvidiactl", true}}};

std::optional<oci::DeviceId> no_device(const std::string& /*path*/) {
  return std::nullopt;
}

void check_config(oci::OciConfig config) {
  // Names in a list for NVIDIA's hook may be of devices that are not here.
  config.nvidia_devices.clear();
  const std::uint32_t open = oci::accelerators_in(config, machine, no_device);
  if (open > 2) std::abort();
  config.rules.push_back({.allow = false});
  for (const oci::AcceleratorFile& file : machine) {
    if (oci::may_open(config.rules, file.id)) std::abort();
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const Byte* data, std::size_t size) {
  const std::string_view text = text_of(ByteView(data, size));
  const auto state = oci::parse_oci_state(text);
  if (state && state->bundle.empty()) std::abort();
  const auto config = oci::parse_oci_config(text, "config.json");
  if (config) check_config(*config);
  return 0;
}
