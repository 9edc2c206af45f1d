#!/usr/bin/env bash
# Real accelerators, by a library that answers in NVIDIA's place: found, metered, lost, stated. metering.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_FAKE_NVML=$work/gpus
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
fakes=$(dirname "$(dirname "$2")")/fakes
gpus() { # LINE OF THE SECOND: the first GPU works, and the second does what the line says
  printf '%s\n' "gpu" "name NVIDIA H20" "uuid GPU-a" "serial 7" "watts 400" "busy 97" "tensor 50" "clock 1700" \
    "gpu" "name NVIDIA B200" "uuid GPU-b" "serial 7" "$1" >"$work/gpus.new"
  mv "$work/gpus.new" "$DAYMARK_FAKE_NVML"
}
gpus "watts 900"
LD_LIBRARY_PATH=$fakes daymark --clock-file "$work/clock" up --detach --json >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
json 0 '.chips | length == 2' status
serials() { daymark chip list --json | jq -e '[.items[].serial] | sort == ["GPU-a", "GPU-b"]'; }
eventually "chips of one board are told apart" serials

# Two minutes pass, of which the meter saw a second: the bounds say so, and the chip signs it.
stated() { daymark usage report --by chip --json | jq -e "$1"; }
advance_clock 2m
check "usage is counted and signed" stated '.proven and ([.lines[].chip] == ["gpu0", "gpu1"]) and .total.chip_seconds >= 120'
json 0 '.lines[0].flop_high <= 148e12 * .lines[0].chip_seconds * 1.001' usage report --by chip
daymark usage report --by month,chip --csv "$work/usage.csv" >/dev/null
json 2 '.error.text | test("2026-12")' usage report --month December

# One falls off the bus: it is named, and the other one goes on.
gpus "fails 15"
problem() { jq -e "$2" "$DAYMARK_HOME/chips/$1/state.json"; }
eventually "a lost GPU is named" problem gpu1 '.problems[0].step == "meter" and (.problems[0].name | startswith("device_"))'
eventually "the other one has no problem" problem gpu0 '.problems == []'
gpus "watts 900"
eventually "it comes back" problem gpu1 '.problems == []'

# A record that was changed is found out: here the last byte of the first one's salt.
records=$DAYMARK_HOME/chips/gpu0/usage.records
last=$(od -An -tu1 -N1 "$records" | tr -d ' ')
flip_byte "$records" "$last"
json 0 '.proven == false and .chips[0].proven == false and .chips[1].proven' usage report
json 0 '.running == false' down
json 3 '.error' usage report
finish
