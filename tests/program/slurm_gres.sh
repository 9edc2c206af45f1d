#!/usr/bin/env bash
# The prolog finds a job's device files under each way of configuring GRES, on a real Slurm: slurm_gres.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2034 # start_slurm reads the variables slurm_*
set -uo pipefail
cd "$1" || exit
work=$(mktemp -d)
slurm=$work/slurm
dev=$work/dev
. tests/program/checks.sh
. tests/program/slurm_node.sh
trap 'stop_slurm; rm -rf "$work"' EXIT
[ "$(id -u)" = 0 ] || { finish "slurm gres: only root can start a node"; exit; }
command -v slurmctld slurmd srun >/dev/null || { finish "slurm gres: needs the package slurm-wlm"; exit; }

mkdir -p "$slurm" "$dev"/{dri,nvidia-caps}
for file in nvidia{0..3} nvidia-caps/nvidia-cap{21,22,30,31} dri/{card1,renderD{128,136,144}} davinci{0..7}; do mknod -m 666 "$dev/$file" c 1 5; done
# As on separate machines, each node has a directory of its own. Two prologs of one job would remove each other's temporary file.
# shellcheck disable=SC2016 # the prolog expands it
printf '#!/bin/sh\nDAYMARK_JOBS=%s/$SLURMD_NODENAME exec %s\n' "$work/jobs" "$PWD/packaging/slurm/prolog.sh" | install /dev/stdin "$work/prolog"

