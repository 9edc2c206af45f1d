#!/usr/bin/env bash
# The service with a vendor's library that hangs, crashes or is released. driver_process.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_FAKE_NVML=$work/gpus
LD_LIBRARY_PATH=$(dirname "$(dirname "$2")")/fakes
export LD_LIBRARY_PATH
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
gpus() { # FAULT_OF_GPU0 WATTS_OF_GPU1 [FAULT_OF_LIBRARY]
  printf '%s\n' "lock $work/open" "${3:-}" gpu "name NVIDIA H20" "uuid GPU-a" "watts 60" "busy 0" "$1" \
    gpu "name NVIDIA H20" "uuid GPU-b" "watts $2" "busy 0" | grep . >"$work/gpus.new"
  mv "$work/gpus.new" "$DAYMARK_FAKE_NVML"
}
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
page_has() { curl -sf --max-time 40 "http://127.0.0.1:$port/metrics" | grep "$1"; }
reasons_are() { daymark status --json | jq -e --argjson want "$1" '[.chips[].not_metered.reason] == $want'; }
driver_processes() { pgrep -f "driver-process [a-z]* $DAYMARK_HOME "; }
library_is_closed() { flock -n "$work/open" true; }
kill_service() { kill -9 "$(pgrep -f "host run --dir $DAYMARK_HOME")"; }

gpus "" 61
loader=$(ldd "$2/daymark" | grep -o '/[^ ]*/ld-linux[^ ]*')
check "the driver process starts through the loader too" grep 'nvidia: 2 GPUs' <("$loader" "$2/daymark" host show)
check "up" env PGPASSWORD=secret daymark --clock-file "$work/clock" up --detach --every 200ms --metrics "127.0.0.1:$port"
eventually "both GPUs are metered" page_has 'POWER_USAGE.*GPU-b.* 61'
child=$(driver_processes)
same "only the vendor with a library has a process" 1 "$(wc -w <<<"$child")"
same "it has no password" 0 "$(grep -cz PGPASSWORD "/proc/$child/environ")"
same "it has no file of the installation open" "" "$(find "/proc/$child/fd" -lname "$DAYMARK_HOME/*")"
same "the service has not loaded the library" 0 "$(grep -c libnvidia-ml "/proc/$(pgrep -f "host run --dir $DAYMARK_HOME")/maps")"

# One GPU hangs. The deadline of a call is ten seconds.
gpus hangs 62
eventually "the other GPU is still sampled" page_has 'POWER_USAGE.*GPU-b.* 62'
eventually "status shows the hang" reasons_are '["hanging", null]'
succeeds page_has 'daymark_gpu_metering_problem{name="gpu0",reason="hanging"} 1'
json 1 '.chips[0].not_metered.name == "device_hanging"' status --check
json 0 '.not_metered == null' status --chip gpu1 --check
check "a job on it is refused with the reason" grep device_hanging <(daymark gate run --chip gpu0 -- true 2>&1)
same "another job gets the healthy GPU" GPU-b "$(daymark gate run --pass-status -- printenv CUDA_VISIBLE_DEVICES 2>/dev/null)"
check "why explains it" grep 'not metered: .*release-driver' <(daymark why gpu0)
advance_clock 2m
is_charged() { daymark usage report --by chip --json | jq -e '.lines[] | select(.chip == "gpu0") | .flop_low == 0 and .flop_high >= 148e12 * 60'; }
check "the gap is recorded at the peak while it lasts" is_charged
same "the log has the hang once" 1 "$(grep -c 'gpu0: .*not being metered' "$DAYMARK_HOME/log/host.log")"

# The release ends the hanging call, survives a restart and ends by itself.
json 2 '.error.name == "usage_wrong"' host release-driver --for 2d
json 0 '.released_until | type == "string"' host release-driver --for 10m
succeeds library_is_closed
eventually "status shows the release" reasons_are '["released", "released"]'
json 0 '.problems == []' status --check
gpus "" 63
kill_service
eventually "the release survives a restart" page_has 'name="gpu1",reason="released"'
succeeds library_is_closed
advance_clock 13m
check "the release ends by itself" page_has 'POWER_USAGE.*GPU-b.* 63'
json 0 '.was_released == false' host resume-driver

# A crash ends only the driver process, and that process does not outlive the service.
service=$(pgrep -f "host run --dir $DAYMARK_HOME")
gpus "" 64
kill -SEGV "$(driver_processes)"
eventually "a crashed process is replaced" page_has 'POWER_USAGE.*GPU-b.* 64'
succeeds kill -0 "$service"
child=$(driver_processes)
gpus hangs 65 "hangs init"
kill_service
has_ended() { ! grep -qz driver-process "/proc/$child/cmdline"; }
eventually "the driver process ends with the service" has_ended
eventually "the service starts with a hanging library" page_has 'daymark_accelerator_answers{name="gpu1"} 0'
succeeds daymark down
same "no driver process is left" "" "$(driver_processes)"
finish
