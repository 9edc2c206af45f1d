# shellcheck shell=bash
# A fleet of two simulated GPUs that ran a job each in the last minutes of a month, with only the owner's key on this machine,
# and a stocktake of a mock H20 server that a beacon in Singapore has measured.
clock=$GUIDE_SCRATCH/clock
daymark() { command daymark --clock-file "$clock" "$@" 2> >(grep -v '^daymark: .*\(simulation: the clock\|时钟\)' >&2); }
echo $((($(date -ud 2027-03-31T23:54:00Z +%s) - $(date +%s)) * 1000)) >"$clock"
mkdir jobs
printf 'SLURM_JOB_ID=7\nSLURM_JOB_GPUS=0\nSLURM_JOB_ACCOUNT=physics\nSLURM_JOB_USER=user-a\n' >jobs/slurm-7
printf 'SLURM_JOB_ID=8\nSLURM_JOB_GPUS=1\nSLURM_JOB_ACCOUNT=chemistry\n' >jobs/slurm-8
DAYMARK_HOST_NAME=node1 DAYMARK_JOBS=~/jobs command daymark --clock-file "$clock" up --detach --gpu-source simulated:2
daymark simulate clock advance 4m
daymark simulate clock advance 70m
mkdir other-parties && mv .daymark/law/keys/{maker,regulator}*.key other-parties
# shellcheck disable=SC2034 # The page uses it.
fingerprint=$(jq -r .fingerprint .daymark/client/context.json)

. "$GUIDE_SOURCE/tests/guides/setup/inventory-audit.sh"
printf 'Serial,Model,Site\n1652007000001,H20,singapore\n1652007000002,H20,singapore\n1652007000003,H20,singapore\n' >gpus.csv
daymark charter keygen beacon
command daymark --clock-file "$clock" service beacon --key beacon.key --location 1.29,103.85 --listen 127.0.0.1:4460 &
daymark audit new --inventory gpus.csv --out site.challenge --site-location singapore=1.35,103.82,1000 --beacon beacon.pub=1.29,103.85,127.0.0.1:4460
mkdir answers
# A busy machine can delay every round trip of one measurement so much that it no longer places the host at its site.
until daymark audit answer site.challenge --host node7 --dir none --out answers | grep 'beacon: 0\.[0-9]* ms'; do sleep 0.2; done
