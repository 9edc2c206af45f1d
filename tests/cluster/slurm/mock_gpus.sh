#!/usr/bin/env bash
# Provides what NVIDIA's kernel module would in /dev and /proc/driver, and prints the GPUs' description for the mock of NVML. Run it
# only in a test's own machine or namespace. Without a driver, opening a device file fails with ENXIO.
#
# Usage: mock_gpus.sh SERIAL:MINOR…      (in the order of the PCI addresses)
set -euo pipefail
mount -t tmpfs -o mode=755 none /proc/driver
slot=0
for gpu; do
  slot=$((slot + 1)) serial=${gpu%:*} minor=${gpu#*:}
  printf -v uuid 'GPU-00000000-0000-0000-0000-%012d' "$serial"
  mkdir -p "/proc/driver/nvidia/gpus/0000:0$slot:00.0"
  printf '%s: \t %s\n' Model "NVIDIA H20" "GPU UUID" "$uuid" "Bus Location" "0000:0$slot:00.0" "Device Minor" "$minor" \
    >"/proc/driver/nvidia/gpus/0000:0$slot:00.0/information"
  printf '%s\n' gpu "name NVIDIA H20" "uuid $uuid" "serial $serial" "pci 00000000:0$slot:00.0" "watts 100" "busy 0"
  mknod -m 666 "/dev/nvidia$minor" c 195 "$minor"
done
mknod -m 666 /dev/nvidiactl c 195 255
