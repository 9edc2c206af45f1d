# shellcheck shell=bash disable=SC2154,SC2034 # `isolate` sets `work`, and start_slurm reads the variables slurm_*
# A real Slurm cluster on this machine, for a test that has called `isolate`. Its nodes, east and west, are namespaces with their own
# cgroup tree, /run, three mock GPUs, Daymark installation and kernel gate. Only west has ConstrainDevices=yes.
. tests/program/slurm_node.sh
slurm=$work/slurm slurm_nodes="east west" slurm_gres=gpu:3 slurm_tracking=proctrack/cgroup slurm_tasks=task/cgroup
declare -A node_process

cgroups_of() { echo "$unified/daymark-${work##*.}/$1"; } # NODE
fleet() { DAYMARK_HOME=$work/fleet daymark --clock-file "$work/clock" "$@"; }

in_service() ( # NODE SERVICE COMMAND…
  cgroup=$(cgroups_of "$1")/system.slice/$2.service
  mkdir -p "$cgroup" && echo $BASHPID >"$cgroup/cgroup.procs" &&
    exec nsenter --target "${node_process[$1]}" --mount --cgroup --wd="$PWD" "${@:3}"
)

daymark_on() { # NODE ARGUMENT…
  in_service "$1" daymark env DAYMARK_HOME=/run/home "DAYMARK_HOST_NAME=$1" DAYMARK_FAKE_NVML=/run/mock/nvml "LD_LIBRARY_PATH=$build/fakes" \
    daymark --clock-file "$work/clock" "${@:2}"
}

# start_slurm calls this with -N NODE.
slurmd() { in_service "$2" slurmd env INVOCATION_ID=0 "LD_PRELOAD=$work/unified.so" SLURM_CGROUP_ROOT=0:: slurmd "$@"; }

create_node() { # NODE CONSTRAIN_DEVICES LETTER:MINOR…
  mkdir -p "$(cgroups_of "$1")" "$work/$1" || return
  (echo $BASHPID >"$(cgroups_of "$1")/cgroup.procs" && exec unshare --mount --cgroup sleep infinity) &
  node_process[$1]=$!
  until_true grep -qx sleep "/proc/$!/comm" || return
  printf '%s\n' CgroupPlugin=cgroup/v2 IgnoreSystemd=yes "ConstrainDevices=$2" >"$work/$1/cgroup.conf"
  in_service "$1" boot sh -e <<END
mount -n --bind $work/$1 /run
mount -n --bind /run/cgroup.conf $slurm/cgroup.conf
umount -n --lazy /sys/fs/cgroup
mount -n -t cgroup2 none /sys/fs/cgroup
mount -n -t bpf none /sys/fs/bpf
mkdir /run/dev
cp -a /dev/null /dev/zero /dev/random /dev/urandom /dev/fd /run/dev/
mount -n --bind /run/dev /dev
WATTS=100 BUSY=0 tests/kubernetes/kubelet/mock_gpus.sh /run/mock ${*:3}
mount -n --bind /run/mock/driver /proc/driver
mknod -m 666 /dev/nvidiactl c 195 255
END
}

start_daymark() { # NODE
  daymark_on "$1" up --detach --join "$(fleet up token --json | jq -r .token)" --chips detect || return
  echo '{"drain": "1m", "permit": "24h"}' >"$work/$1/home/gate.json"
  daymark_on "$1" gate enforce >"$work/$1/gate.output" 2>&1 &
}

start_cluster() { # CLUSTER_MAX LINE… : the lines are added to slurm.conf. The licences are still in their notice period afterwards.
  local kit=$PWD/packaging/slurm
  # Slurm resolves no IPv4 address while 127.0.0.1 is the only one.
  ip address add 127.0.0.2/8 dev lo
  mkdir "$slurm" "$work/fleet"
  touch "$slurm/cgroup.conf"
  # Slurm's indexes 0, 1 and 2 are the minor numbers 2, 0 and 1.
  printf 'Name=gpu File=/dev/nvidia%s\n' 2 '[0-1]' >"$slurm/gres.conf"
  echo "optional $plugin command=$(command -v daymark) home=/run/home scripts=$kit seconds=30 strict" >"$slurm/plugstack.conf"
  echo 0 >"$work/clock"
  echo "{\"validity_s\": 604800, \"allowance_teraops\": 100000000000, \"cluster_max\": $1}" >"$work/fleet/terms.json"
  cc -shared -fPIC bench/slurm_unified_cgroup.c -o "$work/unified.so" &&
    create_node east no b:2 c:0 d:1 && create_node west yes 1:2 2:0 3:1 &&
    fleet up --detach --enforce --chips "simulated:$1" && start_daymark east && start_daymark west &&
    start_slurm "Prolog=$kit/prolog.sh" "Epilog=$kit/epilog.sh" "${@:2}" &&
    advance_clock 0s && fleet admit --all && advance_clock 0s
}
