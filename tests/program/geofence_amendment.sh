#!/usr/bin/env bash
# A geofence keeps its zone while its beacon is replaced. geofence_amendment.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2317 # checks.sh calls functions by name
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
export DAYMARK_HOME=$work/homes/fleet
ended() {
  for home in "$work"/homes/*; do daymark down --dir "$home" >/dev/null 2>&1 & done
  wait
}
trap 'ended; rm -rf "$work"' EXIT
dm() { daymark --clock-file "$work/clock" "$@"; }
gpu_is() { dm status --chip gpu0 --json | jq -e "$1"; }                   # FILTER
edit() { jq "${@:2}" "$1" >"$work/edited" && mv "$work/edited" "$1"; }    # FILE JQ-ARGUMENT…
use_fence() { edit "$terms" --slurpfile fence "$1" ".fence = \$fence[0]"; } # FILE
join_beacon() {                                                           # HOME LOCATION : prints its name
  dm up --detach --dir "$work/homes/$1" --as beacon --location "$2" --join "$(dm up token --as beacon --json | jq -r .token)" --json >/dev/null
  until_true is_waiting && dm admit --json | jq -r '.helpers[0].name'
} 2>/dev/null
is_waiting() { dm admit --json | jq -e '.helpers != []'; }
terms=$DAYMARK_HOME/terms.json
keys=$DAYMARK_HOME/law/keys
# The path model expects 6% of the round trips to a single unmeasured beacon to be too slow.
compile=(fence compile --fleet --not-country CN --fail-at-most 10)

check "a fleet starts" dm up --detach --chips simulated:1 --location 1.35,103.82 || exit
succeeds tests/await-short-round-trips.sh --clock-file "$work/clock"
check "a geofence is compiled" dm "${compile[@]}" --out "$work/fence.json"
check "it names its zone and its beacon" jq -e 'keys == ["alternatives", "faults"] and
  (.alternatives[0] | .zone.name == "not in CN" and .clauses[0].beacon == 0 and (.clauses[0].key | length) == 64)' "$work/fence.json"
old=$(dm charter show "$DAYMARK_HOME/law/fleet.charter" --json 2>/dev/null | jq -r 'first(.. | .beacons? // empty)[0].name')
far=$(join_beacon far 31.23,121.47)

# The terms count although the authority does not issue licences yet.
jq '{validity_s: 604800, allowance_teraops: 100000000000, fence: .}' "$work/fence.json" >"$terms"
json 3 '.error.text | contains("(not in CN) is in the licence terms, and")' admit "$far" --replace "$old"
echo '{"validity": {"least": "1d", "most": "7d"}, "allowance_teraops": {"least": 1, "most": 100000000000},
  "cluster": {"least": 1, "most": 8}, "fence": "required"}' >"$DAYMARK_HOME/rules.json"
succeeds dm down
succeeds dm up --detach --enforce
eventually "the geofence is announced" gpu_is .queued.fenced

# Signers see the zone.
json 0 '.leaves[0].terms | .fenced and .geofence.zone == "not in CN" and .geofence.zone_proven' order batch "$terms" --out "$work/batch.order"
json 0 '.leaves[0].terms.geofence.zone == "not in CN"' order leaves "$work/batch.order"
json 0 '.order.review | test("inside its geofence \\(.*: not in CN\\)")' order sign "$work/batch.order" --key "$keys/authority.key"
jq '.fence.alternatives[0].clauses[0].rtt_us *= 3' "$terms" >"$work/wide.json"
json 0 '.leaves[0].terms.geofence.zone_proven == false' order batch "$work/wide.json" --out "$work/wide.order"

# Every command that proposes the amendment refuses it.
json 3 '.error.text | contains("announced to 1 GPU")' admit "$far" --replace "$old"
json 0 '.charter' admit "$far" --replace "$old" --save-charter "$work/far.charter"
refused locate_fence_amendment order draft amend --new-charter "$work/far.charter" --out "$work/far.order"
refused locate_fence_amendment order draft amend --new-charter "$work/far.charter" --propose
succeeds daymark keygen moved --out "$work/moved"
refused locate_fence_amendment charter amend "$work/moved.charter" --beacon "$old=x,$work/moved/moved.pub,31.23,121.47" --submit
json 2 '.error.text | contains("rules.json")' admit "$far" --replace "$old" --end-fence
edit "$DAYMARK_HOME/rules.json" '.fence = "any"'
succeeds dm down
succeeds dm up --detach
json 0 '.ended_geofences | length == 1' order draft amend --new-charter "$work/far.charter" --out "$work/far.order" --end-fence
refused locate_fence_amendment order propose "$work/far.order"
json 0 '.submitted | not' order propose "$work/far.order" --key "$keys/owner.key" --end-fence
refused locate_fence_amendment inbox sign "$(jq -r .id "$work/answer")" --key "$keys/maker.key"
succeeds dm order sign "$work/far.order" --key "$keys/owner.key" --key "$keys/maker.key"
refused locate_fence_amendment order submit "$work/far.order"
json 1 '.fence == null and .next.holds == false' "${compile[@]}" --next-charter "$work/far.charter"
succeeds dm down --dir "$work/homes/far"
succeeds dm admit --decline "$far"

# A beacon nearby can take over, and the GPU stays inside the zone throughout.
near=$(join_beacon near 1.3,103.9)
json 0 '.charter' admit "$near" --replace "$old" --save-charter "$work/near.charter"
json 0 '.next.holds and (.fence.alternatives | length == 2)' "${compile[@]}" --next-charter "$work/near.charter" --out "$work/both.json"
advance_clock 73h --step 25h
use_fence "$work/both.json"
refused locate_fence_amendment admit "$near" --replace "$old"
advance_clock 25h
eventually "the new geofence is announced" gpu_is '.licence.fenced and .queued.fenced'
json 0 '.binds_at and .ended_geofences == null' admit "$near" --replace "$old"
for day in 1 2 3 4; do
  advance_clock 25h
  eventually "the GPU is inside on day $day" gpu_is '.state == "licensed" and .fence == "inside"'
done
json 0 '.leaves[0].terms.geofence | .zone_proven and (.alternatives | length == 1)' order batch "$terms" --out "$work/after.order"

# The old file cannot be met any more, which is reported.
use_fence "$work/fence.json"
is_reported() { dm doctor | grep -q "cannot be met"; }
set +o pipefail
eventually "doctor names the geofence" is_reported
set -o pipefail
use_fence "$work/both.json"

# An explicit end takes the geofence out of the licences.
json 0 '.binds_at and (.ended_geofences | length > 0)' charter amend "$work/moved.charter" \
  --beacon "$near=x,$work/moved/moved.pub,31.23,121.47" --submit --end-fence
advance_clock 25h
eventually "the GPU has no geofence" gpu_is '.state == "licensed" and .fence == "none" and .queued == null'
# shellcheck disable=SC2119
finish
