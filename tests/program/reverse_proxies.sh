#!/usr/bin/env bash
# Hosts behind HAProxy, whose timeout is shorter than an idle request. reverse_proxies.sh SOURCE_DIR PROGRAM_DIR
# The production guide tests nginx.
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH:/usr/sbin
work=$(mktemp -d)
. tests/program/checks.sh
. tests/program/machines.sh
# Debian's configuration allows 50 s. The short test scales that down, and the hosts' wait with it.
timeout=3s wait=5s
[ "${DAYMARK_LONG:-0}" != 1 ] || timeout=50s wait=55s
cat >"$work/haproxy.cfg" <<END
defaults
  timeout connect 5s
  timeout client $timeout
  timeout server $timeout
listen http
  mode http
  bind 127.0.0.1:8001
  server authority 127.0.0.1:7100
listen tcp
  mode tcp
  bind 127.0.0.1:8002
  server authority 127.0.0.1:7100
END
haproxy -db -f "$work/haproxy.cfg" >"$work/haproxy.log" 2>&1 &
background+=($!)
succeeds on hub daymark up --detach --chips simulated:1 --listen 127.0.0.1:7100 || exit
port=8000
for mode in http tcp; do
  port=$((port + 1))
  succeeds on $mode daymark up --detach --join "$(token)" --chips simulated:1
  succeeds on hub daymark admit --all
  eventually "its GPU is enrolled" grep -q observing "$work/$mode/chips/gpu0/state.json"
  succeeds on $mode daymark down
  succeeds on $mode daymark up address http://127.0.0.1:$port
  run_on $mode $mode.log host run --poll $wait
done
shortened() { # LOG : two of Debian's timeouts take longer than until_true waits
  for _ in 1 2 3; do ! until_true grep -q "a proxy ended an idle request" "$1" || return 0; done
  return 1
}
announced() { on "$1" daymark status --chip gpu0 --json | jq -e '.announced | length == 1'; }
for mode in http tcp; do check "the host notices the timeout in $mode mode" shortened "$work/$mode.log"; done
on hub json 0 .submitted order draft suspend --for 1h --reason review --propose --expires 1h
for mode in http tcp; do
  eventually "the order arrives in $mode mode" announced $mode
  same "warnings in $mode mode" "" "$(grep -iE 'warning host.*(127.0.0.1|html)' "$work/$mode.log")"
done

succeeds on hub daymark down
on http json 3 '.error.text | contains("503") and (contains("<") | not)' charter export "$work/fleet.charter"
finish
