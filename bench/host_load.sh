#!/usr/bin/env bash
# Measures the service of a machine with eight GPUs together with its driver process, and prints lines for script/bench.
#   host_load.sh FAKES SECONDS RELEASE_PROGRAM|none
# FAKES is the directory of the mock vendor libraries. The benchmark starts its own installation on the loopback interface. The program
# of the last release, if given, runs beside it, so that other work on the machine affects both alike.
#
# Processor time is that of all threads and children, including those that have ended. Memory is the service's resident set plus each
# child's proportional set (PSS). The child runs the same executable, so the sum of the resident sets counts their shared pages twice.
set -euo pipefail
fakes=$1
seconds=$2
declare -A program=([present]=$(command -v daymark))
[ "$3" = none ] || program[release]=$3
work=$(mktemp -d)
export DAYMARK_FAKE_NVML=$work/gpus
run() { DAYMARK_HOME=$work/$1 "${program[$1]}" "${@:2}"; } # VERSION ARGUMENT…
trap 'for version in "${!program[@]}"; do run "$version" down >/dev/null 2>&1 || true; done; rm -rf "$work"' EXIT
for i in 0 1 2 3 4 5 6 7; do
  printf '%s\n' gpu "name NVIDIA H100 80GB HBM3" "uuid GPU-5fd4c1a$i-8b2e-4c7d-9a31-6e0f2b7d4c58" "serial 165292300470$i" \
    "pci 00000000:$((i + 1))B:00.0" "watts 600" "busy 97" "tensor 50" "clock 1700" "pids $((4000 + i))"
done >"$DAYMARK_FAKE_NVML"
# A program that was just linked is cached in large blocks, which count as resident even where it never runs. Load it as after a boot.
sync "${program[@]}"
for file in "${program[@]}"; do dd if="$file" iflag=nocache count=0 status=none; done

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
ratio() { awk -v a="$1" -v b="$2" 'BEGIN {print a / b}'; } # NUMERATOR DENOMINATOR
start() { LD_LIBRARY_PATH=$fakes run "$1" up --detach --every "$2" >/dev/null; } # VERSION PERIOD
measure() { # VERSION: prints the percentage of a core, and the megabytes with shared pages counted once and twice
  local service children before after
  service=$(pgrep -f "host run --dir $work/$1")
  sleep "$seconds" # The agents poll less often once nothing changes, and the first usage summary is sent after a minute.
  run "$1" status --json | jq -e '[.chips[] | select(.not_metered == null)] | length == 8' >/dev/null
  mapfile -t children < <(pgrep -P "$service")
  before=$(nanoseconds_used "$service" "${children[@]}")
  sleep "$seconds"
  after=$(nanoseconds_used "$service" "${children[@]}")
  echo "$(ratio $((after - before)) $((seconds * 10000000)))" "$(megabytes $(($(kibibytes Rss "$service") + $(kibibytes Pss "${children[@]}"))))" \
    "$(megabytes "$(kibibytes Rss "$service" "${children[@]}")")"
  run "$1" down >/dev/null
}

for version in "${!program[@]}"; do start "$version" 1s; done
[ "$3" = none ] || measure release >"$work/release.result" &
measure present >"$work/slow.result"
wait $!
start present 100ms
measure present >"$work/fast.result"
read -r share memory resident <"$work/slow.result"
read -r fast_share _ <"$work/fast.result"
line slow "service of eight GPUs and its driver process, a sample a second" "% of a core" 0.2 "$share"
line memory "  their memory" MB 30 "$memory"
line memory_rss "  with shared pages counted twice" MB null "$resident"
line fast "  ten samples a second" "% of a core" 2 "$fast_share"
[ "$3" != none ] || exit 0
read -r release_share release_memory _ <"$work/release.result"
line slow_to_release "  CPU time compared with the last release" times 1.1 "$(ratio "$share" "$release_share")"
line memory_to_release "  memory compared with the last release" times 1.1 "$(ratio "$memory" "$release_memory")"
