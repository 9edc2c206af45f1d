#!/usr/bin/env bash
# Charters from the source to the amendment, and the drafts of orders that signers check.
#   charters.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1"
PATH=$2:$PATH
work=$(mktemp -d)
out=$work
. script/demo-parts.sh
trap stop_all EXIT
set_clock 2026-03-01T00:00:00Z
. tests/program/checks.sh
make_keys
make_charter >/dev/null
fleet=$work/fleet.charter
key() { echo "$work/keys/$1.key"; }
source_with() { jq "$1" "$work/fleet.json" >"$work/changed.json"; } # FILTER

# The table, and what is refused for it: by the second edition alone.
source_with '.edition = 2 | del(.trial)'
json 0 '.bytes > 2000' charter new "$work/changed.json" --out "$work/second-edition.charter"
json 0 '.fair and .edition == 2 and .trial == false and .advice == [] and (.powers | map(.who) | index("owner") == 0)' \
  charter check "$work/second-edition.charter"
json 0 '.powers[] | select(.does | index("log")) | .silent[0] | .what == "unlogged" and .stands_alone and .after_s > 86400' \
  charter check "$work/second-edition.charter"
source_with '.edition = 2 | .beacons |= .[:3]'
json 1 '.fair == false and ([.findings[].name] | unique) == ["charter_beacons"]' charter new "$work/changed.json" --out "$work/none.charter"
succeeds test ! -e "$work/none.charter"
source_with 'del(.edition) | .beacons |= .[:3]'
json 0 .fingerprint charter new "$work/changed.json" --out "$work/first.charter"
json 0 '.fair and .findings == [] and .edition == 1 and ([.advice[].name] | index("charter_beacons") != null)' charter check "$work/first.charter"
source_with '.edition = 2 | .trial = true | .faults = 0 | .beacons |= .[:1]'
json 0 '.report.findings != [] and .report.trial' charter new "$work/changed.json" --out "$work/trial.charter"
json 0 '.fair == false and .trial' charter check "$work/trial.charter"
succeeds grep -q "^trial: proves nothing to others" <(daymark charter check "$work/trial.charter" 2>/dev/null)

# A new charter needs the owner for policies and firmware, and even a trial must be amendable.
without_owner='group g all maker regulator-a;quorum g'
for kind in policy firmware; do
  source_with ".quorums.$kind = \"${without_owner/;/\\n}\""
  json 1 '[.findings[].name] == ["charter_without_owner"]' charter new "$work/changed.json" --out "$work/none.charter"
  json 1 '[.findings[].name] == ["charter_without_owner"]' charter amend "$work/none.charter" --from "$fleet" --quorum "$kind=$without_owner"
done
for quorum in 'group g any owner maker;quorum g' 'quorum owner' 'quorum none'; do
  source_with ".edition = 2 | .trial = true | .quorums.amend = \"${quorum/;/\\n}\""
  json 1 'any(.findings[]; .name == "charter_quorum_unreachable")' charter new "$work/changed.json" --out "$work/none.charter"
  json 1 '.fair == false' charter amend "$work/none.charter" --from "$work/trial.charter" --quorum "amend=$quorum"
done
succeeds test ! -e "$work/none.charter"
# An earlier version made this charter. It is reported, and can still be used and amended.
earlier=tests/vectors/order/policy-without-owner.charter
json 0 '.fair == false and [.findings[].name] == ["charter_without_owner"]' charter check "$earlier"
json 0 .fingerprint charter amend "$work/kept.charter" --from "$earlier" --bound appeal=35h
json 0 .fair charter amend "$work/kept.charter" --from "$earlier" --quorum policy=default

# The owner-controlled profile gives a fair charter, and never overrides the source.
json 0 '.outside_control | .orders_need_owner == false and .powers[0].who == ["maker", "regulator-a", "regulator-b"]' charter check "$work/first.charter"
owned=(charter new "$work/changed.json" --profile owner-controlled --out "$work/owned.charter")
source_with .
json 2 '.error.text | contains("silence.action")' "${owned[@]}"
source_with '.silence.action = "observe" | .quorums.license = "group g any authority maker\nquorum g"'
json 2 '.error.text | contains("quorums.license")' "${owned[@]}"
succeeds test ! -e "$work/owned.charter"
source_with '.silence.action = "observe"'
json 0 .fingerprint "${owned[@]}"
json 0 '.fair and .trial == false and (.outside_control | .owner_controlled and (.summary | contains("trial") | not))' charter check "$work/owned.charter"
same "an outage is not said to stop such GPUs" 0 "$(daymark charter show "$work/owned.charter" | grep -c 'GPUs stop between')"
json 0 '.outside_control.owner_controlled == false' charter amend "$work/lapsing.charter" --from "$work/owned.charter" --silence lapse

# Nothing is destroyed, and no charter begins after its end.
cp "$fleet" "$work/older"
json 0 ".kept == \"$fleet.1\"" charter new "$work/fleet.json" --out "$fleet"
succeeds cmp "$fleet.1" "$work/older"
json 0 ".kept == \"$fleet.2\"" charter new "$work/fleet.json" --out "$fleet"
cp "$work/older" "$fleet"
source_with 'del(.edition) | .silence.sunset = "2026-02-28T00:00:00Z"'
refused charter_sunset charter new "$work/changed.json" --out "$work/none.charter"
succeeds test ! -e "$work/none.charter"

