#!/usr/bin/env bash
# How `daymark up` finds GPUs: late drivers, exporters, and dies that an earlier release enrolled. gpu_discovery.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2119 # finish needs no argument
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
fakes=${DAYMARK_FAKES:-$(dirname "$(dirname "$2")")/fakes}
mkdir "$work"/{lib,page}
export DAYMARK_FAKE_NVML=$work/gpus DAYMARK_FAKE_DCMI=$work/npus DAYMARK_SYSFS=$work/sys DAYMARK_HOST_NAME=n1 LD_LIBRARY_PATH=$work/lib
unset DAYMARK_CREDENTIAL ASCEND_RT_VISIBLE_DEVICES CUDA_VISIBLE_DEVICES
. tests/program/checks.sh
echo 0 >"$work/clock"
exporter=
trap 'daymark down >/dev/null 2>&1; [ -z "$exporter" ] || kill "$exporter"; rm -rf "$work"' EXIT
new_machine() { # NAME
  [ -z "${DAYMARK_HOME:-}" ] || daymark down >/dev/null 2>&1
  rm -rf "${work:?}"/lib/* "${work:?}/sys"
  export DAYMARK_HOME=$work/$1
}
put_on_bus() { # BUS
  local device=$work/sys/bus/pci/devices/0000:$1:00.0
  mkdir -p "$device"
  echo 0x10de >"$device/vendor" && echo 0x2329 >"$device/device" && echo 0x030200 >"$device/class"
}
install_driver() { ln -s "$fakes/$1" "$work/lib/"; }
lists() { [ "$(daymark status --json | jq -r '[.chips[].name] | join(" ")')" = "$1" ]; }
dm() { daymark --clock-file "$work/clock" "$@"; }
printf '%s\n' gpu "name NVIDIA H20" "serial 1650011" "uuid GPU-a" "pci 00000000:1B:00.0" "watts 400" "busy 97" >"$work/gpus"
export DAYMARK_HOME=

# With a GPU on the bus nothing is simulated, and a service waits for the driver.
new_machine service
put_on_bus 1b
json 3 '.error.name == "device_unreachable"' up --detach
DAYMARK_SERVICE=1 json 0 '.chips == [] and (.gpu_problems[0].text | test("0000:1b:00.0.*libnvidia-ml"))' up --detach
json 1 'any(.problems[]; .text | test("0000:1b:00.0.*libnvidia-ml"))' status --check
install_driver libnvidia-ml.so.1
eventually "the service adds the GPU" lists gpu0
cp "$work/gpus" "$work/first-card"
check "the driver is released" daymark host release-driver
sed -i 's/1650011/1650019/; s/GPU-a/GPU-z/' "$work/gpus"
check "the driver is resumed" daymark host resume-driver
eventually "the service adds a card that replaces it" lists "gpu0 gpu1"
mv "$work/first-card" "$work/gpus"
daymark down >/dev/null
DAYMARK_SERVICE=1 daymark up >/dev/null 2>&1 &
service=$!
until grep -qsx $service "$DAYMARK_HOME/process" || ! kill -0 $service; do sleep 0.01; done
kill $service
wait $service
same "a service that is stopped during its start has not failed" 0 $?

# A GPU that fails at the first start has no agent, but `status` reports it until it is added.
new_machine failing
install_driver libnvidia-ml.so.1
cp "$work/gpus" "$work/first-card"
printf '%s\n' gpu "name NVIDIA H20" "serial 1650012" "uuid GPU-b" "watts 400" "busy 97" "fails 15" >>"$work/gpus"
check "it starts with the other GPU" dm up --detach
json 1 '(.chips | length) == 1 and any(.problems[]; .subject == "nvidia GPU 1" and (.fix | test("reset the GPU")))' status --check
sed -i '/^fails/d' "$work/gpus"
eventually "the GPU is added when it works" lists "gpu0 gpu1"
eventually "the check passes then" daymark status --check
mv "$work/first-card" "$work/gpus"

# A GPU that is on the bus but that the driver omits fails the check, whether or not it was enrolled before.
new_machine omitted
install_driver libnvidia-ml.so.1
put_on_bus 1b
put_on_bus 2b
is_missed='any(.problems[]; .text | test("0000:2b:00.0.*does not list it"))'
check "it starts with the listed GPU" dm up --detach
json 1 "$is_missed" status --check
cp "$work/gpus" "$work/first-card"
printf '%s\n' gpu "name NVIDIA H20" "serial 1650012" "uuid GPU-b" "pci 00000000:2B:00.0" "watts 400" "busy 97" >>"$work/gpus"
eventually "the GPU is added when the driver lists it" lists "gpu0 gpu1"
eventually "the check passes when it is listed" daymark status --check
daymark down >/dev/null
mv "$work/first-card" "$work/gpus"
check "it restarts without the enrolled GPU" dm up --detach
json 1 "$is_missed" status --check
daymark down >/dev/null
mv "$work/gpus" "$work/first-card"
echo "driver 570.86.15" >"$work/gpus"
check "it restarts without any GPU" dm up --detach
json 1 '[.problems[].subject | select(test("10de"))] == ["0000:1b:00.0 [10de:2329], gpu0", "0000:2b:00.0 [10de:2329], gpu1"]' status --check
mv "$work/first-card" "$work/gpus"

# A simulation that nobody asked for gives way while it runs.
new_machine trial
check "a trial starts" dm up --detach && cp "$work/said" "$work/up"
check "it says why it simulates" grep -q "has no GPU" "$work/up"
install_driver libnvidia-ml.so.1
eventually "the real GPU replaces the simulated ones" lists gpu8
eventually "the log says what to do" grep -q "gpu retire n1/gpu0 " "$DAYMARK_HOME/log/up.log"
same "a job runs on the real GPU" gpu8 "$(dm gate run --pass-status -- printenv DAYMARK_GPUS 2>/dev/null)"
check "a simulated GPU grants no permit" test "$(dm gate run --governor "$DAYMARK_HOME/host.sock#gpu0" -- echo ran 2>/dev/null | head -1)" != ran
check "its records are kept" test -e "$DAYMARK_HOME/chips/gpu0/usage.records"
json 0 '.release | length == 2' chip retire n1/gpu0 n1/gpu7

# The exporter knows only the UUID of a GPU that was enrolled under its serial number.
echo 'DCGM_FI_DEV_BOARD_POWER_WATTS{gpu="0",UUID="GPU-a",pci_bus_id="00000000:1B:00.0",modelName="NVIDIA H20",hostname="n1"} 321' >"$work/page/metrics"
python3 -u -m http.server --bind 127.0.0.1 --directory "$work/page" 0 >"$work/served" 2>&1 &
exporter=$!
until_true grep -q 'port [0-9]' "$work/served"
url=http://127.0.0.1:$(grep -oP 'port \K[0-9]+' "$work/served")/metrics
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
is_metered() { curl -sf "http://127.0.0.1:$port/metrics" | grep 'DCGM_FI_DEV_POWER_USAGE{.* 321'; }
daymark down >/dev/null
json 0 '.chips | length == 1' up --detach --from-exporter "$url" --metrics "127.0.0.1:$port"
eventually "the exporter meters a GPU with a serial number" is_metered
new_machine exported
put_on_bus 1b
json 0 '[.chips[].model] == ["NVIDIA H20"]' up --detach --from-exporter "$url" --metrics "127.0.0.1:$port"
eventually "the exporter meters a GPU without any library" is_metered
daymark down >/dev/null
check "it starts with the remembered exporter" daymark up --detach
same "doctor does not ask for a library" 0 "$(daymark doctor | grep -c 'No GPU driver works')"

# Earlier releases enrolled each die of a 910C under its UUID, and stored nothing else.
new_machine dies
json 0 '.chips | length == 4' up --detach --chips simulated:4
daymark down >/dev/null
jq 'del(.simulation) | .chips |= map({name, model: "Ascend Ascend910", recording: "", gpu: 0,
  serial: "00000000-00000000-00000000-00000000-000000A\(.gpu)"})' \
  "$DAYMARK_HOME/law/settings.json" >"$work/settings"
for die in 0 1 2 3; do
  printf '%s\n' gpu "card $((die / 2))" "name Ascend Ascend910" "npu_name 9382" "serial 10253A00$((die / 2))" "uuid a$die" \
    "pci 00000000:8$die:00.0" "watts 560" "busy 90"
done >"$work/npus"
cp "$work/settings" "$DAYMARK_HOME/law/settings.json"
install_driver libdcmi.so
json 0 '[.chips[].part_of] == [null, "gpu0", null, "gpu2"]' up --detach
dies_of() { dm gate run "$@" --pass-status -- printenv ASCEND_RT_VISIBLE_DEVICES 2>/dev/null; }
same "a job gets both dies of its card" 0,1 "$(dies_of)"
same "an extra entry stands for its card" 2,3 "$(dies_of --chip gpu3)"
json 0 '.release | length == 2' chip retire n1/gpu1 n1/gpu3
eventually "the extra entries leave the list" lists "gpu0 gpu2"
same "two cards are four dies" 0,1,2,3 "$(dies_of --gpus 2)"
finish
