// Adds the device "mock-h20" to QEMU 7.2 when it is preloaded. It is QEMU's PCI test device with
// the IDs of an NVIDIA H20. Debian ships no headers for QEMU, so the two layouts are declared here.
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>

struct TypeInfo {
  const char* name;
  const char* parent;
  size_t instance_size_and_alignment[2];
  void* instance_functions[3];
  bool abstract;
  size_t class_size;
  void (*class_init)(void* device_class, void* data);
  void* unused[3];
};

// A part of PCIDeviceClass.
struct PciIds {
  uint16_t vendor;
  uint16_t device;
  uint8_t revision;
  uint16_t class_code;
};

void* type_register_static(const struct TypeInfo* info);

// The class starts as a copy of its parent, so the test device's IDs show where to write.
static void replace_ids(void* device_class, void* data) {
  (void)data;
  struct PciIds* ids = device_class;
  for (int left = 64; ids->vendor != 0x1b36 || ids->device != 0x0005; ++ids) {
    if (--left == 0) abort();
  }
  *ids = (struct PciIds){0x10de, 0x2329, 0xa1, 0x0302};
}

__attribute__((constructor)) static void register_device(void) {
  static const struct TypeInfo info = {
      .name = "mock-h20", .parent = "pci-testdev", .class_init = replace_ids};
  type_register_static(&info);
}
