#!/usr/bin/env bash
# Measures the service of a machine with eight GPUs together with its driver process, and prints lines for script/bench.
#   host_load.sh FAKES SECONDS
# FAKES is the directory of the mock vendor libraries. The benchmark starts its own installation on the loopback interface.
#
# Processor time is that of all threads and children, including those that have ended. Memory is the service's resident set plus each
# child's proportional set (PSS). The child runs the same executable, so the sum of the resident sets counts their shared pages twice.
set -euo pipefail
fakes=$1
seconds=$2
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_FAKE_NVML=$work/gpus
trap 'daymark down >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
for i in 0 1 2 3 4 5 6 7; do
  printf '%s\n' gpu "name NVIDIA H100 80GB HBM3" "uuid GPU-5fd4c1a$i-8b2e-4c7d-9a31-6e0f2b7d4c58" "serial 165292300470$i" \
    "pci 00000000:$((i + 1))B:00.0" "watts 600" "busy 97" "tensor 50" "clock 1700" "pids $((4000 + i))"
done >"$DAYMARK_FAKE_NVML"
# A program that was just linked is cached in large blocks, which count as resident even where it never runs. Load it as after a boot.
sync "$(command -v daymark)"
dd if="$(command -v daymark)" iflag=nocache count=0 status=none

nanoseconds_used() { # PID…
  python3 - "$@" <<'END'
import os, sys, time

total = 0
for pid in map(int, sys.argv[1:]):
    total += time.clock_gettime_ns(~pid << 3 | 2)  # What clock_getcpuclockid(3) returns on Linux.
    with open(f"/proc/{pid}/stat") as stat:
        of_ended_children = stat.read().rpartition(")")[2].split()[13:15]
    total += sum(map(int, of_ended_children)) * 10**9 // os.sysconf("SC_CLK_TCK")
print(total)
END
}
kibibytes() { # FIELD PID…
  local pid
  for pid in "${@:2}"; do cat "/proc/$pid/smaps_rollup"; done | awk -v field="$1:" '$1 == field {sum += $2} END {print sum + 0}'
}
megabytes() { awk -v size="$1" 'BEGIN {print size * 1024 / 1e6}'; } # KIBIBYTES
line() { # ID WHAT UNIT GOAL VALUE
  jq -nc --arg id "host.$1" --arg what "$2" --arg unit "$3" --argjson goal "$4" --argjson value "$5" --argjson samples "$seconds" \
    '{id:$id, what:$what, unit:$unit, goal:$goal, value:$value, samples:$samples}'
}
measure() { # ID PERIOD WHAT GOAL
  local service children before after
  LD_LIBRARY_PATH=$fakes daymark up --detach --every "$2" >/dev/null
  service=$(pgrep -f "host run --dir $DAYMARK_HOME")
  sleep "$seconds" # The agents poll less often once nothing changes.
  daymark status --json | jq -e '[.chips[] | select(.not_metered == null)] | length == 8' >/dev/null
  mapfile -t children < <(pgrep -P "$service")
  before=$(nanoseconds_used "$service" "${children[@]}")
  sleep "$seconds"
  after=$(nanoseconds_used "$service" "${children[@]}")
  line "$1" "$3" "% of a core" "$4" "$(awk -v used=$((after - before)) -v s="$seconds" 'BEGIN {print used / s / 1e7}')"
  if [ "$1" = slow ]; then
    line memory "  their memory" MB 30 "$(megabytes $(($(kibibytes Rss "$service") + $(kibibytes Pss "${children[@]}"))))"
    line memory_rss "  with shared pages counted twice" MB null "$(megabytes "$(kibibytes Rss "$service" "${children[@]}")")"
  fi
  daymark down >/dev/null
}
measure slow 1s "service of eight GPUs and its driver process, a sample a second" 0.2
measure fast 100ms "  ten samples a second" 2
