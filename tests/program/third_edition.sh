#!/usr/bin/env bash
# A fleet moves to the third edition, and its restrictions then outlive amendments and new chip IDs.
# third_edition.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2317 # checks.sh calls functions by name
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
export DAYMARK_HOME=$work/hub DAYMARK_HOST_NAME=hub
dm() { daymark --clock-file "$work/clock" "$@"; }
on_node() { DAYMARK_HOME=$work/node DAYMARK_HOST_NAME=node "$@"; }
trap 'on_node daymark down >/dev/null 2>&1; daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
keys=$DAYMARK_HOME/law/keys
echo "The GPU was not found at its site." >"$work/evidence"
deny() { succeeds dm chip deny "$1" --rule "It must stay on site." --evidence "$work/evidence" --answer Agreed.; }
propose() { succeeds dm order draft "$@" --reason review --propose; }
is_waiting() { dm admit --json | jq -e '.chips | length == 2 and all(.host | startswith("node/"))'; }
join_node() {
  succeeds on_node dm up --detach --join "$(dm up token --json | jq -r .token)" --chips simulated:2
  eventually "the host asks to join" is_waiting
}

check "a fleet of the second edition starts" dm up --detach --enforce --edition 2 --chips simulated:3 || exit
join_node
succeeds dm admit --all
advance_clock 4d --step 1d
json 0 '.healthy and (.advice | length == 1 and (.[0] | contains("daymark charter upgrade")))' doctor

# The operator's restoration of the second edition stays in effect, and the other denial continues.
deny gpu1
deny gpu2
succeeds dm chip restore gpu2
succeeds dm gate approve /bin/true --out "$work/programs"
succeeds dm order draft policy --programs "$work/programs" --propose
propose suspend --chip gpu0 --for 14d
json 0 '.binds_at != null and (.changes | any(.member == "edition" and .after == "3"))' charter upgrade
advance_clock 4d --step 1d
json 0 '.changes == []' charter upgrade
json 0 '[.chips[].state] == ["suspended", "lapsed", "licensed"]' status
json 0 '.reason == "gov_denied" and .denial == "It must stay on site."' status --chip gpu1

# One party can't end a denial, and a restoration lifts no suspension.
deny gpu0
json 0 '.restored == false and .order.needed != ""' chip restore gpu1 --key "$keys/owner.key"
json 0 '.restored' chip restore gpu1 --key "$keys/maker.key"
json 0 '.restored' chip restore gpu0
advance_clock 1h
json 0 '[.chips[].state] == ["suspended", "licensed", "licensed"] and all(.chips[]; .denial == "")' status

# Each party has its own case, with a bounded deadline.
case=(chip deny gpu2 --evidence "$work/evidence")
json 2 '.error.text | startswith("--answer-within")' "${case[@]}" --rule One. --answer-within 31d --key "$keys/owner.key"
json 0 '.other_cases == []' "${case[@]}" --rule One. --key "$keys/owner.key"
json 0 '.rule == "Two." and (.other_cases | length == 1)' "${case[@]}" --rule Two. --key "$keys/regulator.key"
json 3 '.error.text | contains("already has an open case")' "${case[@]}" --rule Three. --key "$keys/owner.key"
id=$(dm chip deny --json | jq -r '.items[-1].case')
succeeds dm chip deny gpu2 --case "$id" --answer No. --key "$keys/owner.key"
answering n daymark --clock-file "$work/clock" chip deny gpu2 --case "$id" --key "$keys/maker.key"
check "a signer is told of the stop, and asked" grep -zq 'a denial begins for hub/gpu2. This lasts until.*Sign? ' "$work/terminal"
json 0 '.finding == null' chip deny gpu2
json 0 '.restored' chip restore gpu2
json 0 '.items == []' chip deny

# A reinstalled host keeps its GPUs' restrictions, and the policy from before the amendment.
propose suspend --chip node/gpu0 --for 14d
suspension=$(dm chip show node/gpu0 --json | jq -r '.orders | map(select(.kind == "suspend"))[-1].hash')
deny node/gpu1
advance_clock 4d --step 1d
appeal=$(dm order appeal "$suspension" --key "$keys/owner.key" --text No. --json | jq -r .hash)
succeeds on_node dm uninstall --yes --discard-data
join_node
json 0 '[.chips[].warning] | any(contains("starts with suspension")) and any(contains("starts with the denial")) and
  all(contains("starts with policy"))' admit --all
advance_clock 1h
on_node json 0 '[.chips[].state] == ["suspended", "lapsed"] and .problems == []' status
succeeds on_node dm bundle make --chip gpu0 --out "$work/gpu0.bundle"

# A confirmation must name the suspended GPU, and then does what its signers are told.
confirm=(order draft suspend --confirms "$appeal" --reason upheld --propose)
json 3 '.error.text | contains("name the GPUs of the suspension")' "${confirm[@]}"
json 3 '.error.text | contains("is not for the GPU")' "${confirm[@]}" --chip gpu2
json 0 '.order.consequences.changes | any(.after == "suspended")' "${confirm[@]}" --chip "$(on_node dm status --json | jq -r '.chips[0].chip')"
promised=$(jq -r '[.order.consequences.changes[] | select(.after == "suspended")][-1].until' "$work/answer")
advance_clock 1h
on_node json 0 ".suspended_until == \"$promised\"" status --chip gpu0

# An amendment ends what it names. The new GPUs get their licences.
json 3 '.error.text | contains("which is no suspension")' charter amend "$work/next" --end-restriction "${suspension:0:56}00000000" --submit
json 0 '.consequences.changes | any(.before == "suspended")' charter amend "$work/next" --end-restriction "$suspension" --submit
advance_clock 4d --step 1d
on_node json 0 '[.chips[].state] == ["licensed", "lapsed"]' status
check "the policy was carried" grep -q gov_program <(on_node dm gate run --chip gpu0 --gpus 1 -- /bin/sleep 0 2>&1)
succeeds on_node dm gate run --chip gpu0 --gpus 1 --programs "$work/programs" -- /bin/true

# A lower allowance counts down like any stricter term, and `why` has the governor's dates.
edit_terms() { jq "$1" "$DAYMARK_HOME/terms.json" >"$work/terms" && mv "$work/terms" "$DAYMARK_HOME/terms.json"; } # FILTER
edit_terms '.allowance_teraops = 1000000'
advance_clock 12h --step 6h
json 0 '.queued.allowance_teraops == "1000000" and (.queued.not_before[:16] as $start |
  .future.changes | any(.what == "allowance_cap_teraops" and .from[:16] == $start))' why gpu2
edit_terms '.cluster_max = 2'
advance_clock 1h
advance_clock 12h --step 6h
json 0 '.queued.not_before[:16] as $start | .future.changes | any(.what == "cluster_max" and .from[:16] == $start)' why gpu2
finish
