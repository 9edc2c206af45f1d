#!/usr/bin/env bash
# Accelerators of three vendors in one machine, by libraries that answer in the vendors' place. drivers.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
echo 0 >"$work/clock"
unset DAYMARK_FAKE_NVML DAYMARK_FAKE_AMDSMI DAYMARK_FAKE_DCMI

# No vendor's library is here: each is named, and that is no error.
json 0 '.level == "L1" and ([.vendors[].vendor] == ["nvidia", "amd", "ascend"])' host show
if [ ! -e /usr/lib/x86_64-linux-gnu/libnvidia-ml.so.1 ]; then
  json 0 '.vendors[0].problem.name == "device_library_missing" and .vendors[0].problem.subject == "libnvidia-ml.so.1"' host show
fi

export LD_LIBRARY_PATH=$(dirname "$(dirname "$2")")/fakes
export DAYMARK_FAKE_NVML=$work/nvidia DAYMARK_FAKE_AMDSMI=$work/amd DAYMARK_FAKE_DCMI=$work/ascend
printf '%s\n' "driver 570.86.15" "protected-pcie on" gpu "name NVIDIA H100" "uuid GPU-a" "serial 165" "firmware GSP 570.86.15" \
  "watts 412.5" "clock 1755" "pids 12 11" "link switch 00000000:05:00.0" "domain 8a6d5f0e00000000000000000000ff01 3" \
  gpu "name NVIDIA H100" "uuid GPU-b" "watts 70" >"$work/nvidia"
printf '%s\n' gpu "name AMD Instinct MI300X" "uuid amd-a" "watts 612" "busy 98" >"$work/amd"
printf '%s\n' gpu "name Ascend 910B3" "uuid 1f" "watts 301.5" >"$work/ascend"
first='.vendors[0].chips[0]'
json 0 "$first"' | .serial == "165" and .firmware.GSP == "570.86.15" and .watts == 412.5 and .clock_mhz == 1755 and .processes == [11, 12]' host show
json 0 "$first"' | .links[0].peer == "switch" and .domain.clique == 3 and .protection.protected_pcie and .protection.confidential == false' host show
json 0 '.vendors[0].chips[1] | .busy == null and .domain == null and .links == [] and .celsius == null' host show
json 0 '[.vendors[].chips[0].model] == ["NVIDIA H100", "AMD Instinct MI300X", "Ascend 910B3"]' host show
json 0 '[.vendors[].chips[0].watts] == [412.5, 612, 301.5]' host show

# One chip fell off the bus, one vendor's driver refuses: the others are shown.
echo "fails 15" >>"$work/nvidia"
echo nonsense >"$work/ascend"
json 0 '.vendors[0].chips | .[0].watts == 412.5 and .[1].problem.name == "device_lost" and .[1].problem.detail == "NVML returned 15"' host show
json 0 '.vendors[2].problem.name == "device_library_refused" and .vendors[1].chips[0].busy == 0.98' host show
said() { # WORDS: for people
  if daymark host show 2>/dev/null | grep -qF "$1"; then pass; else fail "host show does not say: $1"; fi
}
said "self-reported by the host (L1)"
said "1 x nvlink to a switch"
said "protected PCIe on"
said "NVML returned 15"
finish
