#!/bin/sh
# Slurm Epilog script: removes the job record that prolog.sh wrote. It always exits with 0, so it can't drain a node.
trap 'exit 0' EXIT HUP INT TERM
PATH=/usr/bin:/bin
exec 2>/dev/null
case $SLURM_JOB_ID in '' | *[!0-9]*) exit ;; esac
rm -f "${DAYMARK_JOBS:-/run/daymark/jobs}/slurm-$SLURM_JOB_ID"
