#!/usr/bin/env bash
# Starts permitted GPU pods under a real kubelet and containerd, with the kernel gate and without it. It needs root, and the packages of
# `script/bootstrap test services`.
#
# Usage: bench/pod_starts.sh [PODS [BUILD_DIRECTORY [PROGRAM_DIRECTORY]]]
#
# It starts PODS pods (default 200) each way, one at a time and in alternating groups of ten. A start lasts from handing the kubelet the
# manifest until the pod's program has opened its GPU. The exit status is 1 if any pod got EPERM.
set -uo pipefail
self=$(realpath "$0")
[ "$0" = "$self" ] || exec "$self" "$@" # `isolate` starts the script again, from another directory
cd "${self%/*}/.." || exit
pods=${1:-200} build=$(realpath "${2:-build/dev}")
[[ $pods =~ ^[1-9][0-9]*$ ]] || { echo "The number of pods must be a positive integer, not \"$pods\"." >&2; exit 2; }
set -- "$pods" "$build" "$(realpath "${3:-$build/cmd/daymark}")"
# shellcheck source=tests/kubernetes/common.sh
. tests/kubernetes/common.sh "$PWD" "$3"
# shellcheck source=tests/kubernetes/kubelet/standalone.sh
. tests/kubernetes/kubelet/standalone.sh
node_needs
isolate "$@"

# Appends the start's milliseconds to FILE, and waits until the pod is gone, so that its end does not slow the next start.
start_one() { # NAME FILE
  local manifest started opened
  manifest=$(pod default "$1" '.restartPolicy = "Never" | .containers = [container("main"; "once") | gpus(1)]')
  echo "$manifest" >"$work/pod.json"
  started=${EPOCHREALTIME/[.,]/}
  mv "$work/pod.json" "$work/pods/$1.json"
  until_true has_finished "$1" || { echo "The pod $1 did not open its GPU." >&2; tail -n 5 "$work"/{kubelet,gate}.log >&2; exit 1; }
  opened=$(date -d "$(pod_log "$1" | awk '/opened/ { print $1; exit }')" +%s%6N)
  echo "$(((opened - started) / 1000))" >>"$2"
  if pod_log "$1" | grep refused >/dev/null; then refused=$((refused + 1)); fi
  remove_pod "$1"
  until_true has_no_containers
}
has_finished() { pod_log "$1" | grep 'done'; } # NAME
has_no_containers() { [ -z "$(ls /run/containerd/io.containerd.runtime.v2.task/k8s.io)" ]; }
percentile() { sort -n "$2" | awk -v share="$1" '{ value[NR] = $1 } END { print value[int((NR - 1) * share / 100 + 1.5)] }'; } # PERCENT FILE

refused=0
start_node "$build/fakes" 0:7 1:6 2:5 3:4 4:3 5:2 6:1 7:0 || exit
start_one first /dev/null
for ((first = 0; first < pods; first += 10)); do
  last=$((first + 10 < pods ? first + 10 : pods))
  start_gate || exit
  for ((number = first; number < last; number++)); do start_one "with-$number" "$work/with"; done
  stop_gate >/dev/null 2>&1 || exit
  for ((number = first; number < last; number++)); do start_one "without-$number" "$work/without"; done
done

echo "pod starts with the gate: $pods, of which $refused got EPERM"
for way in with without; do echo "$way the gate: median $(percentile 50 "$work/$way") ms, 90th percentile $(percentile 90 "$work/$way") ms"; done
echo "added by the gate at the median: $(($(percentile 50 "$work/with") - $(percentile 50 "$work/without"))) ms"
[ $refused = 0 ]
