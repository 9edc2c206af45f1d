#!/usr/bin/env bash
# Starts permitted GPU jobs on a real Slurm with cgroup v2, counts those that get EPERM, and measures what Daymark adds to a start.
#
# Usage: bench/slurm_starts.sh SOURCE_DIR PROGRAM_DIR [JOBS]      (as root; 200 jobs by default)
#
# Three one-node clusters take turns: one without Daymark, one with its prolog, plugin and job_submit.lua, and one that also has the
# kernel gate. A start lasts from running srun until the task has tried to open its GPU. It exits with 1 if a job was refused.
# shellcheck disable=SC2034 # start_slurm and start_enforcing read these variables
set -uo pipefail
cd "$1" || exit
. tests/kubernetes/common.sh
needs slurmctld slurmd srun jq ip cc
plugin=$(dirname "$(dirname "$2")")/packaging/slurm/spank_gate.so
[ -e "$plugin" ] || skip "the SPANK plugin was not built"
unified=$(findmnt -n -o TARGET -t cgroup2 | head -n 1)
[ -n "$unified" ] || skip "needs cgroup v2"
isolate "$@"
count=${3:-200}
kit=$PWD/packaging/slurm
cgroups=$unified/daymark-${work##*.}
GUIDE_SOURCE=$PWD GUIDE_SCRATCH=$work
. tests/guides/setup/enforcing-node.sh
. tests/program/slurm_node.sh
export LC_ALL=C
# Slurm resolves no IPv4 address while 127.0.0.1 is the only one.
ip address add 127.0.0.2/8 dev lo
mount -t bpf none /sys/fs/bpf
# No driver has this major number, so an open that the gate allows fails with ENXIO.
for gpu in 0 1; do mknod -m 666 "$work/nvidia$gpu" c 195 $gpu; done

cc -shared -fPIC bench/slurm_unified_cgroup.c -o "$work/unified.so" || exit
# As under systemd, slurmd runs in its own cgroup.
slurmd() (
  echo $BASHPID >"$root/system.slice/slurmd.service/cgroup.procs" &&
    INVOCATION_ID=0 LD_PRELOAD=$work/unified.so SLURM_CGROUP_ROOT=${root#"$unified"} command slurmd "$@"
)

write_hooks() {
  local script
  for script in prolog epilog; do
    printf '#!/bin/sh\nDAYMARK_JOBS=%s exec %s\n' "$slurm/jobs" "$kit/$script.sh" | install /dev/stdin "$slurm/$script"
  done
  echo "optional $plugin command=$(command -v daymark) home=$DAYMARK_HOME jobs=$slurm/jobs scripts=$kit strict" >"$slurm/plugstack.conf"
  printf 'daymark = { command = { "%s" }, home = "%s" }\nreturn dofile("%s")\n' "$(command -v daymark)" "$DAYMARK_HOME" \
    "$kit/job_submit.lua" >"$slurm/job_submit.lua"
}

start_cluster() { # NAME PORT
  local slurm=$work/$1 root=$cgroups/$1 slurm_port=$2 slurm_tracking=proctrack/cgroup slurm_tasks=task/cgroup lines=()
  mkdir -p "$slurm/jobs" "$root/system.slice/slurmd.service" || exit
  echo "Name=gpu File=$work/nvidia[0-1]" >"$slurm/gres.conf"
  printf '%s\n' CgroupPlugin=cgroup/v2 "CgroupMountpoint=$root" IgnoreSystemd=yes ConstrainDevices=yes >"$slurm/cgroup.conf"
  [ "$1" = plain ] || { write_hooks && lines=("Prolog=$slurm/prolog" "Epilog=$slurm/epilog" JobSubmitPlugins=lua); }
  start_slurm "${lines[@]}" || { tail "$slurm"/*.log; exit 1; }
}

# Appends "MICROSECONDS RESULT" to the cluster's file.
time_start() { # NAME
  local began=${EPOCHREALTIME/./} output
  export SLURM_CONF=$work/$1/slurm.conf
  # shellcheck disable=SC2016 # the job expands them
  output=$(timeout 60 srun --quiet --gres=gpu:1 bash -c 'exec 2>&1; true <"$0$SLURM_STEP_GPUS"; echo "${EPOCHREALTIME/./}"' "$work/nvidia" 2>&1)
  case $output in
    *"No such device or address"*) echo "$((${output##*$'\n'} - began)) opened" ;;
    *"Operation not permitted"*) echo "$((${output##*$'\n'} - began)) EPERM" ;;
    *) echo "0 failed" && echo "$output" >&2 ;;
  esac >>"$work/$1.starts"
  until_true is_idle
}

median() { sort -n "$work/$1.starts" | awk '{ all[NR] = $1 } END { print int((all[int((NR + 1) / 2)] + all[int(NR / 2) + 1]) / 2) }'; }
milliseconds() { awk "BEGIN { printf \"%.1f\", $1 / 1000 }"; }
gate=(daymark --clock-file "$work/clock" gate enforce --slice "$cgroups/gated" --jobs "$work/gated/jobs")
is_closed() { "${gate[@]}" --show --json | jq -e '.gate == "closed"'; }
opens_outside_a_job() { mkdir -p "$cgroups/gated/login.scope" && (echo $BASHPID >"$cgroups/gated/login.scope/cgroup.procs" && : <"$work/nvidia0"); }

start_enforcing >"$work/up" 2>&1 || { cat "$work/up"; exit 1; }
start_cluster plain 20000
start_cluster hooks 20010
start_cluster gated 20020
"${gate[@]}" --devices '195:*' >"$work/gate.log" 2>&1 &
until_true is_closed || { grep -q BPF_ "$work/gate.log" && skip "the kernel refuses the gate's program"; cat "$work/gate.log"; exit 1; }
check "the gate refuses a process outside a job" refuses "Operation not permitted" opens_outside_a_job

clusters=(plain hooks gated)
for ((job = 0; job < count; ++job)); do
  for turn in 0 1 2; do time_start "${clusters[(job + turn) % 3]}"; done
done

plain=$(median plain) hooks=$(median hooks) gated=$(median gated)
echo "$(slurmctld -V), $count jobs in each cluster"
echo "EPERM with the kernel gate: $(grep -c EPERM "$work/gated.starts")"
echo "Median start: $(milliseconds "$plain") ms without Daymark, $(milliseconds "$hooks") ms with its hooks, $(milliseconds "$gated") ms with the kernel gate too"
echo "Added: $(milliseconds $((gated - hooks))) ms by the kernel gate, $(milliseconds $((gated - plain))) ms in all"
for name in "${clusters[@]}"; do same "jobs that opened their GPU ($name)" "$count" "$(grep -c opened "$work/$name.starts")"; done
# shellcheck disable=SC2119 # nothing was skipped
finish
