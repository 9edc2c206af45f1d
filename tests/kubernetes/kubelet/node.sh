# shellcheck shell=bash disable=SC2154
# What the tests with a real kubelet share: the settings of containerd and the kubelet, the image of their pods, and pod manifests.
# Source it from the top of the source directory, after tests/kubernetes/common.sh.
workload_image=registry.example/workload:latest

use_private_buildah() { # Images stay in $work.
  export CONTAINERS_STORAGE_CONF=$work/storage.conf
  printf '%s\n' '[storage]' 'driver = "vfs"' "graphroot = \"$work/images\"" "runroot = \"$work/containers\"" >"$CONTAINERS_STORAGE_CONF"
  mkdir -p /var/lib/containers && mount -t tmpfs none /var/lib/containers # buildah has no setting for the place of its cache
}

export_image() { # NAME ARCHIVE : for `ctr images import`. It is not compressed, because that is slow under emulation.
  buildah push --quiet "$1" "docker-archive:$2:$1"
}

build_workload_image() { # ARCHIVE : its default command makes it the sandbox's image too
  local root=$work/workload container tool
  install -D -t "$root/bin" /bin/busybox tests/kubernetes/kubelet/workload || return
  for tool in sh sleep; do ln -s busybox "$root/bin/$tool"; done
  container=$(buildah from scratch) && buildah add --quiet "$container" "$root" / &&
    buildah config --env PATH=/bin --cmd '["sleep", "1000000"]' "$container" &&
    buildah commit --quiet --rm "$container" $workload_image && export_image $workload_image "$1"
}

containerd_settings() { # true|false : whether systemd manages the cgroups
  cat <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$workload_image"
restrict_oom_score_adj = true
disable_apparmor = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "/usr/lib/cni"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = {SystemdCgroup = $1}
END
}

kubelet_settings() { # LINE… : more settings
  cat <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
failSwapOn: false
makeIPTablesUtilChains: false
resolvConf: ""
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi}
localStorageCapacityIsolation: false
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
END
  printf '%s\n' "$@"
}

# The pods use the node's network, so they need no network plugin. They still have a sandbox container.
pod() { # NAMESPACE NAME FILTER : prints a pod that runs `workload keep`, after jq has applied FILTER to its spec
  jq -n --arg namespace "$1" --arg name "$2" --arg image $workload_image '
    def gpus(count): .resources.limits["nvidia.com/gpu"] = count;
    def container(name; mode): {name: name, image: $image, imagePullPolicy: "Never", command: ["workload", mode]};
    {apiVersion: "v1", kind: "Pod", metadata: {namespace: $namespace, name: $name},
     spec: ({hostNetwork: true, automountServiceAccountToken: false, enableServiceLinks: false, terminationGracePeriodSeconds: 1,
       containers: [container("main"; "keep")]} | '"$3)}"
}
gpu_pod() { pod default "$1" ".containers[0] |= gpus($2)"; } # NAME COUNT
privileged_pod() { pod calico-system "$1" '.containers[0].securityContext.privileged = true'; } # NAME
operator_pod() { privileged_pod "$1" | jq '.metadata.namespace = "nvidia-gpu-operator"'; } # NAME : in its namespace on OpenShift
init_gpu_pod() { pod default "$1" '.initContainers = [container("init"; "once") | gpus(1)]'; } # NAME
