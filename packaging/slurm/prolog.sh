#!/bin/sh
# Slurm Prolog script: records which job has which GPUs on this node, for Daymark's usage meter.
# It never blocks a job. It always exits with 0, because any other status would drain the node.
trap 'exit 0' EXIT HUP INT TERM
PATH=/usr/bin:/bin
exec 2>/dev/null
folder=${DAYMARK_JOBS:-/run/daymark/jobs}
case $SLURM_JOB_ID in '' | *[!0-9]*) exit ;; esac
text=
for key in SLURM_JOB_ID SLURM_JOB_GPUS SLURM_JOB_USER SLURM_JOB_ACCOUNT SLURM_JOB_PARTITION; do
  eval "value=\${$key:-}"
  [ -z "$value" ] || text="$text$key=$(printf %s "$value" | tr '\n\r' '  ')
"
done
# Estimate the job's total GPUs. Slurm reports only this node's GPUs and the node count, so assume that all nodes have as many.
here=$(printf %s "$SLURM_JOB_GPUS" |
  awk -F- -v RS=, '/^[0-9]+$/ { sum++ } /^[0-9]+-[0-9]+$/ { sum += $2 - $1 + 1 } END { print sum + 0 }')
nodes=${SLURM_JOB_NUM_NODES:-1}
case $nodes in *[!0-9]*) nodes=1 ;; esac
[ "${here:-0}" -le 0 ] || text="${text}DAYMARK_CHIPS=$((here * nodes))
"
# Write the record atomically, and never through an existing symbolic link.
mkdir -p "$folder"
rm -f "$folder/.slurm-$SLURM_JOB_ID"
set -C
if printf %s "$text" >"$folder/.slurm-$SLURM_JOB_ID"; then
  mv -f "$folder/.slurm-$SLURM_JOB_ID" "$folder/slurm-$SLURM_JOB_ID"
else
  rm -f "$folder/.slurm-$SLURM_JOB_ID"
fi
