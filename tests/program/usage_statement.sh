#!/usr/bin/env bash
# Statements: turning collection on, keys, options, prices, damaged proofs and a restored authority. usage_statement.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
source_dir=$1
PATH=$2:$PATH
work=$(mktemp -d)
cd "$work" || exit
export DAYMARK_HOME=$work/home DAYMARK_FAKE_NVML=$work/gpus DAYMARK_JOBS=$work/jobs LD_LIBRARY_PATH=$2/../../fakes
unset DAYMARK_CREDENTIAL
# shellcheck source=tests/program/checks.sh
. "$source_dir/tests/program/checks.sh"
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
year=$(($(date -u +%Y) + 1))
echo $(($(date -u -d "$year-06-30T22:50:00Z" +%s%3N) - $(date -u +%s%3N))) >clock
mkdir jobs
printf '%s\n' gpu "name NVIDIA H100 80GB HBM3" "uuid GPU-a" "serial a" "watts 400" "busy 90" \
  gpu "name NVIDIA L40S" "uuid GPU-b" "serial b" "watts 60" "busy 0" >gpus
job() { printf '%s\n' "SLURM_JOB_ID=$1" "SLURM_JOB_GPUS=$2" "SLURM_JOB_USER=user$1" "SLURM_JOB_ACCOUNT=$3" >"jobs/slurm-$1"; }
job 1 0 biology
job 2 0 '=<b>climate'
job 3 1 biology
start() { succeeds daymark --clock-file clock up --detach --chips detect; }
june=(usage statement --month "$year-06")
hours() { echo "([.lines[] | select($1) | .gpu_seconds] | add / 3600 | . > $2 - 0.03 and . < $2 + 0.03)"; } # CONDITION HOURS

# A fleet of an earlier release has no setting, and sends nothing until its operator turns collection on.
start
fingerprint=$(jq -r .fingerprint home/client/context.json)
daymark down >/dev/null
rm -rf home/usage.collection home/client/usage.{key,pub} home/chips/*/summaries
python3 -c 'import sqlite3; db = sqlite3.connect("home/authority/authority.db"); db.execute("DELETE FROM documents WHERE kind > 22"); db.commit()'
start
advance_clock 20m
check "nothing is summarised" test ! -e home/chips/gpu0/summaries
json 2 '.error.text | contains("daymark usage collect")' "${june[@]}"
json 2 '.error.text | contains("owner")' usage collect --key home/law/keys/maker.key
json 0 .collecting usage collect
advance_clock 40m
json 3 "(.complete | not) and (.summary | contains(\"had not ended\")) and $(hours '.account == "biology"' 1.5)" "${june[@]}"
json 0 '.lines | map(select(.job == "slurm:3"))[0] | .utilisation == 0 and .idle_seconds > 3400' usage report --by job
advance_clock 15m

# The files, with prices as a spreadsheet saves them.
printf 'Prices\r\nModel;Price;Currency\r\nh100;2,40;EUR\r\nL40S;1,20;EUR\r\n' >prices.csv
json 0 ".complete and .cost > 4.1 and .cost < 4.25 and $(hours '.model == "NVIDIA L40S"' 1.16)
  and (.lines | map(select(.job == \"slurm:1\"))[0] | .utilisation > 0.89 and .idle_seconds == 0)" \
  "${june[@]}" --by account,job,model,host --prices prices.csv --out june
check "a spreadsheet gets text" grep -q ",'=<b>climate," june.csv june.focus.csv
check "the page gets text" grep -q '<td>=&lt;b&gt;climate</td>' june.html
check "the authority has no names" bash -c '! grep -rqa "biology\|user1" home/authority'
json 0 "$(hours '.state == "allocated"' 0.32)" "${june[@]}" --time-zone Europe/London --out june
check "no file of the earlier statement remains" test ! -e june.focus.csv
json 2 '.error.text | contains("the account biology has")' "${june[@]}" --account Biology
json 0 '.fleet.gpus == 0' "${june[@]}" --time-zone +08:00
echo H100,2,EUR | cat <(echo model,price,currency) - >few.csv
json 3 '.error.text | contains("NVIDIA L40S")' "${june[@]}" --prices few.csv --out partial
check "a failure leaves no files" test -z "$(find . -name 'partial*')"
refused file_exists "${june[@]}" --prices prices.csv --out prices
for wrong in "--month 06/$year" "--month $year-06 --time-zone Berlin" "--from $year-06-02 --to $year-06-01" "--month $year-08" "--month $year-06 --by colour" ""; do
  # shellcheck disable=SC2086 # several words
  json 2 .error usage statement $wrong
done

# The customer has only the proof and the fingerprint.
json 0 '.account == "biology"' "${june[@]}" --account biology
proof=usage-$year-06-biology.proof
customer() { DAYMARK_HOME=$work/nowhere json "$1" "$2" usage check "${@:3}"; }
customer 0 '.result == "verified" and ([.lines[].job] == ["slurm:1", "slurm:3"])' "$proof" --trust "$fingerprint" --csv again.csv
check "the customer gets the same lines" cmp again.csv "usage-$year-06-biology.csv"
json 0 '.result == "verified"' verify "$proof" --trust "$fingerprint"
customer 3 '.result == "consistent"' - <"$proof"
customer 1 '.result == "refused"' "$proof" --trust "$(printf '%064d' 0)"
LC_ALL=C sed 's/user3/user4/' "$proof" >changed.proof
customer 1 ".entry | endswith(\"/gpu1 on $year-06-30\")" changed.proof --trust "$fingerprint"
head -c -40 "$proof" >short.proof
customer 1 '.entry | startswith("item ")' short.proof --trust "$fingerprint"
json 0 '.alarms == []' log monitor --once --charter home/law/fleet.charter --log-url "$(jq -r .authority home/client/context.json)" --dir monitor

# Hosts send everything again for a new key, and for an authority that has lost it.
daymark keygen billing --out . >/dev/null
json 0 .collecting usage collect --recipient billing.pub
advance_clock 1m
refused seal_not_opened "${june[@]}"
json 0 .complete "${june[@]}" --usage-key billing.key
daymark down >/dev/null
python3 -c 'import sqlite3; db = sqlite3.connect("home/authority/authority.db"); db.execute("DELETE FROM documents WHERE kind > 22"); db.commit()'
start
advance_clock 2m
json 0 ".complete and $(hours '.account == "biology"' 1.74)" "${june[@]}" --usage-key billing.key

json 0 '.collecting | not' usage collect --off
advance_clock 0s
advance_clock 30m
json 3 '.time.unmetered_seconds > 3500' usage statement --month "$year-07" --usage-key billing.key

# The host's own proof has what it did not send.
succeeds daymark usage export --out host.proof
july=(usage statement --month "$year-07" --usage-key billing.key --include host.proof)
json 3 ".time.unmetered_seconds < 300 and $(hours '.account == "biology"' 0.95)" "${july[@]}"
check "the operator still learns that collection is off" grep -q "turned off" err
json 3 .account "${july[@]}" --account biology --out july
check "an account's part of it names nobody else" bash -c '! grep -qa "climate\|user2" july.proof'
customer 3 ".result == \"verified\" and $(hours true 0.95)" july.proof --trust "$fingerprint"
json 3 '.error.text | contains("prices.csv")' "${july[@]}" prices.csv
finish
