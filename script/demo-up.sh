# shellcheck shell=bash
# The demo's last scene: one command governs a machine, on the recorded telemetry of eight H100s. Sourced by script/demo-full.sh.
# shellcheck disable=SC2154 # script/demo-full.sh sets the variable work.
simulated() { DAYMARK_HOME=$work/home daymark --clock-file "$work/up-clock" "$@" 2>>"$work/up.log"; }
all_chips_are() { simulated status --json | jq -e --arg state "$1" 'all(.chips[]; .state == $state)'; }
govern_this_machine() {
  title "Start everything with one command: daymark up"
  echo 0 >"$work/up-clock"
  simulated up --enforce --detach --gpu-source simulated:8 | sed "s|$work/home|~/.daymark|g"
  simulated simulate clock advance 73h >/dev/null
  all_chips_are licensed >/dev/null
  printf '\nThree days later, the notice period has ended:\n'
  simulated status
  # Not by a function: the signal is for the gate itself, which ends the program.
  DAYMARK_HOME=$work/home daymark --clock-file "$work/up-clock" gate run -- workload "$work/up-progress" >>"$work/up.log" 2>&1 &
  local gate=$!
  sleep 1
  kill "$gate"
  wait "$gate" || true
  printf 'The gate allowed a test program to run, and it completed %d steps.\n' "$((10#$(cat "$work/up-progress")))"
  simulated gpu attest --gpu gpu0 --eat --out "$work/gpu0.eat" >/dev/null
  # Its ledger's sums: operations at least and at most, joules, chip-milliseconds (docs/spec/governor.md).
  daymark evidence explain "$work/gpu0.eat" --json | jq -r '.fields[] | select(.name | startswith("claim -70005")) | .value
    | capture(", (?<joules>[0-9]+), (?<ms>[0-9]+)]]$") | "gpu0 signed a usage total of \((.ms | tonumber) / 1000) s and \(.joules) J from the recorded telemetry."'
  simulated down >/dev/null
}
