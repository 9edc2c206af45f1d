#!/usr/bin/env bash
# A fleet that only meters restricts nobody, outlives its charter, and can be handed over. metering_fleet.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
. tests/program/machines.sh
start=(up --detach --profile metering --chips simulated:1 --listen 127.0.0.1:7100 --location "50,8" --hosts 1)
seconds_of() { on "$1" dm usage report --json 2>/dev/null | jq '.total.chip_seconds | floor'; }
meters() { # MACHINE
  local before
  before=$(seconds_of "$1") && advance_clock 10m && [ "$(seconds_of "$1")" -gt "$before" ]
}

on hub json 2 '.error.text | contains("only meters")' up --profile metering --enforce
on hub json 0 '.metering_only and (.trial | not) and .problems == []' "${start[@]}"
on node json 0 '.chips[0].pending == false' up --detach --join "$work/hub/join.token" --chips simulated:1
advance_clock 2h
for machine in hub node; do check "$machine is healthy" is_healthy $machine; done
on hub json 0 '.fair and .metering_only' charter check "$work/hub/law/fleet.charter"
on hub json 3 .error order draft suspend --for 1h --reason review --propose
on hub json 3 '.error.text | contains("only meters")' chip deny node/gpu0 --rule review --evidence README.md
on hub json 0 . bundle make --chip node/gpu0 --out "$work/node.bundle"
on nobody json 0 '.metering_only' verify "$work/node.bundle" --trust "$(sha256sum <"$work/hub/law/fleet.charter" | cut -c1-64)"
on hub json 0 '.events == []' watch --once
succeeds on hub dm down
on hub json 2 '.error.text | contains("only meters")' up --enforce
on hub json 0 '.join_token == null' "${start[@]}"

# After the handover, the parties can suspend a GPU.
on hub json 1 '[.checklist[] | select(.met | not) | .item] | index("regulator")' up production --check
go_to_production
log_in owner maker regulator
advance_clock 74h
on hub json 0 '.fair and (.metering_only | not)' charter check "$work/hub/law/current.charter"
on owner json 0 ".recipient == \"$(awk '$1 == "seal" { print $2 }' "$work/hub/client/usage.pub")\"" usage collect
on owner json 2 '.error.text | contains("meters no GPUs")' usage report
on owner json 3 '.error.text | contains("only a login")' up token
on hub dm usage statement --month "$(date -u +%Y-%m)" --out "$work/statement" >"$work/notes" 2>&1
check "a statement has the first fingerprint" grep -q "$(sha256sum <"$work/hub/law/fleet.charter" | cut -c1-64)" "$work/statement.html"
on owner json 3 '.error.text | contains("operator")' usage statement --month "$(date -u +%Y-%m)" --out "$work/statement"
on maker json 0 '.submitted | not' order draft suspend --chip node/gpu0 --for 1h --reason review --propose
on regulator json 0 '.items[0].submitted' inbox sign "$(jq -r .id "$work/answer")"
advance_clock 0s
on node json 0 '.announced[0].kind == "suspend"' status --chip gpu0

# Nobody renews this charter. Its GPUs are released, and still metered.
advance_clock 735d --step 245d
advance_clock 5d --step 1d
on node json 0 '.state == "released"' status --chip gpu0
check "a released GPU is metered" meters node
on hub json 1 'any(.problems[]; .text | contains("The charter ended"))' doctor
finish
