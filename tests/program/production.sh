#!/usr/bin/env bash
# A trial becomes a production fleet, and a party replaces a lost key. production.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
export DAYMARK_HOME=$work/homes/fleet
signer=
ended() {
  [ -z "$signer" ] || kill "$signer"
  for home in "$work"/homes/*; do daymark down --dir "$home" >/dev/null 2>&1 & done
  wait
}
trap 'ended; rm -rf "$work"' EXIT
dm() { daymark --clock-file "$work/clock" "$@"; }
as() { DAYMARK_HOME=$work/parties/$1 "${@:2}"; } # PARTY COMMAND…
keys=$work/keys
production=(up production --parties "$work/public" --out "$work/parties")

check "a trial starts" dm up --detach --enforce --chips simulated:1 || exit
mkdir "$work/public"
json 1 '[.checklist[] | select(.met | not) | .item] == ["owner", "maker", "regulator", "authority", "witnesses", "mirrors", "beacons"]' \
  "${production[@]}"
for party in owner maker regulator authority; do daymark keygen $party --spare --out "$keys" >/dev/null; done
cp "$keys"/*.pub "$work/public"
number=0
for role in witness witness witness mirror mirror beacon beacon beacon beacon; do
  number=$((number + 1))
  check "a $role joins" dm up --detach --dir "$work/homes/$number" --as $role --join "$(dm up token --as $role --json 2>/dev/null | jq -r .token)"
done

json 0 '.ready and .binds_at == null and any(.changes[]; .member == "trial")' "${production[@]}" --check
json 0 '.ready and any(.checklist[]; .item == "profile")' "${production[@]}" --check --profile owner-controlled
json 1 '.ready == false' "${production[@]}" --profile owner-controlled --silence lapse
cp "$DAYMARK_HOME/terms.json" "$work/terms.json"
jq '.fence = {faults: 0, alternatives: [{needed: 1, clauses: [{beacon: 0, rtt_us: 13000}]}]}' "$work/terms.json" >"$DAYMARK_HOME/terms.json"
json 1 '[.checklist[] | select(.met | not) | .item] == ["geofence"] and .binds_at == null' "${production[@]}"
json 0 '.charter and .binds_at == null' "${production[@]}" --save-charter "$work/next.charter"
cp "$work/terms.json" "$DAYMARK_HOME/terms.json"
json 3 '.error.name == "order_signer_unknown" and (.error.text | contains("The order") | not)' "${production[@]}" --key "$keys/owner.key"
check "neither changed anything" test ! -e "$work/parties" -a ! -e "$DAYMARK_HOME/law/handover.json"
json 0 '.binds_at != null' "${production[@]}"
json 0 ".binds_at == $(jq .binds_at "$work/answer")" "${production[@]}"
json 0 '.helpers == [] and (.admitted | length == 9)' admit
DAYMARK_HOME=$work/parties/authority daymark --clock-file "$work/clock" signer run --key "$keys/authority.key" \
  --rules "$work/parties/authority/rules.json" --poll-ms 100 2>"$work/signer.log" &
signer=$!

advance_clock 74h
eventually "the new key signs licences" grep -q "has been issued" "$work/signer.log"
eventually "the old keys are deleted" test ! -e "$DAYMARK_HOME/law/handover.json" -a ! -e "$DAYMARK_HOME/law/keys/owner.key"
as regulator json 0 '.revision == 2 and .trial == false and .keys[0].party == "regulator"' charter export "$work/fleet.charter" --key "$keys/regulator.key"
json 0 '.fair and .not_independent == null' charter check "$work/fleet.charter"
json 0 '.helpers == []' admit
json 0 '.ready and .changes == []' "${production[@]}"
json 0 '.ready and .changes == []' up production --check
json 0 '.not_independent == ["near"]' charter amend "$work/near.charter" --beacon "near=near,$DAYMARK_HOME/law/keys/beacon.pub,0,0"

# The owner signs with its spare key, and the maker completes the quorum.
daymark keygen owner --out "$work/new" >/dev/null
as owner json 2 '.error.text | contains("not for maker")' charter replace-key maker "$work/new/owner.pub" --key "$keys/owner.key"
as owner json 0 '.binds_at == null and .proposal != null' charter replace-key owner "$work/new/owner.pub" --key "$keys/owner-spare.key"
as maker json 0 '.' inbox sign "$(jq -r .proposal "$work/answer")" --key "$keys/maker.key"
DAYMARK_HOME=$work/homes/1 json 0 '.revision == 2 and .next_binds_at != null' charter export "$work/fleet.charter"
finish
