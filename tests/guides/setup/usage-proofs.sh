# shellcheck shell=bash
# The trial of usage-report.md: two jobs have run for ten minutes.
export DAYMARK_JOBS=$GUIDE_SCRATCH/jobs
mkdir "$DAYMARK_JOBS"
printf 'SLURM_JOB_%s\n' ID=7 GPUS=0 USER=user1 ACCOUNT=physics >"$DAYMARK_JOBS/slurm-7"
printf 'SLURM_JOB_%s\n' ID=8 GPUS=1 USER=user2 ACCOUNT=chemistry >"$DAYMARK_JOBS/slurm-8"
echo 0 >"$GUIDE_SCRATCH/clock"
daymark --clock-file "$GUIDE_SCRATCH/clock" up --detach --gpu-source simulated:2
daymark simulate clock advance 10m --clock-file "$GUIDE_SCRATCH/clock"
