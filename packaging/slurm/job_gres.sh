#!/bin/sh
# Prints the GPUs that Slurm gave a job, as KEY=value lines for its record. prolog.sh runs it with the Prolog's environment. The SPANK
# plugin runs it for a job that has no record, and passes SLURM_GPUS_ON_NODE instead of SLURM_JOB_GPUS.
#
#   SLURM_JOB_GPUS      Slurm's indexes of the job's `gpu` GRES on this node
#   DAYMARK_DEVICES     the device files of all its counted GRES on this node
#   DAYMARK_MIG         FILE=PROFILE for each of its MIG instances on this node
#   DAYMARK_CHIPS       its number of GPUs on all nodes
#   DAYMARK_CHIPS_HERE  its number of GPUs on this node; missing if it could not be counted
#   DAYMARK_NODE_GPUS   the device files of all `gpu` GRES of this node, in the order of Slurm's indexes
#   DAYMARK_PROLOG      `alloc` or `step`, as in node_gres.sh
PATH=/usr/bin:/bin
scripts=${0%/*}
table=${DAYMARK_JOBS:-/run/daymark/jobs}/.gres-${SLURMD_NODENAME:-}
names=gpu,npu
[ ! -r /etc/daymark/slurm/gres ] || read -r names </etc/daymark/slurm/gres

start_time() { # PID : sets `started` if it is a slurmd
  read -r status <"/proc/$1/stat" || return
  # shellcheck disable=SC2086 # the fields of the line
  set -- $status
  [ "$2" = "(slurmd)" ] && started=${22}
}

# Listing the devices can take seconds, so the table is kept until slurmd restarts or its configuration changes.
# shellcheck disable=SC3013 # dash has -nt
table_is_current() {
  read -r _ slurmd since commands <"$table" && start_time "$slurmd" && [ "$started" = "$since" ] &&
    [ ! "$SLURM_CONF" -nt "$table" ] && [ ! "${SLURM_CONF%/*}/gres.conf" -nt "$table" ]
}

write_table() {
  umask 022
  mkdir -p "${table%/*}"
  rm -f "$table"
  if "$scripts/node_gres.sh" >"$table.$$"; then mv -f "$table.$$" "$table"; else rm -f "$table.$$"; fi
  read -r _ _ _ commands <"$table"
}

# Slurm tells a prolog only about `gpu`, and only about one of the job's types. The controller is asked if that may not be everything.
needs_controller() {
  [ -r "$table" ] || return 0
  while read -r name rest; do
    [ "$name $rest" != "# mixed" ] || [ -z "${SLURM_JOB_GPUS:-}" ] || return 0
    case ,$names, in *,"$name",*) [ "$name" = gpu ] || return 0 ;; esac
  done <"$table"
  return 1
}

show_job() { timeout -s KILL 8 scontrol --local --details show job "$1"; } # JOB

# An ID that also names a job array or a heterogeneous job selects all its parts. squeue knows this part's own name, such as 12_3.
describe_job() {
  PATH=$PATH${commands:+:$commands}
  description=$(show_job "$SLURM_JOB_ID")
  case ${description%%JobName=*} in *" ArrayJobId=$SLURM_JOB_ID "* | *" HetJobId=$SLURM_JOB_ID "*)
    part=$(timeout -s KILL 8 squeue --local --noheader --jobs "$SLURM_JOB_ID" --format '%A %i' | sed -n "s/^$SLURM_JOB_ID //p")
    description=$([ -z "$part" ] || show_job "$part")
    ;;
  esac
  printf '%s\n' "$description"
}

count() { awk -v names="$names" -v table="$table" -v asked="$1" -f "$scripts/host_list.awk" -f "$scripts/job_gres.awk"; }

[ -z "${SLURMD_NODENAME:-}" ] || table_is_current 2>/dev/null || write_table
if [ -n "${SLURMD_NODENAME:-}" ] && needs_controller; then
  describe_job | count 1
elif [ -n "${SLURMD_NODENAME:-}" ] && [ -n "${SLURM_JOB_GPUS:-}" ] && [ "${SLURM_JOB_NUM_NODES:-}" != 1 ]; then
  # The job's other nodes may have more or fewer GPUs.
  describe_job | count 0
else
  count 0 </dev/null
fi
