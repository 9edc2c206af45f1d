#!/usr/bin/env bash
# A program by others, Performance Co-Pilot's agent for NVIDIA GPUs, reads our stand-in for NVML as we mean it. pcp.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
pcp=$PWD/build/pcp
if [ ! -x "$pcp/usr/bin/pminfo" ]; then finish "pcp: PCP is missing; script/bootstrap fetches it only with apt"; exit; fi
fakes=$(dirname "$(dirname "$2")")/fakes
agent=$pcp/usr/lib/pcp/pmdas/nvidia
printf '#define NVML 120\nroot { nvidia }\n#include "%s"\n' "$agent/pmns" >"$work/names"
printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-a" "watts 412" "busy 91" "memory_busy 40" "celsius 61" \
  "memory 2048 98304" "joules 123456" "pids 4 5" gpu "name NVIDIA B200" "uuid GPU-b" "watts 900.5" "busy 12" >"$work/gpus"
read_by_pcp() { # everything that the agent finds, on one line a value
  DAYMARK_FAKE_NVML=$work/gpus LD_LIBRARY_PATH=$pcp/usr/lib:$fakes PCP_CONF=$pcp/etc/pcp.conf PCP_BINADM_DIR=$pcp/usr/lib/pcp/bin \
    "$pcp/usr/bin/pminfo" -n "$work/names" -L -K clear -K "add,120,$agent/pmda_nvidia.so,nvidia_init" -f nvidia 2>"$work/err" |
    awk '/^nvidia/ { metric = $1 } / value / { sub(/^ *(inst \[[0-9]+ or )?/, ""); gsub(/["\]]/, ""); print metric, $0 }'
}
read_by_pcp >"$work/read"
has() { # VALUE…
  local value
  for value in "$@"; do
    if grep -qxF "nvidia.$value" "$work/read"; then pass; else
      fail "PCP did not read $value: $(grep -F "nvidia.${value%% *}" "$work/read" | head -3) $(head -2 "$work/err")"
    fi
  done
}
has "numcards value 2" "cardname gpu0 value NVIDIA H20" "cardname gpu1 value NVIDIA B200" "carduuid gpu1 value GPU-b"
has "power gpu0 value 412000" "power gpu1 value 900500" "energy gpu0 value 123456000" "gpuactive gpu0 value 91" \
  "memactive gpu0 value 40" "temperature gpu0 value 61" "memused gpu0 value 2147483648" "memtotal gpu0 value 103079215104"
has "nprocs gpu0 value 2"
# What a GPU has no line for is no value, never zero.
if grep -q "temperature gpu1" "$work/read"; then fail "PCP read a temperature that nobody stated"; else pass; fi
finish
