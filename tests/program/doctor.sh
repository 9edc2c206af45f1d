#!/usr/bin/env bash
# Causes real problems and checks that doctor, status, why and the metrics report them. doctor.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/first DAYMARK_HOST_NAME=first
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
stop_all() { for host in third second first; do daymark down --dir "$work/$host"; done; }
trap 'stop_all >/dev/null 2>&1; rm -rf "$work"' EXIT
dm() { daymark --clock-file "$work/clock" "$@" 2>"$work/err"; }
second() { DAYMARK_HOME=$work/second DAYMARK_HOST_NAME=second "$@"; }
shows() { dm "${@:2}" --json >"$work/shown"; jq -e "$1" "$work/shown" || { cat "$work/shown" && false; }; } # FILTER COMMAND…
fails() { shows "[.problems[].check] | unique == $1" "${2:-doctor}"; }                                      # CHECKS [COMMAND]
free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }
keys=$DAYMARK_HOME/law/keys
metrics=127.0.0.1:$(free_port)

refused installation_none doctor
succeeds dm up --detach --chips simulated:1 --enforce --metrics "$metrics"
json 0 '.healthy and .running and .problems == []' doctor
json 0 '.host == "first" and .problems == []' status

mv "$keys/authority.key" "$work"
json 1 '[.problems[].check] == ["keys"]' doctor
check "the metric counts the problem" grep -qx 'daymark_check_problems{check="keys"} 1' <(curl -s "http://$metrics/metrics")
mv "$work/authority.key" "$keys"

mv "$keys/log.key" "$keys/owner.key" "$work"
json 1 '(.problems | length) == 2 and (.problems[0].fix | contains("--with-keys")) and (.problems[1].subject | endswith("owner.key"))' doctor
mv "$work/log.key" "$work/owner.key" "$keys"

# A host that joined: pending, then enrolled, then under an announced suspension.
succeeds second dm up --detach --chips simulated:2 --join "$(dm up token | grep -o 'daymark-join-[^ ]*')"
second json 1 '[.problems[].check] == ["gpus", "gpus"] and (.problems[0].fix | test("inbox.*daymark fleet admit.*gpu reinstall second"))' doctor
check "why says pending" grep -q ': pending$' <(second dm why gpu0)
eventually "one GPU is declined" dm admit --decline "$(second dm status --json | jq -r '.chips[1].chip')"
admitted() { dm admit --all; second shows '.chips[0].clock.fresh' status; }
eventually "the GPU is enrolled" admitted
declined='.chips[1].pending_reason | startswith("An operator has declined")'
eventually "status says that it was declined" second shows ".problems == [] and ($declined)" status
echo 600000 >"$work/ahead"
check "a wrong clock" jq -e '[.problems[].check] == ["clock", "gpus"]' <(second daymark --clock-file "$work/ahead" doctor --json 2>/dev/null)
succeeds dm order draft suspend --chip second/gpu0 --for 2d --reason review --out "$work/order"
succeeds dm order sign "$work/order" --key "$keys/maker.key" --key "$keys/regulator.key"
succeeds dm order submit "$work/order"
signed='.orders[0] | .reason == "review" and (.signers | sort) == ["maker", "regulator"]'
eventually "why works with the host's credential" second shows "$signed" why gpu0
json 0 ".host == \"second\" and ($signed)" why second/gpu0
second json 2 '.error.name == "usage_wrong"' why first/gpu0

# A denial is shown before the GPU next asks for a licence.
eventually "the GPU has a licence" shows '.queued.id' status --chip gpu0
succeeds dm chip deny gpu0 --rule unpaid --evidence "$work/clock" --answer yes
json 0 '.chips[0] | .denial == "unpaid" and .appeal_until != null' status
json 0 '.denial == "unpaid" and (.lifted_by[0] | contains("gpu restore"))' why gpu0

# The authority's machine stops.
succeeds dm down
json 1 '(.running | not) and [.problems[].check] == ["service"]' doctor
check "why names daymark up" grep -q 'daymark up' <(daymark why gpu0 2>&1)
eventually "status names the unreachable authority" second fails '["authority"]' status
second json 0 '.announced[0].kind == "suspend" and (.orders[0] | has("error"))' why gpu0

# A GPU's key is exposed, damaged or missing. No new key replaces it.
gpu=$DAYMARK_HOME/chips/gpu0
key_is() { json 1 ".problems[1] | .subject == \"$gpu/chip.key\" and (.text | contains(\"$1\"))" doctor; }
mv "$gpu/chip.key" "$work"
key_is missing
json 3 '.error | tostring | test("chip.key.*put the file back")' up --detach
check "up creates no key" test ! -e "$gpu/chip.key"
echo damaged >"$gpu/chip.key" && chmod 644 "$gpu/chip.key"
key_is "Other users"
chmod 600 "$gpu/chip.key"
key_is damaged
mv "$work/chip.key" "$gpu"
succeeds dm up --detach

# A third host is retired.
third() { DAYMARK_HOME=$work/third DAYMARK_HOST_NAME=third "$@"; }
succeeds third dm up --detach --chips simulated:1 --join "$(dm up token | grep -o 'daymark-join-[^ ]*')"
third_is_admitted() { dm admit --all; third shows '.chips[0].clock.fresh' status; }
eventually "its GPU is enrolled" third_is_admitted
succeeds dm chip retire --host third
eventually "status says that it is retired" third shows '[.problems[].fix | contains("daymark fleet uninstall")] == [true]' status
json 0 '.state == "released" and .licence == null and .denial == ""' why third/gpu0
finish
