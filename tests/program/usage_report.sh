#!/usr/bin/env bash
# Usage by job, user and account: stated, signed, checked by a stranger, shown in part. usage_report.sh SOURCE_DIR PROGRAM_DIR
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
for gpu in a b; do printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-$gpu" "serial $gpu" "watts 400" "busy 97" "tensor 50" "clock 1700"; done >"$DAYMARK_FAKE_NVML"
printf '%s\n' SLURM_JOB_ID=7 SLURM_JOB_GPUS=0 SLURM_JOB_USER=ada SLURM_JOB_ACCOUNT=physics SLURM_JOB_PARTITION=main >"$DAYMARK_JOBS/slurm-7"
printf '%s\n' SLURM_JOB_ID=8 SLURM_JOB_GPUS=1 >"$DAYMARK_JOBS/slurm-8"
LD_LIBRARY_PATH=$fakes daymark --clock-file "$work/clock" up --detach --json >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
advance_clock 2m --step 1m
rm "$DAYMARK_JOBS/slurm-7"
advance_clock 2m --step 1m
json 0 '["slurm:7", "slurm:8", ""] - [.lines[].job] == []' usage report --by job

# Lines by any mix of names; what no label tells is there too.
json 0 '.proven and ([.lines[] | select(.job == "slurm:7") | [.user, .account, .partition]] == [["ada", "physics", "main"]])' \
  usage report --by job,user,account,partition
json 0 '([.lines[].user] | contains(["?", "ada"])) and ([.lines[].joules] | add) == .total.joules and ([.chips[].totals.joules] | add) == .total.joules' \
  usage report --by user
printf '%s\n' 'User|JobIDRaw|Account' 'eve|7|other' '=grace|8|chem' >"$work/sacct"
json 0 '[.lines[].account] | contains(["chem", "physics"]) and (contains(["other"]) | not)' usage report --by account --sacct "$work/sacct"
json 3 '.error.name == "accounting_header"' usage report --sacct "$work/clock"
json 2 .error usage report --by colour
json 3 '.error.name == "file_not_opened"' usage report --labels "$work/none"

# The files of a report, and a stranger who has them alone.
by=month,job,user,account
json 0 .proven usage report --by $by --sacct "$work/sacct" --csv "$work/report.csv" --html "$work/report.html" --sign "$work/report.proof"
check "a spreadsheet gets text" grep -q ",'=grace," "$work/report.csv"
check "the page has the account" grep -q "<td>physics</td>" "$work/report.html"
ids=$(daymark chip list --json | jq -r '[.items[].chip] | join(",")')
stranger() { # STATUS FILTER ARGUMENT… of usage check
  local home=$DAYMARK_HOME
  DAYMARK_HOME=$work/nowhere
  json "$1" "$2" usage check "${@:3}"
  DAYMARK_HOME=$home
}
stranger 3 '.result == "consistent" and .proven and .basis.sources == ["unknown_signer"]' "$work/report.proof"
stranger 0 '.result == "verified" and .chips[0].level == "L1"' "$work/report.proof" --chip "$ids" --by $by --csv "$work/again.csv"
check "unsigned columns are named" grep -q 'accounts and partitions are not signed' <(daymark usage check "$work/report.proof" --by account)
check "the stranger gets the same lines" cmp "$work/report.csv" "$work/again.csv"
stranger 3 '.result == "consistent"' "$work/report.proof" --chip "${ids%%,*}"
stranger 0 '.basis | .strength == "not_shown" and .proved == 0 and .reported == .asked - 1 and .sources == ["host"]' \
  "$work/report.proof" --chip "$ids,00000000000000000000000000000001"
cp "$work/report.proof" "$work/changed.proof"
flip_byte "$work/changed.proof" 200
stranger 1 '.result == "refused" and .reason.name' "$work/changed.proof"
stranger 1 '.reason.name | startswith("cbor_")' "$work/report.csv"

# One job alone: its records, and of the others no more than sums.
json 0 '.labels == 0' usage open --job slurm:7 --out "$work/job.proof"
stranger 3 '(.lines | length) == 1 and (.lines[0].job | test("^[0-9a-f]{32}$")) and .chips[0].complete == false' "$work/job.proof" --by job
json 0 '.labels == 1' usage open --job slurm:7 --with-label --out "$work/named.proof"
stranger 3 '.lines[0].user == "ada"' "$work/named.proof" --by job,user
json 0 '.records == 1' usage open --chip gpu1 --number 0 --out "$work/one.proof"
json 3 '.error.name == "usage_proof_empty"' usage open --job slurm:99 --out "$work/none.proof"
finish
