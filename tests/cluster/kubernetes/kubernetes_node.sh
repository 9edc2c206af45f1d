#!/usr/bin/env bash
# Follows docs/guides/kubernetes.md on a real node in a virtual machine, and checks between its sections what happens to pods.
# kubernetes_node.sh SOURCE_DIR PROGRAM_DIR NVML_MOCK
set -uo pipefail
cd "$1" || exit
# shellcheck source=tests/kubernetes/common.sh
. tests/kubernetes/common.sh
# shellcheck source=tests/cluster/kubernetes/cluster.sh
. tests/cluster/kubernetes/cluster.sh
# shellcheck source=tests/kubernetes/kubelet/outcomes.sh
. tests/kubernetes/kubelet/outcomes.sh
# shellcheck source=tests/cluster/kubernetes/gpu_operator.sh
. tests/cluster/kubernetes/gpu_operator.sh
vm_needs
needs kube-apiserver kube-scheduler kube-controller-manager kubelet kubectl helm etcd buildah busybox jq strip
vm_image bookworm containerd containernetworking-plugins python3-grpcio
isolate "$@"
export HOME=$work
program=$2/daymark nvml=$3

follow() { # HEADING : runs that section of the guide
  local answer=''
  echo "$1" >&"${guide[1]}" && read -r answer <&"${guide[0]}"
  same "the section \"$1\"" passed "$answer"
  [ "$answer" = passed ]
}
create() { "$@" | kubectl create -f -; } # COMMAND… : that prints a pod
offers_gpus() { kubectl get node node1 -o json | jq -e '.status.allocatable["nvidia.com/gpu"] == "3"'; }
# Starting a program in a pod takes long, so these read the GPUs' state files.
gpu_is() { vm cat "/var/lib/daymark/chips/$1/state.json" | jq -e "$2"; } # GPU FILTER
gpus_are() { gpu_is gpu0 "$1" && gpu_is gpu1 "$1" && gpu_is gpu2 "$1"; } # FILTER
gate_is() { on_node gate enforce --show --json | jq -e ".gate == \"$1\" and any(.groups[]; endswith(\"/kubepods.slice\"))"; } # STATE
last_printed() { pod_log "$2" | tail -n 1 | grep "$1"; } # WORD NAME

set_up() {
  use_private_buildah
  check "the package" install_package "$program" || return
  vm_start 3072
  start_control_plane && check "the fleet" start_fleet || return
  # No GPU's minor number is its index.
  plug_in_gpus a:2 b:0 c:1
  check "the node" start_node || return
  check "the pods' image" build_workload_image "$vm_share/workload.tar" && check "reaches it" load_image "$vm_share/workload.tar" &&
    soon "the node offers its GPUs" offers_gpus && check "a namespace" kubectl create namespace calico-system
}

install_and_observe() {
  follow "Build the image" && check "the image reaches the node" push_with_mocks registry.example/daymark:v1 "$nvml" &&
    follow "Install the chart" && soon "the GPUs are enrolled" gpus_are '.state == "observing"' || return
  set_clock $((2 * 60)) # A GPU that asks too late for one batch of licences must wait for the next.
  soon "they get licences" gpus_are .queued || return
  check "the node service's pod is replaced" kubectl -n daymark delete pod -l app=daymark-node-service
  set_clock $((75 * 60))
  check "and starts again" kubectl -n daymark rollout status daemonset/daymark-node-service
  soon "the licences take effect" gpus_are '.state == "licensed"' && follow "Observe" || return
  check "the gate is open" gate_is open
  check "a pod over the limit is admitted" create gpu_pod large 3 && soon "it runs" printed . large &&
    check "and opens its GPUs" opened_at_once large && follow "List what would be stopped" || return
  check "it was not signalled" never_printed signalled large
  check "it ends" kubectl delete pod large
}

enforce() {
  follow "Turn on enforcement" || return
  check "a privileged system pod" create privileged_pod calico && soon "it runs" printed . calico || return
  check "a pod whose init container has a GPU" create init_gpu_pod loader && soon "it runs" printed 'done' loader init &&
    check "and opens it at once" opened_at_once loader init
  check "a pod with two GPUs" create gpu_pod pair 2 && soon "it runs" printed . pair && check "and opens them at once" opened_at_once pair
  check "the privileged pod opens no GPU" never_printed 'opened|signalled|failed' calico
  follow "Open the gate in an emergency" && soon "then it can" last_printed opened calico &&
    follow "End an emergency opening" && soon "then it cannot" last_printed refused calico
}

