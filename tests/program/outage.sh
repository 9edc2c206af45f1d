#!/usr/bin/env bash
# A GPU is resumed while the authority is down, and a host that was off gets its release. outage.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
export DAYMARK_HOME=$work/first DAYMARK_HOST_NAME=first
on_second() { DAYMARK_HOME=$work/second DAYMARK_HOST_NAME=second "$@"; }
trap 'on_second daymark down >/dev/null 2>&1; daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
dm() { daymark --clock-file "$work/clock" "$@"; }
states_are() { on_second dm status --json | jq -e --arg want "$1" '[.chips[].state] | join(" ") == $want'; }
hosts_are() { daymark authority grants --dir "$DAYMARK_HOME/authority" --json | jq -e --argjson count "$1" '[.grants[] | select(.chip == "own")] | length == $count'; }
keys=$DAYMARK_HOME/law/keys

dm up --detach --enforce --chips simulated:1 >/dev/null 2>&1 || exit 1
succeeds on_second dm up --detach --chips simulated:2 --join "$(dm up token --json 2>/dev/null | jq -r .token)"
succeeds dm admit --all
advance_clock 0s
json 0 .submitted order draft suspend --for 5d --reason review --propose --expires 1h
succeeds dm charter export "$work/fleet.charter"
advance_clock 74h
eventually "they are suspended" states_are "suspended suspended"

succeeds dm down
offline=(--charter "$work/fleet.charter")
json 2 '.error.text | contains("Only a resume order")' order draft suspend --for 1h --reason x "${offline[@]}" --out "$work/s.order"
on_second json 0 .order order draft resume --chip gpu0 --reason over "${offline[@]}" --out "$work/one.order"
json 0 .order order draft resume --reason over "${offline[@]}" --out "$work/all.order"
for order in one all; do json 0 '.signatures == 1' order sign "$work/$order.order" --key "$keys/maker.key" "${offline[@]}"; done
on_second json 3 '[.chips[].error.name] == ["order_quorum"]' order apply "$work/one.order"
for order in one all; do json 0 '.signatures == 2' order sign "$work/$order.order" --key "$keys/regulator.key" "${offline[@]}"; done
on_second json 0 '.chips == [{name: "gpu0", resumed: true}]' order apply "$work/one.order"
check "only that GPU works again" states_are "licensed suspended"
on_second json 0 '.chips[1].resumed' order apply "$work/all.order"

# The beacon is down too, so a restart leaves the GPUs without a signed time.
succeeds on_second dm down
succeeds on_second dm up --detach
eventually "they are in their grace period" states_are "grace grace"
on_second json 0 '.lifted_by | length == 1 and (.[0] | contains("beacons") and (contains("licence") | not))' gpu why gpu0
warns_of_restart() { on_second dm status --json | jq -e 'any(.problems[]; .fix | contains("a restart discards"))'; }
eventually "status warns against another restart" warns_of_restart

# The authority returns without knowing the orders. The GPUs keep their licences, and the orders can be logged late.
succeeds dm up --detach
advance_clock 30h
check "the GPUs stay resumed" states_are "licensed licensed"
on_second json 0 '[.chips[].problems[]?] == []' status
for order in one all; do json 0 '.logged_at != null' order submit "$work/$order.order"; done

succeeds on_second dm down
json 0 '.orders[0].submitted' chip retire --host second
advance_clock 26h
on_second dm up --detach >/dev/null 2>&1
eventually "the host fetches its release" states_are "released released"
eventually "and then loses its credential" hosts_are 0
# shellcheck disable=SC2119
finish
