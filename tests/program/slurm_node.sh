# shellcheck shell=bash
# A real Slurm on loopback, whose nodes have two mock GPUs each. Sourced; keeps everything in the directory that `slurm` names.
# `slurm_nodes` may name several nodes; else there is one, named after the machine. A test that needs other devices writes
# gres.conf first, and sets `slurm_gres` to the nodes' Gres, or `slurm_gres_NAME` to one node's.
start_slurm() { # LINE… of slurm.conf : status 1 where it does not get ready
  local host port=${slurm_port:-$((20000 + $$ % 1250 * 8))} gpu name next gres
  host=$(uname -n)
  host=${host%%.*}
  next=$port
  mkdir -p "${slurm:?}/state"
  if [ ! -e "$slurm/gres.conf" ]; then
    for gpu in 0 1; do mknod -m 666 "$slurm/gpu$gpu" c 1 5 || return 1; done
    echo "Name=gpu File=$slurm/gpu[0-1]" >"$slurm/gres.conf"
  fi
  touch "$slurm/plugstack.conf"
  cat >"$slurm/slurm.conf" <<END
ClusterName=test
SlurmctldHost=$host(127.0.0.1)
SlurmUser=root
SlurmctldPort=$port
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
AuthType=auth/none
CredType=cred/none
StateSaveLocation=$slurm/state
SlurmdSpoolDir=$slurm/spool.%n
SlurmctldPidFile=$slurm/slurmctld.pid
SlurmdPidFile=$slurm/slurmd.%n.pid
SlurmctldLogFile=$slurm/slurmctld.log
SlurmdLogFile=$slurm/slurmd.%n.log
ProctrackType=${slurm_tracking:-proctrack/linuxproc}
TaskPlugin=${slurm_tasks:-task/none}
JobAcctGatherType=jobacct_gather/none
MpiDefault=none
ReturnToService=2
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
SchedulerParameters=sched_interval=1,batch_sched_delay=0,bf_interval=1
GresTypes=${slurm_gres_types:-gpu,npu,dcu}
PlugStackConfig=$slurm/plugstack.conf
$(for name in ${slurm_nodes:-$host}; do
    next=$((next + 1)) gres=slurm_gres_${name//[^a-z0-9]/_}
    echo "NodeName=$name NodeHostname=$host NodeAddr=127.0.0.1 Port=$next CPUs=$(nproc) RealMemory=100 Gres=${!gres:-${slurm_gres:-gpu:2}} State=UNKNOWN"
  done)
PartitionName=main Nodes=ALL Default=YES MaxTime=INFINITE State=UP OverSubscribe=FORCE:8
$(printf '%s\n' "$@")
END
  export SLURM_CONF=$slurm/slurm.conf
  slurmctld -c || return 1
  for name in ${slurm_nodes:-$host}; do slurmd -N "$name" || return 1; done
  # shellcheck disable=SC2317 # called by name
  is_idle() { [ "$(sinfo -h -o %T)" = idle ]; }
  until_true is_idle
}
stop_slurm() {
  local file id
  for file in "$slurm"/slurmd.*.pid "$slurm/slurmctld.pid"; do
    id=$(cat "$file" 2>/dev/null)
    case $(cat "/proc/${id:-none}/comm" 2>/dev/null) in slurmd | slurmctld) ;; *) continue ;; esac
    kill "$id"
    while [ -e "/proc/$id" ]; do sleep 0.05; done
  done
}