upgrade_under_work() {
  check "a pod that is no longer needed ends" kubectl delete pod loader
  helm -n daymark get values daymark -o yaml >"$work/values.yaml"
  check "the released chart takes over" helm -n daymark upgrade daymark "$work/released" -f "$work/values.yaml" &&
    check "with its one pod" kubectl -n daymark rollout status daemonset/daymark-node --timeout 10m || return
  check "the GPU Operator is installed" install_operator && follow "Use the GPU Operator" || return
  check "the running pod is not disturbed by the upgrade" is_undisturbed pair
  same "the new service waited for the old one instead of failing" 0 "$(pod_field daymark-node-service '.status.containerStatuses[0].restartCount')"
}
is_undisturbed() { keeps_running "$1" && never_printed 'refused|failed|signalled' "$1"; } # NAME
pod_field() { kubectl -n daymark get pod -l "app=$1" -o "jsonpath={.items[0]$2}"; }       # APP PATH
too_large() { gpu_pod large 3 | kubectl create --dry-run=server -f -; }
service_waits() { kubectl -n daymark logs daemonset/daymark-node-service -c wait | grep "GPU Operator"; }
unmetered_seconds() { on_node usage report --json | jq '.time.unmetered_seconds | floor'; }
unmetered_exceeds() { [ "$(unmetered_seconds)" -ge "$1" ]; } # SECONDS

upgrade_driver() {
  local gate before
  gate=$(pod_field daymark-node '.status.containerStatuses[0].containerID')
  soon "the meter holds the driver" driver_holders || return
  before=$(unmetered_seconds)
  check "the Operator stops its clients" stop_clients || return
  same "nothing holds the driver" "" "$(driver_holders)"
  set_clock $((75 * 60 + 15))
  check "the gate stays closed" gate_is closed
  check "the privileged pod is still refused" last_printed refused calico
  check "the webhook still rejects a large pod" refuses "requests 3 GPUs" too_large
  check "the Operator restores its label" restore_label && soon "the service waits for the new driver" service_waits
  same "and does not load it" "" "$(driver_holders)"
  check "the Operator validates the driver" validate_driver && soon "the meter holds it again" driver_holders &&
    soon "15 minutes of three GPUs are unmetered" unmetered_exceeds $((before + 3 * 15 * 60)) || return
  check "the running pod was not disturbed" is_undisturbed pair
  same "the gate was not restarted" "${gate:-none}" "$(pod_field daymark-node '.status.containerStatuses[0].containerID')"
}

suspend_gpu() { # SERIAL
  daymark order draft suspend --chip "$1" --for 12h --reason test --out "$work/order" &&
    daymark order sign "$work/order" --key "$work"/fleet/law/keys/regulator.key --key "$work"/fleet/law/keys/maker.key &&
    daymark order submit "$work/order"
}

# The second GPU is replaced while the node is off, and the driver numbers all of them anew. The node comes back shortly before the
# first GPU's suspension takes effect.
reboot_and_swap() {
  check "the first GPU gets a suspension" suspend_gpu 1650010 && soon "the node knows" gpu_is gpu0 '.announced != []' || return
  check "the node is drained" kubectl delete pod pair
  plug_in_gpus a:1 d:2 c:0
  reboot_at $((146 * 60 + 15))
  check "the Operator validates the driver after the reboot" validate_driver
  soon "the new GPU appears" gpu_is gpu3 .chip && soon "after a reboot the pods' new slice is guarded" gate_is closed &&
    soon "it replaces the old one" daymark chip replace 1650011 1650013 || return
  soon "and is enrolled" gpu_is gpu3 '.state == "observing"' || return
  check "another privileged pod" create privileged_pod storage && soon "it runs" printed . storage || return
  local name
  for name in one two three; do
    check "pod $name" create gpu_pod $name 1 && soon "it runs" printed . $name && check "and opens its GPU at once" opened_at_once $name || return
  done
}

suspend_under_work() {
  local name others=()
  for name in one two three; do
    if [ "$(gpu_file_of $name)" = /dev/nvidia1 ]; then suspended=$name; else others+=("$name"); fi
  done
  set_clock $((147 * 60 + 15))
  soon "the pod on the suspended GPU is asked to save its work" printed signalled "$suspended" || return
  set_clock $((147 * 60 + 25))
  soon "and is frozen after the drain time" stands_still "$suspended" storage || return
  for name in "${others[@]}" storage calico; do
    check "pod $name keeps running" keeps_running "$name"
    check "and was never signalled" never_printed signalled "$name"
  done
  for name in "${others[@]}"; do check "pod $name still opens its GPU" last_printed opened "$name"; done
  check "the privileged pod never opened one" never_printed 'opened|failed' storage
  # With all these pods, the emulated node is so busy that containerd times out when a container ends.
  check "the other pods end" kubectl delete pod "${others[@]}" && check "also the first" kubectl -n calico-system delete pod calico
}

uninstall() {
  follow "Uninstall" || return
  check "the frozen pod runs again" keeps_running "$suspended"
  soon "every pod can open the GPUs" last_printed opened storage
  check "nothing is left in the kernel" vm_script <<<'! ls /sys/fs/bpf/daymark/* 2>/dev/null'
}

set_up || { finish; exit; }
coproc guide { python3 -B tests/cluster/kubernetes/guide.py docs/guides/kubernetes.md "$work/bin"; }
if install_and_observe && enforce && upgrade_under_work && upgrade_driver && reboot_and_swap && suspend_under_work && uninstall; then
  follow "" # which fails if a section was left out
else
  kubectl get pods -A -o wide
  for name in daymark-node{,-service}; do kubectl -n daymark logs "daemonset/$name" --all-containers --tail 30; done
fi
vm_stop
finish
