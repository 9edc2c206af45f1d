# shellcheck shell=bash disable=SC2154
# A node on this machine, in the namespaces of `isolate`: containerd, a kubelet that runs static pods, the device plugin, and Daymark with
# licences for two GPUs per job. Its cgroups are below one of its own, and the gate guards only that one.
# shellcheck source=tests/kubernetes/kubelet/node.sh
. tests/kubernetes/kubelet/node.sh

node_needs() {
  needs kubelet containerd ctr runc buildah busybox jq ip
  /usr/bin/python3 -c 'import grpc' 2>/dev/null || skip "python3-grpcio is missing (script/bootstrap test services)"
}

start_node() { # MOCK_LIBRARY_DIRECTORY LETTER:MINOR…
  cgroup=daymark-${work##*.}
  slice=$(findmnt -n -o TARGET -t cgroup2 | head -n 1)/$cgroup
  hide_machine || skip "this machine does not allow the mounts of a node"
  use_private_buildah
  check "the mock GPUs" tests/kubernetes/kubelet/mock_gpus.sh "$work/mock" "${@:2}" && mount --bind "$work/mock/driver" /proc/driver || return
  start_kubelet && start_daymark "$1"
}

# The kubelet has fixed directories, and would change these settings of the kernel unless it finds its own values.
hide_machine() {
  local directory setting
  mkdir "$work/dev" && mount -t tmpfs -o mode=755 none "$work/dev" || return
  cp -a /dev/{null,zero,full,random,urandom,tty,fd,stdin,stdout,stderr} "$work/dev" && mkdir "$work/dev/shm" && touch "$work/dev/kmsg" || return
  mount --move "$work/dev" /dev && mount -t bpf none /sys/fs/bpf || return
  for directory in /run /var/lib /var/log /opt /usr/libexec; do mount -t tmpfs none $directory || return; done
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 kernel/keys/root_maxkeys=1000000 \
    kernel/keys/root_maxbytes=25000000; do
    echo "${setting#*=}" >"$work/${setting//\//.}" && mount --bind "$work/${setting//\//.}" "/proc/sys/${setting%=*}" || return
  done
}

start_kubelet() {
  local hierarchy
  for hierarchy in $(findmnt -n -o TARGET -t cgroup,cgroup2); do mkdir -p "$hierarchy/$cgroup"; done
  ip address add 192.0.2.2/32 dev lo && mkdir "$work/pods"
  containerd_settings false >"$work/containerd.toml"
  kubelet_settings "cgroupDriver: cgroupfs" "cgroupRoot: /$cgroup" "staticPodPath: $work/pods" "oomScoreAdj: 0" "failCgroupV1: false" \
    "enforceNodeAllocatable: []" "enableServer: false" >"$work/kubelet.yaml"
  containerd --config "$work/containerd.toml" >"$work/containerd.log" 2>&1 &
  check "the pods' image" build_workload_image "$work/workload.tar" || return
  within 30 "containerd has the image" ctr -n k8s.io images import "$work/workload.tar" || return
  kubelet --config "$work/kubelet.yaml" --hostname-override node --node-ip 192.0.2.2 >"$work/kubelet.log" 2>&1 &
  tests/kubernetes/kubelet/device_plugin.py "$work/mock/plugin" >"$work/plugin.log" 2>&1 &
}

start_daymark() { # MOCK_LIBRARY_DIRECTORY
  export DAYMARK_HOME=$work/daymark
  mkdir "$DAYMARK_HOME"
  echo '{"validity_s": 604800, "allowance_teraops": 100000000000, "cluster_max": 2}' >"$DAYMARK_HOME/terms.json"
  echo '{"drain": "1s"}' >"$DAYMARK_HOME/gate.json"
  echo 0 >"$work/clock"
  check "Daymark starts" start_service "$1" || return
  within 50 "the GPUs get licences" all_gpus '.queued' || return
  set_clock 73
  within 50 "the licences take effect" all_gpus '.state == "licensed"' || return
  within 50 "the kubelet has the GPUs" grep -q GPU- /var/lib/kubelet/device-plugins/kubelet_internal_checkpoint ||
    { tail -n 5 "$work"/{kubelet,plugin}.log; return 1; }
}
start_service() { # MOCK_LIBRARY_DIRECTORY
  LD_LIBRARY_PATH=$1 DAYMARK_FAKE_NVML=$work/mock/nvml daymark --clock-file "$work/clock" up --detach --enforce
}
all_gpus() { daymark --clock-file "$work/clock" status --json | jq -e ".chips | length > 0 and all($1)"; } # FILTER
set_clock() { echo $(($1 * 3600000)) >"$work/clock.new" && mv "$work/clock.new" "$work/clock"; }        # HOURS

start_gate() {
  daymark --clock-file "$work/clock" gate enforce --slice "$slice" --devices '195:*' 2>>"$work/gate.log" &
  gate=$!
  within 30 "the gate is closed" gate_is_closed
}
gate_is_closed() { daymark gate enforce --show --slice "$slice" --json | jq -e '.gate == "closed" and .groups != []'; }
stop_gate() { kill "$gate" && wait "$gate" && daymark gate enforce --off --slice "$slice"; }

start_pod() { cat >"$work/pod.json" && mv "$work/pod.json" "$work/pods/$1.json"; } # NAME : reads the manifest
remove_pod() { rm "$work/pods/$1.json"; }                                          # NAME
pod_log() { cat /var/log/pods/*_"$1"-node_*/"${2:-main}"/*.log; }                  # NAME [CONTAINER]
