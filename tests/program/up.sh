#!/usr/bin/env bash
# One command governs a machine: up, its parts, its limits, and what commands know of it. up.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
up() { daymark --clock-file "$work/clock" up --detach "$@" --json; }
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
parts_of() { pgrep -f -- "$DAYMARK_HOME/" | wc -l; }
all_are() { daymark --clock-file "$work/clock" status --json 2>/dev/null | jq -e --arg state "$1" '[.chips[].state] == [$state, $state]'; }

# A first start: two chips under a trial that observes.
up --chips simulated:2 --location 1.35,103.82 >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
check "what up says" jq -e '.trial and .limited_from == null and (.chips | length) == 2 and (.fingerprint | length) == 64' "$work/up"
check "both observe" all_are observing
json 0 '.chips | map(.name) == ["gpu0", "gpu1"]' status --check
json 0 '.state == "observing"' status --chip gpu1
chip=$(jq -r '.chips[1].chip' "$work/up")
json 0 '.state == "observing"' why "${chip:0:6}"
json 2 '.error.text | test("gpu0, gpu1")' why gpu7
json 0 '.items | length == 2' chip list
json 0 '.verdict == "ran"' gate run --json -- /bin/true
daymark gate run --pass-status -- /bin/sh -c 'exit 7' 2>/dev/null
check "the program's own status" test $? = 7

json 2 '.error.text | test("--reason")' order draft suspend --chip gpu0 --for 12h --out "$work/x.order"
json 0 '.order | length == 64' order draft suspend --chip gpu0 --for 12h --reason review --out "$work/x.order"

# What was decided stays, and two don't run in one folder.
json 3 '.error.name == "folder_locked"' up
check "the folder stays with its user" test "$(stat -c %a "$DAYMARK_HOME/law/keys")" = 700

# A part that dies comes back.
kill -9 "$(pgrep -f "beacon serve.*$DAYMARK_HOME")"
check "a dead part is told" until_true grep -q "beacon exited with status 137" "$DAYMARK_HOME/log/up.log"
check "and comes back" until_true pgrep -f "beacon serve.*$DAYMARK_HOME"

# It ends whole, whichever way, and goes on.
json 0 '.running == false' down
check "nothing is left" test "$(parts_of)" = 0
json 3 '.error.name == "installation_other"' up --chips simulated:3
json 3 '.error.name == "installation_other"' up --location 1.36,103.82
check "status says that it is down" grep -q '^Daymark is not running' <(daymark status)
up --chips simulated:2 --location 1.35,103.82 >"$work/again" 2>/dev/null
check "the same chips" test "$(jq -c .chips "$work/again")" = "$(jq -c .chips "$work/up")"
kill -9 "$(cat "$DAYMARK_HOME/process")"
none_left() { [ "$(parts_of)" = 0 ]; }
check "a killed supervisor leaves nobody behind" until_true none_left

# Limits begin N after the first licence was logged; until then they are noted.
up --enforce >"$work/enforced" 2>/dev/null
# shellcheck disable=SC2016 # jq's own
check "the date of the limits" jq -e --arg soon "$(date -u -d '71 hours' +%FT%TZ)" --arg late "$(date -u -d '73 hours' +%FT%TZ)" \
  '.limited_from > $soon and .limited_from < $late' "$work/enforced"
json 0 '.verdict == "ran"' gate run --chip gpu0 --world 99 --json -- /bin/true
json 0 '[.refusals[].name] == ["gov_cluster"]' status --chip gpu0
advance_clock 36h
check "they go on observing" all_are observing
advance_clock 37h
check "then they are licensed" all_are licensed
json 1 '.reason.name == "gov_cluster"' gate run --chip gpu0 --world 99 --json -- /bin/true
json 0 '.verdict == "ran"' gate run --chip gpu0 --json -- /bin/true

# The table shows both an announced suspension and the end of the licence.
keys=$DAYMARK_HOME/law/keys
json 0 '.order | length == 64' order draft suspend --chip gpu1 --for 4d --reason review --out "$work/y.order"
json 0 'has("error") | not' order sign "$work/y.order" --key "$keys/maker.key" --key "$keys/regulator.key"
json 0 'has("error") | not' order submit "$work/y.order"
is_announced() { daymark --clock-file "$work/clock" --lang en status | grep '^gpu1 .*suspension takes effect in [0-9]' | grep 'licence ends in [0-9]'; }
check "the suspension is shown" until_true is_announced
json 0 '.order | length == 64' order draft resume --chip gpu1 --reason "review ended" --out "$work/z.order"
json 0 'has("error") | not' order sign "$work/z.order" --key "$keys/owner.key" --key "$keys/regulator.key"
json 0 'has("error") | not' order submit "$work/z.order"

# A party's keys go to their owner, and the old ones only once that binds.
for name in owner owner-spare maker; do daymark keygen "$name" --out "$work/new" >/dev/null; done
old=$DAYMARK_HOME/law/keys/owner
json 0 '.party == "owner"' up handover owner "$work/new/owner.pub" "$work/new/owner-spare.pub"
json 3 '.error.name == "installation_other"' up handover maker "$work/new/maker.pub"
advance_clock 36h
check "the old key counts until then" test -e "$old.key" -a -e "$old-spare.key"
advance_clock 40h
gone() { [ ! -e "$old.key" ] && [ ! -e "$old-spare.key" ]; }
check "then it is deleted" gone
check "and the chips work on" until_true all_are licensed

# Proof for strangers, who learn that it is a trial.
json 0 '.bytes > 1000' bundle make --chip "$chip" --out "$work/chip.bundle"
json 0 '.verdict == "verified" and .trial and all(.statements[]; .strength == "reported")' verify "$work/chip.bundle" --trust "$(jq -r .fingerprint "$work/up")"
json 0 '.running == false' down
finish
