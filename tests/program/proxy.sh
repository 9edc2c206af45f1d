#!/usr/bin/env bash
# A host joins a fleet that it can reach only through tinyproxy. proxy.sh SOURCE_DIR PROGRAM_DIR
#
#   host (198.51.100.2) ── veth ── proxy (198.51.100.1) and fleet (192.0.2.8, a secondary address)
set -uo pipefail
cd "$1" || exit
if [ -z "${PROXY_NETWORK:-}" ] && unshare -rn ip link add near type veth peer name far 2>/dev/null; then
  PROXY_NETWORK=own exec unshare -rn "$0" "$@"
fi
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
clean() {
  for home in host fleet; do daymark down --dir "$work/$home" >/dev/null 2>&1; done
  # shellcheck disable=SC2046 # one process ID a word
  kill $(jobs -p) 2>/dev/null
  wait 2>/dev/null
  rm -rf "$work"
}
trap clean EXIT
if [ -z "${PROXY_NETWORK:-}" ] || ! command -v tinyproxy >/dev/null; then
  finish "proxy: it needs tinyproxy and a network namespace"
  exit
fi
unset DAYMARK_CREDENTIAL HTTPS_PROXY https_proxy HTTP_PROXY http_proxy NO_PROXY no_proxy
echo 0 >"$work/clock"

unshare -n sleep infinity &
far=$!
has_own_network() { [ "$(readlink /proc/$far/ns/net)" != "$(readlink /proc/$$/ns/net)" ]; }
until_true has_own_network || exit 1
ip link add near type veth peer name far netns $far && ip addr add 198.51.100.2/24 dev near && ip link set near up && ip link set lo up || exit 1
nsenter -t $far -n sh -c 'ip link set lo up && ip addr add 192.0.2.7/24 dev lo && ip addr add 192.0.2.8/24 dev lo &&
  ip addr add 198.51.100.1/24 dev far && ip link set far up' || exit 1
printf '%s\n' "Port 3128" "Listen 198.51.100.1" "BasicAuth daymark hunter2" "ConnectPort 7100" "ConnectPort 7199" "LogLevel Connect" >"$work/proxy.conf"
nsenter -t $far -n stdbuf -oL tinyproxy -d -c "$work/proxy.conf" >"$work/proxy.log" 2>&1 &
# This one never ends the header of its response.
python3 -c '
import socket
client, _ = socket.create_server(("127.0.0.1", 3129)).accept()
client.sendall(b"HTTP/1.1 200 OK\r\n")
while True:
    client.sendall(b"Filler: x\r\n" * 1000)' 2>/dev/null &
listens() { "${@:2}" ss -Hltn "sport = :$1" | grep -q .; } # PORT [PREFIX…]
until_true listens 3128 nsenter -t $far -n && until_true listens 3129 || exit 1

export HTTPS_PROXY=http://daymark:hunter%32@198.51.100.1:3128
export http_proxy=$HTTPS_PROXY
fleet() { DAYMARK_HOME=$work/fleet nsenter -t $far -n daymark --clock-file "$work/clock" "$@" --json; }
all_observe() { "$@" | jq -e '.chips | length > 0 and all(.state == "observing")'; }
check "the fleet starts" fleet up --detach --listen 192.0.2.8:7100 --chips simulated:1 || exit 1
eventually "its own GPU is enrolled" all_observe fleet status
same "a machine's own addresses are not proxied" 0 "$(grep -c Request "$work/proxy.log")"

export DAYMARK_HOME=$work/host
token=$(fleet up token | jq -r .token)
fails() { # ERROR TEXT COMMAND… : the command fails with this error, and mentions the text but no password
  json 3 ".error.name == \"$1\" and (tostring | contains(\"$2\"))" "${@:3}"
  same "$1 shows no password" "" "$(grep -h hunter "$work/answer" "$work/err")"
}
join=(up --detach --join "$token" --chips simulated:1)
NO_PROXY=example.org,192.0.2.0/24 fails net_unreachable 192.0.2.8 "${join[@]}"
HTTPS_PROXY=198.51.100.1:3128 fails net_proxy_login "198.51.100.1:3128 from HTTPS_PROXY" "${join[@]}"
HTTPS_PROXY=daymark:hunter3@198.51.100.1:3128 fails net_proxy_login 198.51.100.1:3128 "${join[@]}"
HTTPS_PROXY=daymark:hunter2@198.51.100.1:3127 fails net_proxy_unreachable 198.51.100.1:3127 "${join[@]}"
HTTPS_PROXY=socks5://daymark:hunter2@198.51.100.1 fails net_proxy_malformed HTTPS_PROXY "${join[@]}"
HTTPS_PROXY=127.0.0.1:3129 fails net_proxy_unreachable "invalid response" "${join[@]}"

json 0 '.joined == "host"' "${join[@]}"
check "the fleet admits the host" fleet admit --all
eventually "the processes that up started use the proxy" all_observe daymark --clock-file "$work/clock" status --json
check "the proxy opened tunnels" grep -q "CONNECT 192.0.2.8:7100" "$work/proxy.log"
same "no file has the password" "" "$(grep -rlI hunter "$work/host" "$work/fleet")"

list=(chip list --credential "$work/fleet/client/operator.credential" --authority)
fails net_tls_pin 192.0.2.8 "${list[@]}" https://192.0.2.8:7100 --tls-pin "$(printf '%064d' 0)"
DAYMARK_HOME=$work/stranger fails net_tls_certificate 192.0.2.8 "${list[@]}" https://192.0.2.8:7100
fails net_proxy_refused "status 403" "${list[@]}" https://192.0.2.8:7101
fails net_unreachable 198.51.100.1:3128 "${list[@]}" https://192.0.2.8:7199

# Mirrors speak plain HTTP, which the proxy forwards.
origin=$(nsenter -t $far -n curl -sk --noproxy '*' https://192.0.2.8:7100/checkpoint | head -n 1)
mirror=http://192.0.2.8:7102/$(printf %s "$origin" | sha256sum | cut -c 1-64)
monitor=(log monitor --once --charter "$work/fleet/law/fleet.charter" --dir "$work/monitor" --log-url "$mirror")
http_proxy=198.51.100.1:3128 fails net_proxy_login "from http_proxy" "${monitor[@]}"
daymark --clock-file "$work/clock" "${monitor[@]}" --json >"$work/read" 2>/dev/null
check "the monitor reads the whole log" jq -e '.complete and .size > 0' "$work/read"
check "the proxy forwarded the requests" grep -q "GET $mirror/tile" "$work/proxy.log"
finish