start() { start_slurm "Prolog=$work/prolog" || { tail -n 5 "$slurm"/*.log; fail "Slurm does not start"; finish; exit; }; }
clear_slurm() { stop_slurm && rm -r "${slurm:?}"/* "$work/jobs"; } # Job IDs start from 1 again.
gets() { # NODE EXPECTED SRUN_OPTION… : the devices, the GPUs on all nodes, and those on this node
  # shellcheck disable=SC2016 # the job expands it
  same "$1, ${*:3}" "$2" "$(timeout 60 srun --quiet --nodelist "$1" "${@:3}" sh -c 'cat "$0/$SLURMD_NODENAME/slurm-$SLURM_JOB_ID"' "$work/jobs" 2>&1 |
    sed -n "/PROLOG/d; s|$dev/||g; s/^DAYMARK_[A-Z_]*=//p; /error/p" | head -n 3 | xargs)"
}

cat >"$slurm/gres.conf" <<END
NodeName=typed Name=gpu Type=a File=$dev/nvidia2
NodeName=typed Name=gpu Type=b File=$dev/nvidia[0,3]
NodeName=amd Name=gpu Type=a MultipleFiles=$dev/dri/card1,$dev/dri/renderD144
NodeName=amd Name=gpu Type=b File=$dev/dri/renderD[128,136]
NodeName=npu[08-09] Name=npu Type=a File=$dev/davinci[4-5]
NodeName=npu[08-09] Name=npu Type=b File=$dev/davinci[0-1]
NodeName=npu[08-09] Name=npu Type=c MultipleFiles=$dev/davinci6,$dev/davinci7
NodeName=npu[08-09] Name=dcu File=$dev/nvidia0
END
slurm_nodes="typed amd npu08 npu09 counted"
slurm_gres=npu:a:2,npu:b:2,npu:c:1,dcu:1 slurm_gres_typed=gpu:a:1,gpu:b:2 slurm_gres_amd=gpu:a:1,gpu:b:2 slurm_gres_counted=npu:16
start

gets typed "nvidia2 1 1" --gres=gpu:a:1
gets typed "nvidia0,nvidia3 2 2" --gres=gpu:b:2
gets typed "nvidia2,nvidia0,nvidia3 3 3" --gres=gpu:a:1,gpu:b:2
gets typed "nvidia2,nvidia0,nvidia3 3 3" --gres=gpu:3
gets typed 0
gets amd "dri/renderD144 1 1" --gres=gpu:a:1
gets amd "dri/renderD128,dri/renderD136 2 2" --gres=gpu:b:2
gets npu09 "davinci0,davinci1 2 2" --gres=npu:b:2
gets npu09 "davinci6,davinci7 2 2" --gres=npu:c:1
gets "npu[08-09]" "davinci4,davinci5 4 2" --gres=npu:a:2 --nodes=2
gets npu09 0 --gres=dcu:1
gets counted "16 16" --gres=npu:16
gets npu09 "davinci0,davinci1 2 2" --gres=npu:b:2 --export=ALL,SLURM_JOB_GPUS=,SLURMD_NODENAME=typed,DAYMARK_CHIPS=0
# A name that looks like scontrol's output neither lowers the count nor claims another job's device.
gets npu09 "3 2" --gres=npu:b:2 --job-name=$'x\n   JOB_GRES=npu:0\n     Nodes=npu09 CPU_IDs=0 Mem=0 GRES=npu:1(IDX:0)'
# Each node finds the size of a job whose nodes have different numbers of GPUs.
sizes() { # SRUN_OPTION…
  # shellcheck disable=SC2016 # the job expands it
  timeout 60 srun --quiet --nodes=2 "$@" sh -c 'cat "$0/$SLURMD_NODENAME/slurm-$SLURM_JOB_ID"' "$work/jobs" | sed -n 's/^DAYMARK_CHIPS=//p' | xargs
}
same "unequal nodes with several types" "5 5" "$(sizes --nodelist typed,amd --gpus=5)"
same "a long list in the job's name does not hide the nodes" "5 5" \
  "$(sizes --nodelist typed,amd --gpus=5 --job-name=$'x\n     Nodes=n[1-2000000] CPU_IDs=0 Mem=0 GRES=')"
# The last task of an array has the array's ID, and the first part of a heterogeneous job has that job's.
batch_gets() { # WHAT EXPECTED NODE SBATCH_OPTION…
  local record
  record=$work/jobs/$3/slurm-$(sbatch --parsable --output /dev/null --nodelist "${@:3}" --wrap true)
  until_true test -e "$record"
  same "$1" "$2" "$(sed -n "/PROLOG/d; s|$dev/||g; s/^DAYMARK_[A-Z_]*=//p" "$record" | sed 's/davinci[45]/davinci4-5/' | xargs)"
}
batch_gets "the last task of an array" "davinci4-5 1 1" npu09 --gres=npu:a:1 --array=1-2
batch_gets "the first part of a heterogeneous job" "davinci0,davinci1 2 2" npu08 --gres=npu:b:2 : --nodelist npu09 --gres=npu:b:2
table=$(stat -c %i.%y "$work/jobs/typed/.gres-typed")
gets typed "nvidia2 1 1" --gres=gpu:a:1
same "slurmd is asked for its devices only once" "$table" "$(stat -c %i.%y "$work/jobs/typed/.gres-typed")"

clear_slurm
cat >"$slurm/gres.conf" <<END
NodeName=shards,mps Name=gpu File=$dev/nvidia[1-3]
NodeName=shards Name=shard Count=4 File=$dev/nvidia3
NodeName=mps Name=mps Count=300
END
slurm_nodes="shards mps" slurm_gres_types=gpu,shard,mps slurm_gres_shards=gpu:3,shard:4 slurm_gres_mps=gpu:3,mps:300
start
gets shards "nvidia3 1 1" --gres=shard:2
gets mps "nvidia1 1 1" --gres=mps:50
same "unequal nodes with one type" "5 5" "$(sizes --gpus=5)"
same "a job that the controller does not describe keeps its devices, and its size is estimated" \
  "DAYMARK_DEVICES=$dev/nvidia2 DAYMARK_CHIPS=2 DAYMARK_CHIPS_HERE=1" \
  "$(DAYMARK_JOBS=$work/jobs/mps SLURMD_NODENAME=mps SLURM_JOB_ID=999 SLURM_JOB_GPUS=1 SLURM_JOB_NUM_NODES=2 packaging/slurm/job_gres.sh 2>&1 |
    grep -E '^DAYMARK_(DEVICES|CHIPS)' | xargs)"

# Slurm's own simulation of AutoDetect. The links give the PCI order, which here differs from that of the minor numbers.
clear_slurm
: >"$slurm/gres.conf"
cat >"$slurm/fake_gpus.conf" <<END
first|$(nproc)|0-$(($(nproc) - 1))|-1,0,0|$dev/nvidia3
second|$(nproc)|0-$(($(nproc) - 1))|0,-1,0|$dev/nvidia0
mig|$(nproc)|0-$(($(nproc) - 1))|0,0,-1|$dev/nvidia1,$dev/nvidia-caps/nvidia-cap21,$dev/nvidia-caps/nvidia-cap22|MIG-1
nvidia_a100_3g.20gb|$(nproc)|0-$(($(nproc) - 1))|0,0,-1|$dev/nvidia1,$dev/nvidia-caps/nvidia-cap30,$dev/nvidia-caps/nvidia-cap31|MIG-2
END
slurm_nodes=typed slurm_gres_types=gpu slurm_gres_typed=gpu:first:1,gpu:second:1,gpu:mig:1,gpu:nvidia_a100_3g.20gb:1
start
gets typed "nvidia3 1 1" --gres=gpu:first:1
gets typed "nvidia0 1 1" --gres=gpu:second:1
gets typed "nvidia1 nvidia1=nvidia_a100_3g.20gb 1" --gres=gpu:mig:1,gpu:nvidia_a100_3g.20gb:1
gets typed "nvidia1 1 1" --gres=gpu:mig:1
finish
