#!/usr/bin/env bash
# The owner of a production fleet is notified through Alertmanager and a command. watch.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2016 # filters of jq
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
. tests/program/machines.sh
alertmanager=http://127.0.0.1:9093
start_alertmanager() {
  printf '%s\n' 'route: {receiver: nobody}' 'receivers: [{name: nobody}]' >"$work/alertmanager.yml"
  prometheus-alertmanager --config.file "$work/alertmanager.yml" --storage.path "$work/alertmanager" --web.listen-address 127.0.0.1:9093 \
    --cluster.listen-address '' 2>"$work/alertmanager.log" &
  receiver=$!
  background+=("$receiver")
  eventually "Alertmanager starts" curl -sf $alertmanager/-/ready
}
start_watcher() {
  run_on owner watch.log watch --webhook $alertmanager/api/v2/alerts --command "cat >>'$work/mail'" --metrics 127.0.0.1:9401
  watcher=$!
  eventually "the watcher starts" curl -sf http://127.0.0.1:9401/metrics
}
stop_watcher() { kill "-${1:-TERM}" "$watcher"; wait "$watcher" 2>/dev/null; }
alerts() { curl -sf $alertmanager/api/v2/alerts | jq -r --arg kind "$1" '.[] | select(.labels.kind == $kind) | .annotations.summary'; }
alerted() { alerts "$1" | grep -F "$2"; } # KIND TEXT
is_resolved() { [ -z "$(alerts "$1")" ]; }
has_metric() { curl -sf http://127.0.0.1:9401/metrics | grep -Fx "$1"; }
suspend() { # REASON : the maker proposes it, and sets $order
  on maker json 0 . order draft suspend --chip node/gpu0 --for 1d --reason "$1" --propose
  order=$(jq -r .id "$work/answer")
}

succeeds on hub dm up --detach --enforce --chips simulated:1 --listen 127.0.0.1:7100 || exit
succeeds on node dm up --detach --join "$(token)" --chips simulated:1
succeeds on hub dm admit --all
advance_clock 2h --step 1h
go_to_production
log_in owner maker regulator authority
run_on authority signer.log signer run --poll-ms 200
signer=$!
on owner json 1 '.complete and [.events[].kind] == ["amendment"]' watch --once
handover=$(jq -r '.events[0].subject' "$work/answer")
on owner json 0 '.problems == []' doctor
advance_clock 74h
advance_clock 25h
on owner json 0 '.complete and .events == []' watch --once
on owner dm status >"$work/status" 2>&1
check "status tells a party where the GPUs are listed" grep -q "daymark gpu list" "$work/status"
on nobody json 2 '.error.text | contains("--log-url")' log monitor --once --dir "$work/blind" --charter "$work/owner/law/fleet.charter"

# Alertmanager is down, and the watcher is killed before it can deliver.
start_watcher
suspend "Export review"
advance_clock 0s
check "the command has run" grep -q "Proposed: .*suspend.*node/gpu0" "$work/mail"
check "the metrics show the backlog" has_metric 'daymark_watch_undelivered{destination="webhook"} 1'
on owner json 1 '[.problems[].check] == ["watcher"]' doctor
on regulator json 0 '.items[0].submitted' inbox sign "$order"
advance_clock 0s
stop_watcher KILL
start_alertmanager
start_watcher
eventually "the proposal arrives late" alerted proposal suspend
eventually "the restriction names the GPU" alerted restriction node/gpu0
check "it has the reason" alerted restriction "Export review"
same "mails about the restriction" 1 "$(grep -c 'order for node/gpu0' "$work/mail")"
check "the proposal's outcome" grep -q "Resolved: This proposal has passed" "$work/mail"
on owner json 2 '.error.text | contains("No submitted order")' order appeal 000000000000 --text "A typo."
on owner json 0 ".order == \"$order\"" order appeal "${order:0:12}" --text "The review names another GPU."
appealed=$order

# A new watcher whose clock is far ahead still reports the suspension.
echo $(($(<"$work/clock") + 60 * 86400000)) >"$work/clock-ahead"
on regulator daymark --clock-file "$work/clock-ahead" watch --once >"$work/ahead" 2>&1
check "a wrong clock hides nothing" grep -q "Export review" "$work/ahead"
check "the clock is named" grep -q "check this machine's clock" "$work/ahead"
suspend "Nobody else signs this"

echo inspection >"$work/evidence"
on maker json 0 . chip deny hub/gpu0 --rule "It left its site." --evidence "$work/evidence"
on owner json 0 .denial_proposed why hub/gpu0
on owner json 0 '.denial_proposed == false' why node/gpu0
jq '.cluster_max = 4' "$work/hub/terms.json" >"$work/terms.json" && mv "$work/terms.json" "$work/hub/terms.json"
kill "$signer"
jq '.cluster.most = 4' "$work/authority/rules.json" >"$work/rules.json"
run_on authority signer.log signer run --poll-ms 200 --rules "$work/rules.json"
signer=$!
eventually "the signer has its new rules" grep -qF "$work/rules.json" "$work/signer.log"
succeeds on node dm down
advance_clock 8h --step 2h
check "the appeal" alerted appeal "appealed"
same "requests to confirm a suspension that ends first" 0 "$(grep -c -e --confirms "$work/mail")"
check "the denial case" alerted denial "It left its site."
check "the silent host" alerted silent_host node
check "the new terms" alerted licence_terms "new licence terms"
on authority json 1 'any(.events[]; .summary | contains("may already have ended"))' watch --once
check "the metrics count it" has_metric 'daymark_watch_events{kind="silent_host"} 1'
kill "$receiver" && wait "$receiver"
start_alertmanager
advance_clock 0s
check "a restarted Alertmanager gets it again" alerted silent_host node
on owner json 2 '.error.text | contains("Another `daymark fleet watch`")' watch --once
succeeds on node dm up --detach
advance_clock 1m --step 30s
check "the host is back" is_resolved silent_host

# The owner replaces its key. The old one loses its permission, and the new one reads on.
stop_watcher
daymark keygen owner --out "$work/new" >/dev/null
on owner json 0 .proposal charter replace-key owner "$work/new/owner.pub"
on maker json 0 '.items[0].submitted' inbox sign "$(jq -r .proposal "$work/answer")"
advance_clock 74h
on owner json 1 '.complete and any(.events[]; .kind == "permission") and all(.events[]; .kind != "contact" and .kind != "log")' watch --once
on owner json 1 '.problems[0].fix | contains("daymark login")' doctor
on owner json 2 '.error.text | contains("daymark login")' inbox
on owner json 0 '.party == "owner"' login --key "$work/new/owner.key"
on owner json 0 '.signers | sort == ["maker", "regulator"]' order show "${appealed:0:12}"
on owner json 0 '(.signers | index("owner")) and all(.life[]; .detail | contains("no known") | not)' order show "$handover"
check "it lists the changes" jq -e 'any(.changes[]; .member == "trial")' "$work/answer"

# A host that joins now needs the new key's consent to send its usage.
on owner json 0 '.problems == []' doctor
succeeds on late dm up --detach --join "$(token)" --chips simulated:1
on owner json 1 .complete watch --once
succeeds on maker dm admit --all --key "$work/keys/maker.key" --key "$work/new/owner.key" --key "$work/keys/authority.key"
on owner json 1 '.problems[0].fix | contains("usage collect")' doctor
on owner json 0 .collecting usage collect
on owner json 0 '.problems == []' doctor
: >"$work/mail"
advance_clock 4d --step 2d
on owner json 1 .complete watch --once --command "cat >>'$work/mail'"
check "the new GPU's first terms" grep -q "new licence terms: 1" "$work/mail"
check "the expired proposal" grep -q "Resolved: This proposal has not passed" "$work/mail"
check "the end of the time to answer" grep -q "The time for an answer has ended" "$work/mail"
on maker json 0 .case chip deny hub/gpu0
case=$(jq -r .case "$work/answer")
for party in maker regulator; do on $party json 0 . chip deny hub/gpu0 --case "$case"; done
on owner json 1 'any(.events[]; .action | contains("stops the GPU from"))' watch --once
on owner json 3 '.error.text | contains("gpu restore")' order appeal "$case" --text "It is still here."

# The watcher's disk fills up. It says so, and catches up when there is space again.
skipped=()
mkdir "$work/maker/watch"
if mount -t tmpfs -o size=4m,mode=700 daymark-test "$work/maker/watch" 2>/dev/null; then
  run_on maker full.log watch --command "cat >>'$work/full-mail'"
  watcher=$!
  eventually "the maker's watcher starts" grep -q "It left its site" "$work/full-mail"
  advance_clock 0s
  cat /dev/zero >"$work/maker/watch/filler" 2>/dev/null
  suspend "Full disk"
  on regulator json 0 '.items[0].submitted' inbox sign "$order"
  advance_clock 0s
  check "the full disk is reported" grep -q "cannot save its state" "$work/full-mail"
  for _ in {1..12}; do # Each write of a round gets its turn to fail.
    truncate -s -4K "$work/maker/watch/filler"
    advance_clock 0s
  done
  rm "$work/maker/watch/filler"
  advance_clock 0s
  same "mails about the order" 1 "$(grep -c 'is in the log.*Full disk' "$work/full-mail")"
  check "the disk is fine again" grep -q "Resolved: .*cannot save its state" "$work/full-mail"
  stop_watcher
  on maker json 1 '.complete and all(.events[]; .kind != "log")' watch --once
  umount "$work/maker/watch"
else
  skipped=("a full disk needs permission to mount a tmpfs")
fi

# The signer stops. The problem says how long the licences last.
kill "$signer"
advance_clock 2d --step 12h
on owner dm doctor >"$work/doctor" 2>&1
check "the licences' end" grep -q "The current licences end at" "$work/doctor"

# An order that is logged just before the authority goes down is read from a mirror.
suspend "Second review"
on regulator json 0 '.items[0].submitted' inbox sign "$order"
succeeds on hub dm down
start_watcher
eventually "a mirror serves the log" alerted restriction "Second review"
advance_clock 11m
check "the loss of contact" alerted contact "cannot ask the authority"
same "the log is still verified" 1 "$(alerts contact | wc -l)"
check "it raised no false alert about the log" is_resolved log
stop_watcher
for site in 3 4; do succeeds on site$site dm down; done
on owner json 3 '.complete == false' watch --once
on owner json 3 .error log monitor --once --dir "$work/blind"
finish "${skipped[@]}"
