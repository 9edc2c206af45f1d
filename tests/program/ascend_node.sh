#!/usr/bin/env bash
# A node of eight Ascend 910C cards, which the mock of DCMI shows as sixteen dies. ascend_node.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2119 # finish needs no argument
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_FAKE_DCMI=$work/dies DAYMARK_FAKE_NVML=/dev/null DAYMARK_JOBS=$work/jobs
unset DAYMARK_CREDENTIAL DAYMARK_FAKE_AMDSMI
. tests/program/checks.sh
echo 0 >"$work/clock"
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
LD_LIBRARY_PATH=$(dirname "$(dirname "$2")")/fakes
export LD_LIBRARY_PATH
for card in 0 1 2 3 4 5 6 7; do
  for die in 0 1; do
    printf '%s\n' gpu "card $card" "name Ascend Ascend910" "npu_name 9382" "pci_id 19e5:d803" "serial 10253A00$card" \
      "uuid a$card$die" "pci 00000000:8$card:0$die.0" "watts 560" "busy 90"
  done
done >"$DAYMARK_FAKE_DCMI"
mkdir "$DAYMARK_JOBS"
printf '%s\n' SLURM_JOB_ID=7 SLURM_JOB_GPUS=0,1,2,3 >"$DAYMARK_JOBS/slurm-7"

json 0 '.vendors[2].chips | length == 8 and all(.model == "Ascend 910C (9382)" and .watts == 560)' host show
daymark --clock-file "$work/clock" up --detach --enforce --json >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
json 0 '.chips | length == 8' status

advance_clock 4m --step 2m
all_signed() {
  daymark usage report --by chip --json >"$work/report" &&
    jq -e '.proven and (.lines | length >= 8 and all(.chip_seconds >= 120))' "$work/report"
}
check "every card signs its usage" all_signed
same "the signed upper bound of the node in TFLOP/s" $((8 * 752)) \
  "$(jq '[.lines[] | .flop_high / .chip_seconds / 1e12] | add | round' "$work/report")"
check "no lower bound without tensor activity" jq -e '.lines | all(.flop_low == 0)' "$work/report"

# Slurm's accounting counts the job's two cards as four dies.
accounting_agrees() { # The job is still running, so its time may grow between the two commands.
  local elapsed
  elapsed=$(daymark usage report --by job --json | jq '.lines[] | select(.job == "slurm:7") | .chip_seconds / 2 | floor')
  printf '%s\n' 'JobIDRaw|AllocTRES|ElapsedRaw' "7|gres/npu=4,node=1|$elapsed" >"$work/sacct"
  daymark usage reconcile --sacct "$work/sacct"
}
eventually "dies are converted to cards" accounting_agrees
json 1 '.agrees == false' usage reconcile --sacct "$work/sacct" --devices-per-gpu 1

# The licence counts cards, and it begins after three days. Metering those would take long, so Daymark is stopped.
all_licensed() { daymark --clock-file "$work/clock" status --json | jq -e 'all(.chips[]; .state == "licensed")'; }
succeeds daymark down
echo $((73 * 3600000)) >"$work/clock"
succeeds daymark --clock-file "$work/clock" up --detach
advance_clock 0s
check "the cards are licensed" all_licensed
dies=$((2 * $(jq .cluster_max "$DAYMARK_HOME/terms.json")))
json 0 '.verdict == "permitted"' gate ask --chips $dies --here 16
json 0 '.verdict == "permitted"' gate ask --chips $dies --here 0 --queued
json 1 '.reason.name == "gov_cluster"' gate ask --chips $((dies + 1)) --here 16
json 1 '.reason.name == "admission_chips"' gate ask --chips 17 --here 17
container_with() { # DIES
  jq -n --arg dies "$(seq -s , "$1")" '{hooks: {prestart: [{path: "/usr/bin/nvidia-container-runtime-hook"}]},
    process: {env: ["NVIDIA_VISIBLE_DEVICES=\($dies)"]}}' >"$work/config.json"
  daymark gate hook --strict <<<"{\"bundle\":\"$work\"}" 2>&1
}
check "a container may have all the dies of the licensed cards" grep "^permitted: $dies GPUs" <(container_with $dies)
check "a container may not have one more" grep 'than the licence allows' <(container_with $((dies + 1)))
finish
