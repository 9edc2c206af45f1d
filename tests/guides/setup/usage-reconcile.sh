# shellcheck shell=bash
# A host with one recorded job, and Slurm's accounting of that job.
export DAYMARK_JOBS=$GUIDE_SCRATCH/jobs
mkdir "$DAYMARK_JOBS"
printf 'SLURM_JOB_%s\n' ID=7 GPUS=0 USER=user1 ACCOUNT=physics >"$DAYMARK_JOBS/slurm-7"
echo 0 >"$GUIDE_SCRATCH/clock"
daymark --clock-file "$GUIDE_SCRATCH/clock" up --detach --gpu-source simulated:1
daymark simulate clock advance 4m --clock-file "$GUIDE_SCRATCH/clock"
printf '%s\n' 'JobIDRaw|User|Account|State|AllocTRES|ElapsedRaw|NodeList' "7|user1|physics|COMPLETED|gres/gpu=1,node=1|240|$(uname -n)" >sacct.txt
