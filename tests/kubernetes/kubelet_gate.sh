#!/usr/bin/env bash
# The kernel gate under a real kubelet and containerd on this machine: kubelet_gate.sh SOURCE_DIR PROGRAM_DIR MOCK_LIBRARY_DIR
# shellcheck disable=SC2154,SC2317 # checks.sh counts the failures, and calls the functions
set -uo pipefail
cd "$1" || exit
# shellcheck source=tests/kubernetes/common.sh
. tests/kubernetes/common.sh
# shellcheck source=tests/kubernetes/kubelet/standalone.sh
. tests/kubernetes/kubelet/standalone.sh
# shellcheck source=tests/kubernetes/kubelet/outcomes.sh
. tests/kubernetes/kubelet/outcomes.sh
node_needs
isolate "$@"
end() {
  [ "$failed" = 0 ] || { daymark --clock-file "$work/clock" status; grep -v "denied access" "$work/gate.log"; tail -n 3 "$work/kubelet.log"; }
  finish
  exit
}

export DAYMARK_SYSFS=$work/sys
mkdir "$DAYMARK_SYSFS"
# No GPU's minor number is its index.
start_node "$3" a:2 b:0 c:1 || end
start_gate || end
privileged_pod calico | start_pod calico
within 30 "a privileged pod runs" printed . calico || end
operator_pod plugin | start_pod plugin
init_gpu_pod loader | start_pod loader
within 30 "an init container runs" printed 'done' loader init
check "it opens its GPU at once" opened_at_once loader init
for name in one two; do gpu_pod $name 1 | start_pod $name; done
for name in one two; do
  within 30 "pod $name runs" printed . $name
  check "it opens its GPU at once" opened_at_once $name
done
within 30 "the GPU Operator's pod opens the GPUs on OpenShift" printed opened plugin
remove_pod plugin
[ "$failed" = 0 ] || end

# The mock driver lists no processes, and the meter cannot see cgroups yet. Only the gate's permits tell it who holds a GPU.
statement() {
  daymark --clock-file "$work/clock" usage statement --from "$(date -u -d yesterday +%F)" --to "$(date -u -d '8 days' +%F)" --by account,namespace,workload \
    --out "$work/statement" --json
}
billed_seconds() { # WORKLOAD
  statement |
    jq --arg name "$1" '[0, (.lines[] | select(.account == "default" and .namespace == "default" and .workload == $name) | .gpu_seconds)] | add | floor'
}
check_billing() { # WHAT
  local name before billed
  for name in one two; do
    advance_clock 0s
    before=$(billed_seconds $name-node)
    advance_clock 5m
    billed=$(($(billed_seconds $name-node) - before))
    check "$1, pod $name is billed for five minutes of one GPU, and not for $billed s" test "$billed" -gt 200 -a "$billed" -lt 420
  done
}
is_labelled() { advance_clock 0s && grep -q "\"workload\":\"$1-node\"" "$DAYMARK_HOME/usage.labels"; } # NAME
for name in one two; do within 50 "the gate tells the meter the name of pod $name" is_labelled $name; done
check_billing "with a permit"

# The GPU Operator stops the node service during a driver upgrade or a MIG change.
report() { daymark --clock-file "$work/clock" usage report --json; }
unmetered_in() { "$1" | jq '.time.unmetered_seconds | floor'; } # report|statement
declare -A unmetered=([report]=$(unmetered_in report) [statement]=$(unmetered_in statement))
billed=$(billed_seconds one-node)
check "the service stops" daymark down
advance_clock 25m
check "the gate stays closed" gate_is_closed
check "a pod keeps running without the service" keeps_running one
check "and is not disturbed" never_printed 'refused|signalled' one
check "the service starts again" start_service "$3"
advance_clock 0s
advance_clock 2m
for source in report statement; do
  added=$(($(unmetered_in $source) - ${unmetered[$source]}))
  check "the $source has 25 more unmetered minutes for each GPU, and not $added s in all" test $added -gt $((3 * 23 * 60)) -a $added -lt $((3 * 28 * 60))
done
check "the pod is not billed for them" test $(($(billed_seconds one-node) - billed)) -lt 300
advance_clock 30m
check_billing "after its first permit would have ended"
check "the pod was never disturbed" never_printed 'refused|signalled' one

declare -A gpu_of=([/dev/nvidia2]=gpu0 [/dev/nvidia0]=gpu1 [/dev/nvidia1]=gpu2)
suspend_gpu() { # GPU
  local timed=(daymark --clock-file "$work/clock") keys=$DAYMARK_HOME/law/keys
  "${timed[@]}" order draft suspend --chip "$1" --for 12h --reason test --out "$work/order" &&
    "${timed[@]}" order sign "$work/order" --key "$keys/regulator.key" --key "$keys/maker.key" && "${timed[@]}" order submit "$work/order"
}
check "the GPU of pod one is suspended" suspend_gpu "${gpu_of[$(gpu_file_of one)]}"
is_announced() { daymark status --json | jq -e 'any(.chips[]; .announced != [])'; }
within 50 "the node knows" is_announced
set_clock 147
within 50 "that pod is frozen" stands_still one two
check "after it was asked to save its work" printed signalled one
check "the other pod is not" never_printed signalled two
check "the privileged pod keeps running" keeps_running calico
check "it was never signalled, and never opened a GPU" never_printed 'signalled|opened|failed' calico
check "the gate is removed" stop_gate
check "which thaws the pod" keeps_running one
mkdir "$DAYMARK_SYSFS/fs" && ln -s /sys/fs/cgroup "$DAYMARK_SYSFS/fs/cgroup"
advance_clock 30m # The permits end.
check_billing "by the kubelet's assignment"
end
