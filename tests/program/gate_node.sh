# shellcheck shell=bash disable=SC2154
# An enforcing host with three mock NVIDIA GPUs, in the namespaces of `isolate`. The files of gpu0, gpu1 and gpu2 have the minor numbers
# 2, 0 and 1. Jobs are cgroups below $slice, which is the only one that the gate guards.

make_node() { # PROGRAM_DIR
  slice=$(findmnt -n -o TARGET -t cgroup2 | head -n 1)
  [ -n "$slice" ] || skip "needs cgroup v2"
  slice+=/daymark-${work##*.}
  export DAYMARK_HOME=$work/home DAYMARK_JOBS=$work/jobs DAYMARK_FAKE_NVML=$work/mock/nvml LD_LIBRARY_PATH=$1/../../fakes
  mkdir -p "$DAYMARK_HOME" "$DAYMARK_JOBS" "$work/dev"
  cp -a /dev/{null,zero,random,urandom,fd,stdin,stdout,stderr} "$work/dev"
  if ! { mkdir -p "$slice"/{slurmstepd,session}.scope && mount --bind "$work/dev" /dev && mount -t bpf none /sys/fs/bpf; }; then
    skip "this machine does not allow the mounts of a node"
  fi
  mknod -m 666 /dev/nvidiactl c 195 255
  tests/kubernetes/kubelet/mock_gpus.sh "$work/mock" a:2 b:0 c:1 && mount --bind "$work/mock/driver" /proc/driver || exit
  echo '{"validity_s": 604800, "allowance_teraops": 100000000000, "cluster_max": 2}' >"$DAYMARK_HOME/terms.json"
  set_clock 0
}

timed() { daymark --clock-file "$work/clock" "$@"; }
set_clock() { echo $(($1 * 60000)) >"$work/clock.new" && mv "$work/clock.new" "$work/clock"; } # MINUTES
gpus() { timed status --json | jq -e ".chips | length == 3 and $1"; }                          # FILTER
gate_shows() { timed gate enforce --show --slice "$slice" --json | jq -e "$1"; }               # FILTER
job_is() { gate_shows "any(.jobs[]; .job == \"$1\" and .state == \"$2\")"; }                   # JOB STATE

license_gpus() {
  eventually "the GPUs get licences" gpus 'all(.queued)'
  set_clock $((73 * 60))
  eventually "which take effect" gpus 'all(.state == "licensed")'
  eventually "and close the gate" gate_shows '.gate == "closed"'
}

start_gate() {
  daymark --clock-file "$work/clock" gate enforce --slice "$slice" --devices '195:*' 2>>"$work/gate.log" &
  gate=$!
  until_true gate_shows '.groups != []' && return
  ! grep -q "The kernel refused" "$work/gate.log" || skip "eBPF is not available"
  cat "$work/gate.log"
  exit 1
}
stop_gate() { kill "$gate" && wait "$gate"; }

start_job() { # NUMBER FILES : its cgroup is slurmstepd.scope/job_NUMBER
  printf '%s\n' "SLURM_JOB_ID=$1" SLURM_JOB_USER=ada "DAYMARK_DEVICES=$2" >"$DAYMARK_JOBS/slurm-$1"
  mkdir "$slice/slurmstepd.scope/job_$1"
  eventually "job $1 is permitted" job_is "slurm:$1" permitted
}

inside() ( # CGROUP COMMAND…
  mkdir -p "$slice/$1" && echo $BASHPID >"$slice/$1/cgroup.procs" && "${@:2}"
)

# No driver serves the files, so one that the gate lets pass fails with ENXIO.
openable() { LC_ALL=C cat /dev/nvidia* 2>&1 | sed -n 's|.*/dev/nvidia\(.*\): No such device.*|\1|p' | xargs; }
opens() { same "$1" "$3" "$(inside "$2" openable)"; } # WHAT CGROUP SUFFIXES
