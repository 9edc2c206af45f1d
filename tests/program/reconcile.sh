#!/usr/bin/env bash
# Counted usage against Slurm's accounting and the machine's power: what agrees, what differs, and why. reconcile.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_FAKE_NVML=$work/gpus DAYMARK_JOBS=$work/jobs
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
fakes=$(dirname "$(dirname "$2")")/fakes
mkdir "$DAYMARK_JOBS"
printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-a" "watts 400" "busy 97" "tensor 50" "clock 1700" >"$DAYMARK_FAKE_NVML"
printf '%s\n' SLURM_JOB_ID=7 SLURM_JOB_GPUS=0 >"$DAYMARK_JOBS/slurm-7"
begin=$(date +%s)
LD_LIBRARY_PATH=$fakes daymark --clock-file "$work/clock" up --detach --json >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
seconds() { daymark usage report --by job --json 2>/dev/null | jq '[.lines[] | select(.job == "slurm:7") | .chip_seconds | floor] | add // 0'; }
advance_clock 11m --step 1m
check "the job is metered" test "$(seconds)" -ge 600
idle_seconds() { daymark usage report --by job --json | jq '[.lines[] | select(.job == "") | .chip_seconds | floor] | add // 0'; }
idle=$(idle_seconds)
rm "$DAYMARK_JOBS/slurm-7"
advance_clock 2m --step 30s
check "the job ends" test "$(idle_seconds)" -gt "$idle"

# As sacct prints it: the same time is told as one GPU, by its type alone, or as a job of several machines.
used=$(seconds)
sacct() { # GPUS SECONDS [NODES [ENERGY]]
  printf 'JobID|JobIDRaw|State|AllocTRES|Elapsed|ElapsedRaw|NNodes|ConsumedEnergyRaw\n4_1|7|COMPLETED|billing=8,cpu=8,%snode=1|00:00:00|%s|%s|%s\n' \
    "$1" "$2" "${3:-1}" "${4:-}" >"$work/sacct"
}
compared() { json "$1" "$2" usage reconcile --sacct "$work/sacct"; }
sacct gres/gpu=1, "$used"
compared 0 '.agrees and .comparisons[0].subject == "slurm:7"'
sacct gres/gpu:h20=1, "$used"
compared 0 .agrees
sacct gres/gpu=4, "$used" 4
compared 0 .agrees
sacct gres/gpu=2, "$used"
compared 1 '.agrees == false and (.comparisons[0].cause | contains("was stopped"))'
sacct "" "$used"
compared 1 '.comparisons[0].told == null and (.comparisons[0].cause | contains("AccountingStorageTRES"))'
sacct gres/gpu=1, "$used" 1 $((used * 4000))
compared 1 '.comparisons[1].quantity == "energy" and (.comparisons[1].cause | contains("whole machine"))'
printf 'JobIDRaw|AllocTRES|Elapsed\n' >"$work/sacct"
compared 1 '.comparisons[0].cause | contains("JobIDRaw")'

# A cluster's accounting: NodeList selects the jobs, and a damaged line prevents agreement.
printf '%s\n' 'JobIDRaw|JobName|AllocTRES|ElapsedRaw|NodeList' "7|fit|gres/npu=2|$used|hpc[03-04]" '21|fit|gres/npu=8|5000|hpc05' >"$work/sacct"
json 0 '.agrees and (.comparisons | length) == 1 and .input.rows_read == 3' usage reconcile --sacct "$work/sacct" --node hpc04
compared 3 '.agrees == false and .complete == false'
echo '22|a|b|gres/npu=1|900|hpc04' >>"$work/sacct"
json 3 '.agrees == false and .comparisons[0].agrees' usage reconcile --sacct "$work/sacct" --node hpc04
sed -i 's/^7|fit/7|f|it/' "$work/sacct"
json 3 '.comparisons[0].conclusive == false' usage reconcile --sacct "$work/sacct" --node hpc04
sacct gres/gpu=1, "$used"
json 3 '.complete == false' usage reconcile --sacct "$work/sacct" --month 2020-01

# Proofs take the place of this host's records, and the authority names their hosts.
succeeds daymark usage export --out "$work/host.proof"
host=$(daymark chip list --json | jq -r '.items[0].host')
printf '%s\n' 'JobIDRaw|AllocTRES|ElapsedRaw|NodeList' "7|gres/npu=4|$used|hpc[03-04]" '21|gres/npu=8|5000|hpc05' >"$work/sacct"
proofs=(usage reconcile "$work/host.proof" --sacct "$work/sacct")
json 0 '.agrees and (.comparisons | length) == 1' "${proofs[@]}" --node "$host=hpc04" --devices-per-gpu 2
json 1 '.comparisons[0].cause | contains("--devices-per-gpu")' "${proofs[@]}" --node "$host=hpc04"
json 3 '.complete == false and .comparisons[0].conclusive == false' "${proofs[@]}"
json 2 '.error.text | contains("HOST=NAME")' "${proofs[@]}" --node hpc04
json 2 '.error.text | contains("--power")' "${proofs[@]}" --power "$work/sacct"
json 3 '.error.text | contains("/clock")' "${proofs[@]}" "$work/clock"

# The log of the management controller.
watts() { for minute in $(seq 0 11); do echo "$((begin + minute * 60)),$1"; done >"$work/bmc.csv"; }
watts 300
json 0 '.agrees and .comparisons[0].unit == "W"' usage reconcile --power "$work/bmc.csv"
watts 0.3
json 3 '.error.name == "power_unit"' usage reconcile --power "$work/bmc.csv"
json 0 '.comparisons[0].told == 300' usage reconcile --power "$work/bmc.csv" --power-unit kW
echo 'Error: no response' >>"$work/bmc.csv"
json 3 '.agrees == false' usage reconcile --power "$work/bmc.csv" --power-unit kW
watts 9000
json 1 '.comparisons[0].cause | contains("not metered")' usage reconcile --power "$work/bmc.csv"
echo "1000000000,450" >"$work/bmc.csv"
json 3 '.error.name == "power_apart"' usage reconcile --power "$work/bmc.csv"
json 3 '.error.name == "power_header"' usage reconcile --power "$work/up"
json 2 .error usage reconcile
json 2 .error usage reconcile --sacct "$work/sacct" --month December
daymark down >/dev/null
json 3 '.error.text | contains("daymark up")' usage report
finish
