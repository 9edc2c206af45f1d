#!/usr/bin/env bash
# What signers are told an order changes is what then happens. consequences.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2317 # checks.sh calls functions by name
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
export DAYMARK_HOME=$work/fleet DAYMARK_HOST_NAME=node1
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
dm() { daymark --clock-file "$work/clock" "$@"; }
keys=$DAYMARK_HOME/law/keys
quorum=(--key "$keys/maker.key" --key "$keys/regulator.key")

check "a fleet starts" dm up --detach --enforce --edition 2 --chips simulated:4 || exit
advance_clock 4d --step 1d
json 0 '.state == "licensed" and .future == {changes: [], omitted: 0, complete: true}' why gpu0

# A batch with a lower limit.
jq '.cluster_max = 2' "$DAYMARK_HOME/terms.json" >"$work/terms.json"
succeeds dm order batch "$work/terms.json" --out "$work/batch.order"
json 0 '.consequences.changes | length == 1 and (.[0] | .before == 4 and .after == 2 and .gpu_count == 4 and
  (.text | endswith("the largest job of 4 GPUs falls from 4 to 2.")))' order show "$work/batch.order"

jq '.allowance_teraops = 5' "$DAYMARK_HOME/terms.json" >"$work/terms.json"
succeeds dm order batch "$work/terms.json" --out "$work/allowance.order"
json 0 '[.consequences.changes[] | [.what, .after]] == [["allowance_added_teraops", 5]]' order show "$work/allowance.order"

# At a terminal, the consequences come before the question, and only a yes signs.
succeeds dm order draft suspend --chip gpu2 --for 1d --reason review --out "$work/gpu2.order"
sign_gpu2=(daymark --clock-file "$work/clock" order sign "$work/gpu2.order" --key "$keys/maker.key")
cp "$work/gpu2.order" "$work/unsigned.order"
answering n "${sign_gpu2[@]}"
check "a no cancels" test $? = 2
check "the consequences were shown first" grep -zq 'a suspension begins for node1/gpu2.*Sign? \[y/N\]' "$work/terminal"
check "nothing was signed" cmp "$work/gpu2.order" "$work/unsigned.order"
answering n daymark --clock-file "$work/clock" order propose "$work/gpu2.order" --key "$keys/maker.key"
json 0 '.items == []' inbox
check "a yes signs" answering y "${sign_gpu2[@]}"
json 0 '.submitted == false' order propose "$work/gpu2.order" --key "$keys/maker.key"
gpu2=$(jq -r .id "$work/answer")
answering n daymark --clock-file "$work/clock" inbox sign "$gpu2" --key "$keys/regulator.key"
json 0 '.items[0].signed_by == ["maker"]' inbox
check "--yes asks nothing" answering n daymark --clock-file "$work/clock" order sign "$work/unsigned.order" --key "$keys/maker.key" --yes

# A suspension, signed with and without the authority.
succeeds dm order draft suspend --chip gpu3 --for 14d --reason review --out "$work/gpu3.order"
json 0 '.order.consequences | .complete == false and .error != null' \
  order sign "$work/gpu3.order" --key "$keys/maker.key" --charter "$DAYMARK_HOME/law/fleet.charter"
json 0 '.order.consequences.changes | length == 1 and (.[0] | .after == "suspended" and .gpus == ["node1/gpu3"])' \
  order sign "$work/gpu3.order" --key "$keys/regulator.key"
succeeds dm order submit "$work/gpu3.order"
json 0 '.consequences | .submitted and .changes == []' order show "$work/gpu3.order"
json 0 '[.future.changes[].after] == ["suspended", "limited"]' why gpu3
advance_clock 4d --step 1d

# In the second edition, the signers of an amendment learn that it ends the suspension.
succeeds dm keygen owner --out "$work/new"
ends='.changes | length == 1 and (.[0].text | test("the suspension of node1/gpu3 ends. It would have lasted until"))'
json 0 ".consequences | $ends" charter replace-key owner "$work/new/owner.pub" --key "$keys/owner.key"
proposal=$(jq -r .proposal "$work/answer")
check "the inbox says so in Chinese" grep -q "node1/gpu3 的暂停结束" <(dm inbox show "$proposal" --key "$keys/maker.key" --lang zh-Hans 2>/dev/null)
succeeds dm inbox sign "$proposal" --key "$keys/maker.key"

# A suspension that the amendment would end before it starts.
succeeds dm order draft suspend --chip gpu1 --for 14d --reason review --out "$work/gpu1.order"
json 0 '.order.consequences.ineffective | startswith("an amendment ends it")' order sign "$work/gpu1.order" "${quorum[@]}"
json 3 '.error.text | contains("could never take effect")' order submit "$work/gpu1.order"
json 3 '.error.text | contains("could never take effect")' order draft suspend --for 1d --reason review --propose --key "$keys/maker.key"
json 0 "[.items[].id] - [\"$gpu2\"] == []" inbox
advance_clock 0s
json 0 '.announced | all(.kind == "amend")' status --chip gpu1

advance_clock 71h --step 1d
json 0 '.state == "suspended"' status --chip gpu3
advance_clock 2h
json 0 '.state == "licensed"' status --chip gpu3
finish
