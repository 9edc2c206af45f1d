#!/usr/bin/env bash
# Names GPUs, denies and restores a licence, and replaces, reinstalls and retires. chip_operations.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
export DAYMARK_HOME=$work/first DAYMARK_HOST_NAME=first
ended() { for home in large second lost first; do DAYMARK_HOME=$work/$home daymark down >/dev/null 2>&1; done; }
trap 'ended; rm -rf "$work"' EXIT
on_second() { DAYMARK_HOME=$work/second DAYMARK_HOST_NAME=second "$@"; }
join() { on_second daymark up --detach --chips simulated:2 --join "$(daymark up token --json | jq -r .token)"; }
shows() { daymark chip show "$1" --json | jq -e "$2"; } # GPU FILTER
credentials_are() { daymark authority grants --dir "$DAYMARK_HOME/authority" --json | jq -e --argjson count "$1" '[.grants[] | select(.chip == "own")] | length == $count'; }
keys=$DAYMARK_HOME/law/keys

daymark up --detach --enforce --chips simulated:2 >/dev/null || exit 1
succeeds join
succeeds daymark admit --all

# Names.
eventually "a joined host reports its names" shows second/gpu1 '.host == "second" and .name == "gpu1" and .attestation'
eventually "so does the first machine" shows gpu0 '.host == "first" and .leaf.kind == "licence"'
old=$(daymark chip show second/gpu1 --json | jq -r .chip)
json 0 ".chip == \"$old\"" chip show "${old:0:12}"
json 0 '.host == "first" and .name == "gpu1"' chip show simulated-1
json 0 '[.items[].host] == ["second", "second"]' chip list --host second
json 2 '.error.name == "usage_wrong"' chip show second/gpu9
check "a joined host makes its own bundle" on_second daymark bundle make --chip simulated-1 --out "$work/bundle"
cp "$work/said" "$work/bundle.txt"
check "which names the serial number" grep -q 'serial number simulated-1' "$work/bundle.txt"

json 2 '.error.text | contains("already enrolled")' chip replace gpu0 second/gpu1

# A denial with each key used separately.
json 2 '.error.text | contains("evidence")' chip deny gpu1 --rule 'The fee is unpaid.'
json 0 '.state == "notice"' chip deny gpu1 --rule 'The fee is unpaid.' --evidence "$work/clock" --key "$keys/regulator.key"
case=$(jq -r .case "$work/answer")
json 2 '.error.text | contains("may answer until")' chip deny gpu1 --case "$case" --key "$keys/maker.key"
json 0 '.answer == "We dispute it."' chip deny gpu1 --case "$case" --answer 'We dispute it.' --key "$keys/owner.key"
json 0 '.state == "decided"' chip deny gpu1 --case "$case" --key "$keys/maker.key"
json 0 '.state == "denied"' chip deny gpu1 --case "$case" --key "$keys/regulator.key"
eventually "the next batch denies it" shows gpu1 '.leaf.kind == "denial" and .denial == "denied"'
check "and licenses the others" shows gpu0 '.leaf.kind == "licence"'
json 2 '.error.text | contains("--lift-restrictions")' chip retire gpu1
json 0 '.restored' chip restore gpu1
eventually "it is licensed again at once" shows gpu1 '.leaf.kind == "licence" and .denial == null'

# The second host loses its disk and joins again.
on_second daymark down >/dev/null
mv "$work/second" "$work/lost"
json 2 '.error.name == "usage_wrong"' chip reinstall second
succeeds join
reinstalled() { daymark chip reinstall second --json | jq -e '.admit | length == 2 and all(.enrolled)'; }
check "one command admits the new chip IDs" reinstalled
check "and releases the old ones" shows "$old" .released
json 0 ".chip != \"$old\" and (.released | not)" chip show second/gpu1

# At a terminal the GPUs are shown first, and nothing is signed without a yes.
answering n daymark chip retire first/gpu1
same "a refusal ends the command" 2 $?
check "the GPU was shown" grep -q "About to release GPU first/gpu1 (serial number simulated-1" "$work/terminal"
check "and is not released" shows first/gpu1 '.released | not'
check "a yes signs" answering y daymark chip retire first/gpu1 --key "$keys/owner.key"
check "the proposal" grep -q "Proposed to release" "$work/terminal"
check "--yes does not ask" answering n daymark chip retire first/gpu1 --key "$keys/owner.key" --yes

# Without a quorum the release is a proposal, and repeating the command adds to it.
json 0 '.orders[0].submitted == false' chip retire --host second --key "$keys/owner.key"
proposal=$(jq -r '.orders[0].id' "$work/answer")
check "the host keeps its credential meanwhile" credentials_are 2
json 0 ".orders[0] | .submitted and .id == \"$proposal\"" chip retire --host second --key "$keys/maker.key"
# A restart makes the host fetch its orders now instead of within a minute.
on_second daymark down >/dev/null
on_second daymark up --detach >/dev/null 2>&1
eventually "its credential ends when its GPUs have confirmed the release" credentials_are 1

# The GPUs of a host apply one after another, and `up` returns only when all have.
succeeds env DAYMARK_HOME="$work/large" DAYMARK_HOST_NAME=large daymark up --detach --chips simulated:16 --join "$(daymark up token --json | jq -r .token)"
json 0 '.chips | length == 16' admit
# shellcheck disable=SC2119
finish
