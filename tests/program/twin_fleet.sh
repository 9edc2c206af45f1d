#!/usr/bin/env bash
# A fleet over days, with ideal and with real signatures. twin_fleet.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home
. tests/program/checks.sh
echo 0 >"$work/clock"
trap 'rm -rf "$work"' EXIT
cat >"$work/plan.json" <<'END'
{"seed": 3, "chips": 8, "chips_a_hall": 4, "span_s": 172800, "renewal_s": 14400, "validity_s": 43200, "grace_s": 86400,
 "wear": {"restarts_a_year": 100}, "hands": [{"conduct": "stolen", "share": 0.3}]}
END

# The same plan, whoever signs: the program beside has ideal signatures, this one real ones.
json 0 '.ideal_signatures and .honest.chips < 8 and (.others | length) > 0' twin fleet --plan "$work/plan.json"
jq -c 'del(.ideal_signatures)' "$work/answer" >"$work/ideal"
json 0 '.ideal_signatures | not' twin fleet --plan "$work/plan.json" --real-signatures
jq -c 'del(.ideal_signatures)' "$work/answer" >"$work/real"
if cmp -s "$work/ideal" "$work/real"; then pass; else
  fail "ideal and real signatures give different outcomes"
fi

# The usual fleet, its plot, and one hall of it again.
json 0 '(.load | length) == 24 and .breaches == [] and (.summary | startswith("In a simulation of 60 GPUs"))' \
  twin fleet --chips 60 --days 1 --svg "$work/load.svg"
json 0 '.plan.only == 7 and .honest.hours > 0' twin fleet --chips 60 --days 1 --only 7
if grep -q "GPUs running" "$work/load.svg"; then pass; else
  fail "no plot"
fi

refused twin_plan twin fleet --only 60 --chips 60 --days 1
refused json_malformed twin fleet --plan "$work/load.svg"
finish
