# shellcheck shell=bash disable=SC2154
# A cluster with one GPU node, `node1`, in a virtual machine. The control plane and the fleet's authority run outside it, because
# emulation is slow.
# shellcheck source=tests/cluster/vm.sh
. tests/cluster/vm.sh
# shellcheck source=tests/kubernetes/control_plane.sh
. tests/kubernetes/control_plane.sh
# shellcheck source=tests/kubernetes/kubelet/node.sh
. tests/kubernetes/kubelet/node.sh
mock=/var/lib/daymark/mock

# The guide's commands find the package in /usr, and the fleet in the default directory.
install_package() { # PROGRAM
  mkdir "$work"/usr{,-work} && mount -t overlay none -o "lowerdir=/usr,upperdir=$work/usr,workdir=$work/usr-work" /usr &&
    tests/kubernetes/stage_package.sh "$1" /usr || return
  released_chart "$work/released" || return
  # The node has one slow processor.
  sed -i 's/replicas: 2/replicas: 1/; s/args: \[\]/args: [--every=10s]/' {/usr/share/daymark/kubernetes/chart,"$work/released"}/values.yaml
  mkdir -p "$work/bin"
  printf '%s\n' '#!/bin/sh' "DAYMARK_HOME=$work/fleet exec /usr/bin/daymark --clock-file $work/clock \"\$@\"" >"$work/bin/daymark"
  chmod +x "$work/bin/daymark"
  PATH=$work/bin:$PATH
}

start_fleet() { # Its licences allow two GPUs per job.
  mkdir "$work/fleet"
  echo '{"validity_s": 604800, "allowance_teraops": 100000000000, "cluster_max": 2}' >"$work/fleet/terms.json"
  echo 0 >"$work/clock"
  daymark up --detach --enforce --listen "$vm_host:7100" --chips simulated:2
}

# A running node meters all the time that is skipped, which takes long under emulation. Skip days only while its service is stopped.
set_clock() { # MINUTES
  vm_script <<<"echo $(($1 * 60000)) >$mock/clock.new; mv $mock/clock.new $mock/clock"
  echo $(($1 * 60000)) >"$work/clock.new" && mv "$work/clock.new" "$work/clock"
}

reboot_at() { # MINUTES : the clock after the reboot
  vm_script <<<"echo $(($1 * 60000)) >$mock/clock.at-boot"
  vm_reboot
  set_clock "$1"
}

# There is no kube-proxy. The API server has its Service's address itself, and calls the webhook's pods directly.
start_control_plane() {
  ip address add 198.51.100.1/32 dev lo && ip route add 203.0.113.0/24 via "$vm_guest" || return
  start_api_server "$vm_host" --enable-aggregator-routing --kubelet-preferred-address-types InternalIP && start_controllers
}

plug_in_gpus() { vm_script <<<"echo 'GPUS=$*' >/etc/mock-gpus"; } # LETTER:MINOR… : the GPUs of the next boot

start_node() {
  local files=$work/node
  mkdir -p "$files"/etc/{containerd,cni/net.d,kubernetes,systemd/system,systemd/network/eth0.network.d}
  install -D -t "$files/usr/local/bin" "$(command -v kubelet)" tests/kubernetes/kubelet/{device_plugin.py,mock_gpus.sh}
  install -m 600 "$KUBECONFIG" "$files/etc/kubernetes/kubeconfig"
  cp tests/cluster/kubernetes/*.service "$files/etc/systemd/system"
  containerd_settings true >"$files/etc/containerd/config.toml"
  kubelet_settings "cgroupDriver: systemd" "runtimeRequestTimeout: 10m" "clusterDNS: [$vm_host]" >"$files/etc/kubernetes/kubelet.yaml"
  printf '%s\n' '[Route]' Destination=198.51.100.1/32 "Gateway=$vm_host" >"$files/etc/systemd/network/eth0.network.d/services.conf"
  jq -n '{cniVersion: "0.4.0", name: "pods", plugins: [{type: "ptp",
    ipam: {type: "host-local", subnet: "203.0.113.0/24", routes: [{dst: "0.0.0.0/0"}]}}]}' >"$files/etc/cni/net.d/pods.conflist"
  vm_copy "$files/usr/local" /usr/local && vm_copy "$files/etc" /etc && vm_script <<END
mkdir -p $mock
echo 0 >$mock/clock
networkctl reload
systemctl daemon-reload
# Pods have little weight, and on one slow processor they would time out while the kubelet is busy.
systemctl set-property system.slice CPUWeight=25
systemctl restart containerd
systemctl enable --now mock-gpus kubelet device-plugin
END
}

load_image() { vm ctr -n k8s.io images import "$1" && rm "$1"; } # ARCHIVE in $vm_share

push_with_mocks() { # IMAGE NVML_MOCK : stands in for the registry
  local container
  container=$(buildah from "$1") && buildah add --quiet "$container" tests/cluster/kubernetes/daymark /bin/busybox /usr/local/bin/ &&
    buildah add --quiet "$container" "$(realpath "$2")" /usr/local/lib/libnvidia-ml.so.1 &&
    buildah config --entrypoint '["daymark"]' "$container" && buildah commit --quiet --rm "$container" "$1" &&
    export_image "$1" "$vm_share/daymark.tar" && load_image "$vm_share/daymark.tar"
}

pod_log() { vm_script <<<"cat /var/log/pods/*_$1_*/${2:-main}/*.log"; } # NAME [CONTAINER]
on_node() { kubectl -n daymark exec daemonset/daymark-node -- daymark "$@"; }