# The next revision.
json 0 '.changes | map(.member) == ["bounds.appeal", "revision", "silence.sunset"]' \
  charter amend "$work/next.charter" --from "$fleet" --sunset 2030-01-01 --bound appeal=35h
json 0 '.revision == 2 and .silence.sunset == "2030-01-01T00:00:00Z" and .bounds.appeal == "35h"' charter show "$work/next.charter"
json 0 '[.changes[].member] | index("parties.regulator-b.key") != null' charter amend "$work/keyed.charter" --from "$fleet" \
  --key "regulator-b=$work/keys/second-owner.pub" --spare "regulator-b=$work/keys/second-spare.pub" --remove-witness west \
  --witness "west=$(jq -r .witness_vkey "$work/log.example.json"),http://127.0.0.1:1"
json 1 '.findings[0].name == "charter_stop_before_notice"' charter amend "$work/none.charter" --from "$fleet" --bound grace=1s --bound time_age=1m
succeeds test ! -e "$work/none.charter"
json 2 '.error.name == "usage_wrong"' charter amend "$work/none.charter" --from "$fleet"
json 2 '.error.name == "usage_wrong"' charter amend "$work/none.charter" --sunset 2030-01-01
json 2 '.error.name == "usage_wrong"' charter amend "$work/none.charter" --from "$fleet" --bound notices=1d
refused charter_sunset charter amend "$work/none.charter" --from "$work/first.charter" --sunset 2026-03-01

# Drafts that no chip would take aren't made, and aren't signed.
start_witnesses
start_authority
law=(--authority "$authority")
json 0 '.changes | length == 2' charter amend "$work/asked.charter" "${law[@]}" --emergency-hours 6
as signer json 2 '.error.name == "usage_wrong"' order draft release "${law[@]}" --reason x --out "$work/r.order"
as signer json 2 '.error.name == "usage_wrong"' order draft suspend "${law[@]}" --reason x --for 12h --until 2026-05-01T00:00:00Z --out "$work/s.order"
as signer refused order_bounds order draft suspend "${law[@]}" --reason x --for 365d --out "$work/s.order"
as signer refused order_bounds order draft suspend "${law[@]}" --reason x --for 12h --expires 400d --out "$work/s.order"
succeeds test ! -e "$work/s.order"
daymark gate approve "$(command -v daymark)" --out "$work/programs.cbor" >/dev/null
as signer json 0 .order order draft policy "${law[@]}" --programs "$work/programs.cbor" --out "$work/p.order"
json 0 '.until == "2026-05-31T00:00:00Z" or (.until | startswith("2026-05-31"))' order show "$work/p.order" --charter "$fleet"
as signer json 0 .order order draft policy "${law[@]}" --programs "$work/programs.cbor" --until 2026-04-01T00:00:00Z --out "$work/p.order"
json 0 '.until == "2026-04-01T00:00:00Z"' order show "$work/p.order" --charter "$fleet"

# Firmware: two parties that built it.
head -c 4096 /dev/urandom >"$work/governor.bin"
built=(--built --version 12 --commit 4f1c2d)
json 0 '.reproduced and (.digest | length == 64)' firmware attest "$work/governor.bin" "${built[@]}" --key "$(key maker)" --out "$work/1.attestation"
json 0 .reproduced firmware attest "$work/governor.bin" "${built[@]}" --key "$(key regulator-a)" --out "$work/2.attestation"
image=(--image "$work/governor.bin" --version 12 --commit 4f1c2d)
both=(--attestation "$work/1.attestation" --attestation "$work/2.attestation")
as signer json 0 .order order draft firmware "${law[@]}" "${image[@]}" "${both[@]}" --out "$work/f.order"
json 0 '.content.version == 12 and .content.commit == "4f1c2d"' order show "$work/f.order" --charter "$fleet"
json 0 '.signatures == 2' order sign "$work/f.order" --key "$(key owner)" --key "$(key maker)" --charter "$fleet"
as signer refused order_attestation order draft firmware "${law[@]}" "${image[@]}" --attestation "$work/1.attestation" --attestation "$work/1.attestation" --out "$work/g.order"
as signer refused order_attestation order draft firmware "${law[@]}" --digest "$(printf '00%.0s' {1..32})" --version 12 --commit 4f1c2d "${both[@]}" --out "$work/g.order"
as signer json 2 '.error.name == "usage_wrong"' order draft firmware "${law[@]}" "${image[@]}" --out "$work/g.order"

# Licences by either name; without terms, or with them elsewhere, it is wrong use.
as operator json 2 '.error.name == "usage_wrong"' order draft license "${law[@]}" --out "$work/b.order"
as operator json 2 '.error.name == "usage_wrong"' order draft resume "$work/fleet.json" "${law[@]}" --out "$work/b.order"

# An order is signed while it can still enter the log.
as signer json 0 .order order draft amend "${law[@]}" --new-charter "$work/next.charter" --out "$work/a.order"
json 0 '.signatures == 1' order sign "$work/a.order" --key "$(key owner)" --charter "$fleet"
offset=$((offset + 3 * 3600000)) && write_clock
refused order_expired order sign "$work/a.order" --key "$(key maker)" --charter "$fleet"
finish
