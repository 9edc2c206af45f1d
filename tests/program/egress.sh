#!/usr/bin/env bash
# What leaves: programs that send known bytes between network namespaces, and programs that hide. egress.sh SOURCE_DIR PROGRAM_DIR
# All of it happens in namespaces and a control group of this script's making: nothing else is watched.
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
echo 0 >"$work/clock"
here=daymark-egress-$$
python=$(python3 -c 'import sys; print(sys.executable)') # itself, and no script that starts it
groups=
clean() {
  # shellcheck disable=SC2046 # one id a word
  kill $(jobs -p) 2>/dev/null
  wait 2>/dev/null
  for place in a b c; do [ ! -e "/run/netns/$here-$place" ] || ip netns del "$here-$place"; done
  [ -z "$groups" ] || rmdir "$groups"/*/ "$groups" 2>/dev/null
  rm -rf "$work"
}
trap clean EXIT

# Without root the commands still say what is wrong.
json 2 '.error.name == "usage_wrong"' audit egress
json 2 '.error.name == "usage_wrong"' audit egress --for 1h
json 2 '.error.name == "duration_malformed" or .error.name == "usage_wrong"' audit egress --for long --out "$work/x"
json 3 '.error.name == "file_not_opened"' audit egress --show "$work/none"
json 3 '.error.name == "egress_record"' audit egress --show "$work/clock"
json 1 '.result == "refused" and .reason.name == "egress_record"' verify egress "$work/clock"
echo 0 >"$work/other"
json 3 '.error.name == "egress_record"' audit egress --for 1h --out "$work/other"
check "a file that is no record stays" grep -qx 0 "$work/other"

# A list of allowed destinations is checked before the recording starts.
echo example.com >"$work/allowed"
refused egress_allow_name audit egress --out "$work/other" --allow "$work/allowed"
json 2 '.error.name == "usage_wrong"' audit egress --show examples/egress/egress.record --allow ""
echo 0.0.0.0/0 >"$work/allowed"
json 3 '.result == "consistent" and .destinations.result == "declared"' verify examples/egress/egress.record --allow "$work/allowed"

# Three places: a and c send, b receives. Each pair has a cable of its own.
mount=$(findmnt -n -o TARGET -t cgroup2 | head -1)
make_places() {
  [ "$(id -u)" = 0 ] && [ -n "$mount" ] && mkdir "$mount/$here" && groups=$mount/$here && mkdir "$groups/inner" || return
  for place in a b c; do ip netns add "$here-$place" && ip -n "$here-$place" link set lo mtu 1500 up || return; done
  ip -n "$here-a" link add to-b type veth peer name to-a netns "$here-b" && ip -n "$here-c" link add to-b type veth peer name to-c netns "$here-b" || return
  for end in "a to-b 192.0.2.1/30" "b to-a 192.0.2.2/30" "c to-b 192.0.2.5/30" "b to-c 192.0.2.6/30" "a to-b 2001:db8::1/64" "b to-a 2001:db8::2/64"; do
    read -r place device address <<<"$end"
    ip -n "$here-$place" addr add "$address" dev "$device" nodad && ip -n "$here-$place" link set "$device" up || return
  done
}
if ! make_places 2>"$work/why"; then
  finish "egress: counting packets needs root, network namespaces and cgroup v2 $(head -c 200 "$work/why")"
  exit
fi
in_place() { nsenter --net="/run/netns/$here-$1" -- "${@:2}"; }                           # PLACE COMMAND…
in_group() { bash -c 'echo $$ >"$1/cgroup.procs" && shift && exec "$@"' _ "$groups$1" "${@:2}"; } # /BELOW COMMAND…
send() { # PLACE /GROUP PROGRAM-OF-PYTHON… : a process of its own
  in_group "$2" nsenter --net="/run/netns/$here-$1" -- "$python" -c "$prelude$3"
}
prelude='
import ctypes, os, select, socket, sys
def pause(seconds): select.select([], [], [], seconds) # time.sleep fails under a clock that is set ahead
def hold(): # stays alive, with its sockets, until the test has seen it in the record
    while os.path.isdir(os.environ["work"]) and not os.path.exists(os.environ["work"] + "/seen"): pause(0.1)
def tcp(address, size, port=7000):
    s = socket.create_connection((address, port)); s.sendall(bytes(size)); s.shutdown(1); s.recv(1); s.close()
def udp(address, times):
    s = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM)
    for _ in range(times): s.sendto(bytes(1000), (address, 7000))
'
cat >"$work/sink.py" <<'END'
import socket, threading
def serve(address):
    s = socket.create_server((address, 7000), family=socket.AF_INET6 if ':' in address else socket.AF_INET, backlog=64)
    while True:
        threading.Thread(target=drain, args=(s.accept()[0],), daemon=True).start()
def drain(s):
    while s.recv(65536): pass
    s.close()
for a in ('192.0.2.2', '192.0.2.6', '2001:db8::2'):
    threading.Thread(target=serve, args=(a,), daemon=True).start()
keep = []
for a in ('192.0.2.2', '2001:db8::2'):
    keep.append(socket.socket(socket.AF_INET6 if ':' in a else socket.AF_INET, socket.SOCK_DGRAM)); keep[-1].bind((a, 7000))
print('ready', flush=True)
threading.Event().wait()
END
nsenter --net="/run/netns/$here-b" -- "$python" "$work/sink.py" >"$work/sink" & # no function: its id is the process's
check "the receiver is ready" until_true grep -q ready "$work/sink"
flow() { # FILTER : sum of the bytes of such flows in the record that was read last
  jq "[.flows[] | select($1) | .bytes] | add // 0" "$work/answer"
}
within() { # NAME BYTES LEAST MOST
  check "$1: $2 bytes, expected $3 to $4" test "$2" -ge "$3" -a "$2" -le "$4"
}
# A segment that TCP sends again leaves the machine again, and is counted again. How often that happens depends on the machine's
# load, so the senders' own counters say how much to allow for it: at most one full packet of 1500 bytes each.
retransmitted() {
  local place
  for place in a c; do in_place $place cat /proc/net/snmp; done |
    awk '$1 == "Tcp:" { if ($2 == "RtoAlgorithm") { for (i = 2; i <= NF; ++i) if ($i == "RetransSegs") column = i } else segments += $column }
      END { print segments * 1500 }'
}
tcp_within() { within "$1" "$2" "$3" $(($4 + $(retransmitted))); } # NAME BYTES LEAST MOST
recorded() { # RECORD FILTER : the record as it was last saved has such a flow
  daymark audit egress --show "$work/$1.record" --json | jq -e "any(.flows[]; $2)"
}

# Each packet is counted in the kernel.
export work
record=(daymark audit egress --out "$work/a.record" --cgroup "$groups" --save-every 1s)
"${record[@]}" --for 10m >"$work/out" 2>"$work/log" &
recorder=$!
began_or_ended() { [ -s "$work/a.record" ] || ! kill -0 $recorder 2>/dev/null; }
until_true began_or_ended
if grep -q "^daymark: BPF_.*The kernel refused" "$work/log"; then
  finish "the kernel takes no programs here: $(grep -m 1 BPF_ "$work/log" | head -c 200)"
  exit
fi
check "the record is secret" test "$(stat -c %a "$work/a.record")" = 600
check "so is its key" test "$(stat -c %a "$work/egress.key")" = 600
send a "" 'tcp("192.0.2.2", 1000000); tcp("2001:db8::2", 1000000); udp("192.0.2.2", 10); udp("2001:db8::2", 10)'
send a "" 'l = socket.create_server(("127.0.0.1", 7001)); s = socket.create_connection(("127.0.0.1", 7001)); s.sendall(bytes(50000))'
# They hide: a grandchild whose parents are gone, under the name of a kernel thread; a group of its own; another network namespace.
send a "" 'os.fork() and os._exit(0); os.setsid(); os.fork() and os._exit(0)
ctypes.CDLL(None).prctl(15, b"kworker/0:1"); s = socket.create_connection(("192.0.2.2", 7000)); s.sendall(bytes(5000)); hold()'
send a /inner 'tcp("192.0.2.2", 7000)'
send c "" 'tcp("192.0.2.6", 9000)'
# One that is asked for what it sends, and one that asks a closed port.
send a "" 'l = socket.create_server(("192.0.2.1", 7002)); l.settimeout(30); c, _ = l.accept(); c.sendall(bytes(30000)); c.close()' &
served=$!
in_place b "$python" -c '
import select, socket
for _ in range(100):
    try: s = socket.create_connection(("192.0.2.1", 7002)); break
    except OSError: select.select([], [], [], 0.1)
while s.recv(65536): pass'
wait $served
send a "" 'socket.socket().connect_ex(("192.0.2.2", 9))'
until_true recorded a '.port == 9'
# In a container the recorder cannot look up the kernel's process IDs, and must not name another process's program.
is_named='.program | startswith("python")'
[ "$(readlink /proc/self/ns/pid)" = 'pid:[4026531836]' ] || is_named='.program == ""'
renamed=".process == \"kworker/0:1\" and ($is_named)"
until_true recorded a "$renamed"
touch "$work/seen"
json 0 '.level == "L1" and .periods[0].way == "programs" and .periods[0].ending.name == "egress_untold"' audit egress --show "$work/a.record"
# 40 to 120 bytes of headers a packet.
tcp_within "TCP over IPv4" "$(flow '.process == "python3" and .protocol == "tcp" and .address == "192.0.2.2" and .port == 7000 and (.unit | endswith("inner") | not)')" 1000000 1060000
tcp_within "TCP over IPv6" "$(flow '.protocol == "tcp" and .address == "2001:db8::2"')" 1000000 1060000
within "UDP over IPv4" "$(flow '.protocol == "udp" and .address == "192.0.2.2" and .port == 7000')" 10280 10280
within "UDP over IPv6" "$(flow '.protocol == "udp" and .address == "2001:db8::2"')" 10480 10480
tcp_within "a renamed grandchild" "$(flow "$renamed")" 5000 6000
tcp_within "a group below" "$(flow '.unit | endswith("/inner")')" 7000 8000
tcp_within "another network namespace" "$(flow '.address == "192.0.2.6"')" 9000 10000
tcp_within "a server" "$(flow '.served and .port == 7002 and .address == "192.0.2.2"')" 30000 31500
tcp_within "a refused connection" "$(flow '.port == 9')" 40 60
tcp_within "loopback, apart" "$(jq .loopback.bytes "$work/answer")" 50000 60000
within "nothing else" "$(jq '.left.bytes - ([.flows[].bytes] | add)' "$work/answer")" 0 0

# A kill without warning: the time until the next start is a gap, and the counting goes on where it was.
kill -9 $recorder
{ wait $recorder; } 2>/dev/null
send a "" 'tcp("192.0.2.2", 400000)'
"${record[@]}" >"$work/out" 2>"$work/log" &
recorder=$!
goes_on() { daymark audit egress --show "$work/a.record" --json | jq -e '.periods | length == 2' >/dev/null; }
check "the next start goes on with the record" until_true goes_on
send a "" 'tcp("192.0.2.2", 2000)'
kill -INT $recorder
wait $recorder
check "an interrupted recorder ends well" test $? = 0
check "and says what it saw" grep -q "192.0.2.2:7000" "$work/out"
json 0 '[.gaps[].reason.name] == ["egress_untold", "egress_stopped"] and .asked_s == 600' audit egress --show "$work/a.record"
tcp_within "nothing of the gap" "$(flow '.address == "192.0.2.2" and .port == 7000 and .protocol == "tcp" and .process == "python3" and (.unit | endswith("inner") | not)')" 1002000 1063000
json 0 '.result == "verified"' verify "$work/a.record" --signer "$work/egress.pub"
json 3 '.result == "consistent"' verify "$work/a.record"
printf '%s\n' 192.0.2.0/29:7000 '[2001:db8::2]:7000' 'inbound 192.0.2.2:7002' >"$work/allowed"
json 1 '[.destinations.undeclared[] | select(.process != "") | [.process, .port]] == [["python3", 9]]' verify "$work/a.record" --signer "$work/egress.pub" --allow "$work/allowed"
printf '%s\n' 0.0.0.0/0 ::/0 >"$work/allowed"
json 1 '.destinations | .result == "undecided" and [.incomplete[].name] == ["egress_has_gaps"]' audit egress --show "$work/a.record" --allow "$work/allowed"
daymark keygen other --out "$work" >/dev/null
json 1 '.reason.name == "egress_signer"' verify "$work/a.record" --signer "$work/other.pub"
json 3 '.error.name == "egress_other_key"' audit egress --out "$work/a.record" --cgroup "$groups" --key "$work/other.key"
json 3 '.error.name == "egress_group"' audit egress --out "$work/new.record" --cgroup "$work"
cp "$work/a.record" "$work/altered.record" && flip_byte "$work/altered.record" 300
json 1 '.result == "refused"' verify egress "$work/altered.record"
json 0 '.flows | length > 5' audit egress --show "$work/a.record" --csv "$work/a.csv"
check "a table has a line for each flow" test "$(wc -l <"$work/a.csv")" = $(($(jq '.flows | length' "$work/answer") + 1))

json 3 '.error.name == "egress_other_scope"' audit egress --out "$work/a.record" --cgroup "$groups/inner"

# Beside what the machine says of itself: a host of our own making, with a list that looks for what sent.
mkdir -p "$work/host/dev" "$work/host/proc/7/fd" && touch "$work/host/dev/ipmi0" && echo nv-hostengine >"$work/host/proc/7/comm"
host=(audit host --root "$work/host" --nvml libdaymark-none.so)
json 0 '[.management.functions[] | .state] == ["running", "permitted"] and .egress == null and .management.as_of > "2026"' "${host[@]}"
jq '.functions[0] | .processes = ["python3"] | {as_of: "2026-12-24", functions: [.]}' data/audit/management.json >"$work/list.json"
json 0 '.egress.left.bytes > 2000000 and (.management.functions[0].here[0] | capture("^sent (?<mb>[0-9.]+) MB to 3 addresses").mb | tonumber
  | . >= 2 and . <= 2.15 + '"$(retransmitted)"' / 1e6)' "${host[@]}" --management "$work/list.json" --egress "$work/a.record"
json 3 '.error.name == "audit_management"' "${host[@]}" --management data/audit/vulnerabilities.json
json 3 '.error.name == "egress_record"' "${host[@]}" --egress "$work/list.json"

# Its control group is taken away while it counts.
mkdir "$groups/gone"
daymark audit egress --out "$work/gone.record" --cgroup "$groups/gone" --for 10m >"$work/out" 2>"$work/log" &
recorder=$!
until_true test -s "$work/gone.record"
rmdir "$groups/gone"
wait $recorder
check "a recorder whose group is gone fails" test $? = 3
json 0 '.gaps[0].reason.name == "egress_removed"' audit egress --show "$work/gone.record"

# Sockets that are older than the recording: a connection that stands, and a server that goes on taking new ones.
older() {
  bash -c 'echo $$ >"$0/cgroup.procs"; exec "$@"' "$groups" "$python" -c "$prelude
s = socket.create_connection(('192.0.2.2', 7000)); l = socket.create_server(('192.0.2.1', 7003)); print('ready', flush=True)
for _ in range(2): c, _ = l.accept(); c.sendall(bytes(20000)); c.close()
s.sendall(bytes(25000)); hold()" >"$work/o.out" &
  until_true grep -q ready "$work/o.out"
  daymark audit egress --cgroup "$groups" --out "$work/o.record" --save-every 1s >"$work/o.text" 2>"$work/o.log" &
  until_true test -s "$work/o.record" && touch "$work/o.go"
  until_true recorded o '.port == 7000 and .bytes >= 25000 and .process == "python3"'
  kill -INT $! && wait $!
  touch "$work/seen"
  wait
}
rm "$work/seen"
export -f older until_true recorded
export groups prelude python work
in_place a unshare --pid --fork --mount-proc bash -c older &
recorder=$!
until_true test -e "$work/o.go"
nsenter --net="/run/netns/$here-b" -- "$python" -c '
import socket
for _ in range(2):
    s = socket.create_connection(("192.0.2.1", 7003))
    while s.recv(65536): pass'
wait $recorder
json 0 '.periods[0].way == "programs"' audit egress --show "$work/o.record"
tcp_within "a server older than the recording" "$(flow '.served and .port == 7003 and .process == "python3"')" 40000 42000
tcp_within "a connection older than the recording" "$(flow '.port == 7000 and .process == "python3"')" 25000 26000

# The whole machine, which here ends at this script's own control group.
whole() {
  umount -l "$mount" && mkdir "$work/groups" && mount -t cgroup2 none "$work/groups" && [ "$(findmnt -n -o TARGET -t cgroup2)" = "$work/groups" ] || return
  daymark audit egress --out "$work/w.record" --allow "$work/allowed" >"$work/w.out" 2>"$work/w.log" &
  until_true test -s "$work/w.record"
  nsenter --net="/run/netns/$here-a" "$python" -c "$prelude
tcp('192.0.2.2', 11000)"
  kill -INT $!
  wait
}
export -f whole
export here mount prelude python work
echo 192.0.2.6 >"$work/allowed"
in_group "" unshare --cgroup --mount bash -c whole
check "the recorder names the sender of undeclared traffic" grep "python3 .*192.0.2.2:7000" <(sed -n '/^undeclared:/,$p' "$work/w.out")
json 0 '.group == null and ([.unseen[].name] | contains(["egress_unseen_groups"]) | not)' audit egress --show "$work/w.record"
tcp_within "the whole machine" "$(flow '.address == "192.0.2.2" and .unit == "/"')" 11000 12000

# Polling the kernel's tables, among processes and sockets of this script alone.
tables() {
  daymark audit egress --tables --out "$work/t.record" --save-every 1s >"$work/t.out" 2>"$work/t.log" &
  local recorder=$!
  until_true test -s "$work/t.record"
  "$python" -c "$prelude
s = socket.create_connection(('192.0.2.2', 7000)); s.sendall(bytes(300000)); udp('192.0.2.2', 10)
for _ in range(5): pause(0.5); s.sendall(bytes(1000))
hold()" &
  until_true recorded t '.port == 7000 and .bytes >= 305000'
  touch "$work/seen"
  wait $!
  "$python" -c "$prelude
tcp('2001:db8::2', 4000)"
  kill -INT $recorder
  wait
}
rm "$work/seen"
export -f tables
in_place a unshare --pid --fork --mount-proc bash -c tables
json 0 '.periods[0].way == "tables" and ([.unseen[].name] | contains(["egress_unseen_short", "egress_unseen_datagrams", "egress_unseen_namespaces"]))' audit egress --show "$work/t.record"
# Content without headers; opening and closing count as a byte each.
tcp_within "a connection that lasts" "$(flow '.process == "python3" and .port == 7000 and .address == "192.0.2.2"')" 305000 305002
within "UDP is not seen" "$(flow '.protocol == "udp"')" 0 0

# A recording that ends by itself.
in_place a unshare --pid --fork --mount-proc daymark audit egress --tables --out "$work/over.record" --for 2s >/dev/null 2>&1
json 0 '.gaps == [] and .periods[0].ending.name == "egress_over"' audit egress --show "$work/over.record"
in_place a daymark audit egress --tables --out "$work/over.record" --for 6s --json >"$work/answer" 2>/dev/null
check "a complete record is not written again" jq -e '.error.name == "egress_finished"' "$work/answer" >/dev/null
finish
