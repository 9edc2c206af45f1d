// Randomness from the machine's virtio entropy device.
//
// Under QEMU this is the host's generator, so whoever controls the host can learn the chip's random
// numbers, including its key. A real chip needs its own entropy source.
#pragma once

#include "virtio.h"

#include "daymark/base/random.h"

namespace daymark::firmware {

class DeviceRandom final : public Random {
 public:
  /// Returns false if the machine has no such device. The caller must then stop.
  [[nodiscard]] bool open();
  void fill(MutableBytes out) override;

 private:
  VirtioDevice device_;
  VirtioQueue queue_;
};

}  // namespace daymark::firmware
