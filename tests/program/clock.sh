#!/usr/bin/env bash
# `daymark clock advance` returns when two hosts have caught up, so no check here waits or is repeated: clock.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
export DAYMARK_HOME=$work/fleet
on_node() { DAYMARK_HOME=$work/node DAYMARK_HOST_NAME=node "$@"; }
signal_host() { pkill "-$1" -P "$(<"$work/node/process")" -f 'host run'; }
trap 'signal_host CONT; on_node daymark down >/dev/null; daymark down >/dev/null; rm -rf "$work"' EXIT
on_both() { "$@"; on_node "$@"; }
licence_id() { daymark status --json | jq '.chips[0].licence.id'; }

refused file_not_opened clock advance 1h
echo 0 >"$work/clock"
json 0 '.offset_ms == 3600000 and .services == []' clock advance 1h
json 2 '.error.text | test("--step")' clock advance 1h --step 0s
check "the clock file must be named" grep -e --clock-file <(daymark clock advance 1h 2>&1)

json 0 . up --detach --enforce --chips simulated:1 --listen 127.0.0.1:7460
json 0 .token up token
on_node json 0 . up --detach --chips simulated:1 --join "$(jq -r .token "$work/answer")"
json 0 . admit --all
json 0 '.services == ["up", "up", "host", "host", "authority", "signer"]' clock advance 1h
advance_clock 70h
on_both json 0 '.chips[0].state == "observing"' status
advance_clock 3h
advance_clock 1d
on_both json 0 '.chips[0].state == "licensed"' status

first=$(licence_id) first_on_node=$(on_node licence_id)
advance_clock 30d --step 3d
same "each step renews each licence once" "$((first + 10)) $((first_on_node + 10))" "$(on_both licence_id | xargs)"

signal_host STOP
json 3 '.error.text | test("host .process.*no reply.*has not moved")' clock advance 1d --timeout 1s
signal_host KILL
advance_clock 1d
on_node json 0 ".chips[0].licence.id > $first_on_node + 10" status

# A host whose authority is down has caught up when it has tried to reach it.
held=$(on_node licence_id)
succeeds daymark down
json 0 '.services == ["up", "host"]' clock advance 1d
same "the licence during the outage" "$held" "$(on_node licence_id)"
json 0 . up --detach
advance_clock 1h
on_node json 0 ".chips[0].licence.id > $held" status
finish
