#!/usr/bin/env bash
# Two fleets age, and their owners do only what the notifications ask. ageing.sh SOURCE_DIR PROGRAM_DIR
# With DAYMARK_LONG=1, both run for eleven years. Otherwise each runs through one renewal of its charter.
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
. tests/program/machines.sh
is_long() { [ "${DAYMARK_LONG:-0}" = 1 ]; }
day() { echo $(($(<"$work/clock") / 86400000)); }
# In a network namespace of its own, the authority uses TLS, so that its certificate ages too.
address=127.0.0.1
if [ "$(ip -o link show up | wc -l)" = 1 ] && ip address add 192.0.2.1/24 dev lo 2>/dev/null; then
  address=192.0.2.1 site_address=192.0.2.
fi

follow_notifications() { # MACHINE…
  local machine kind subject action
  for machine; do
    on "$machine" dm watch --once --json >"$work/events" 2>"$work/err"
    jq -e .complete "$work/events" >/dev/null || fail "day $(day): the watcher of $machine: $(tail -1 "$work/err")"
    while IFS=$'\t' read -r kind subject action; do
      case "$kind $subject $action" in
        "proposal "*"inbox sign"*) check "day $(day): $machine signs" on "$machine" dm inbox sign "$subject" ;;
        "expiry backup "*) check "day $(day): a backup" on hub dm authority backup --out "$work/backup" && rm -r "$work/backup" ;;
        "proposal "* | "expiry charter "* | "amendment "*) ;;
        *) fail "day $(day): $machine got a false alarm: $kind $subject" ;;
      esac
    done < <(jq -r '.events[] | [.kind, .subject, .action] | @tsv' "$work/events")
  done
}
recorded=0
check_fleet() { # STATE MACHINE…
  local machine size
  on node json 0 ".state == \"$1\"" status --chip gpu0 --check
  size=$(cat "$work"/node/chips/gpu0/usage.records* | cksum)
  check "day $(day): the host has metered" test "$size" != "$recorded"
  recorded=$size
  for machine in "${@:2}"; do check "day $(day): $machine is healthy" is_healthy "$machine"; done
}
revision_is_at_least() { on node json 0 ".revision >= $1" charter export "$work/last.charter"; }

succeeds on hub dm up --detach --profile metering --chips simulated:1 --listen $address:7100 --hosts 1 || exit
succeeds on node dm up --detach --join "$work/hub/join.token" --chips simulated:1
step=85 end=740 renewals=1
! is_long || step=20 end=4020 renewals=5
while (($(day) < end && failed == 0)); do
  advance_clock ${step}d
  follow_notifications hub
  check_fleet observing hub node
done
revision_is_at_least $((1 + renewals))
stop_machines
rm -r "$work/hub" "$work/node"
echo 0 >"$work/clock"

succeeds on hub dm up --detach --chips simulated:1 --listen $address:7100 || exit
is_long || advance_clock 614d
succeeds on hub dm down
succeeds on hub dm up --detach --enforce
succeeds on node dm up --detach --join "$(token)" --chips simulated:1
succeeds on hub dm admit --all
go_to_production
log_in owner maker authority
run_on authority signer.log signer run
advance_clock 6d --step 2d
while (($(day) < end && failed == 0)); do
  advance_clock 6d
  follow_notifications owner maker hub
  check_fleet licensed hub node owner
done
revision_is_at_least $((2 + renewals))
log_in regulator
on regulator json 0 '.complete and .events == []' watch --once
check "the GPU was never stopped" test "$(grep -cE 'lapsed|released' "$work/node/log/host.log")" = 0
finish
