#!/bin/sh
# Slurm Prolog script: records which job has which GPUs on this node, for the usage meter and the gates.
# It always exits with 0, because any other status would drain the node.
trap 'exit 0' EXIT HUP INT TERM
PATH=/usr/bin:/bin
exec 2>/dev/null
directory=${DAYMARK_JOBS:-/run/daymark/jobs}
case $SLURM_JOB_ID in '' | *[!0-9]*) exit ;; esac
umask 022
[ -d "$directory" ] || mkdir -p "$directory"
text=
for key in SLURM_JOB_ID SLURM_JOB_SLUID SLURM_JOB_USER SLURM_JOB_ACCOUNT SLURM_JOB_PARTITION; do
  eval "value=\${$key:-}"
  case $value in *[[:cntrl:]]*) value=$(printf %s "$value" | tr '\n\r' '  ') ;; esac
  [ -z "$value" ] || text="$text$key=$value
"
done
# Sites link this script into their directory of prologs.
self=$0
[ ! -L "$self" ] || self=$(readlink -f "$self")
text=$text$("${self%/*}/job_gres.sh")
# Write the record atomically, and never through an existing symbolic link.
draft=$directory/.slurm-$SLURM_JOB_ID
if [ -e "$draft" ] || [ -L "$draft" ]; then rm -f "$draft"; fi
set -C
if printf '%s\n' "$text" >"$draft"; then mv -f "$draft" "$directory/slurm-$SLURM_JOB_ID"; else rm -f "$draft"; fi
