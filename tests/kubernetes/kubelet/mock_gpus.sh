#!/usr/bin/env bash
# Gives a node mock NVIDIA GPUs: [WATTS=400] [BUSY=97] mock_gpus.sh DIRECTORY LETTER:MINOR…
#
# The GPUs get their indexes and PCI slots in the order of the arguments. The hexadecimal LETTER makes a GPU's UUID and serial number.
# No driver serves the device files, so opening one fails with ENXIO if the gate lets it pass. DIRECTORY gets these entries:
#   nvml     the machine for the NVML mock
#   driver   what NVIDIA's driver shows in /proc/driver
#   plugin   the list for device_plugin.py
set -euo pipefail
directory=$1
mkdir -p "$directory"/driver/nvidia/gpus
rm -rf "$directory"/driver/nvidia/gpus/* "$directory"/{nvml,plugin}.new
slot=0
for gpu in "${@:2}"; do
  letter=${gpu%:*} minor=${gpu#*:} slot=$((slot + 1))
  uuid=GPU-$(tr x "$letter" <<<xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx)
  address=0000:1$slot:00.0
  printf '%s\n' gpu "name NVIDIA H20" "uuid $uuid" "serial 16500$((16#$letter))" "pci 0000$address" \
    "watts ${WATTS:-400}" "busy ${BUSY:-97}" >>"$directory/nvml.new"
  mkdir "$directory/driver/nvidia/gpus/$address"
  printf '%s: \t %s\n' Model "NVIDIA H20" IRQ 16 "GPU UUID" "$uuid" "Bus Type" PCIe "Bus Location" "$address" "Device Minor" "$minor" \
    >"$directory/driver/nvidia/gpus/$address/information"
  [ -e "/dev/nvidia$minor" ] || mknod -m 666 "/dev/nvidia$minor" c 195 "$minor"
  echo "$uuid /dev/nvidia$minor" >>"$directory/plugin.new"
done
for file in nvml plugin; do mv "$directory/$file.new" "$directory/$file"; done
