#!/usr/bin/env bash
# A fleet whose quorum needs litewitness, from Debian unstable. It is a long check. litewitness.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PWD/build/litewitness:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
. tests/program/machines.sh
[ "${DAYMARK_LONG:-0}" = 1 ] || { finish "litewitness: it runs only with --long"; exit; }
origin=example.org/gpus
url=http://127.0.0.1:7380

ssh-keygen -q -t ed25519 -N '' -f "$work/witness.key"
ssh-agent -D -a "$work/agent" >/dev/null &
background+=($!)
eventually "the agent has the key" env SSH_AUTH_SOCK="$work/agent" ssh-add "$work/witness.key"
litewitness -db "$work/witness.db" -name witness.example.org/lite -ssh-agent "$work/agent" -listen 127.0.0.1:7380 \
  -key "$(ssh-keygen -lf "$work/witness.key.pub" | cut -d ' ' -f 2)" 2>"$work/witness.log" &
background+=($!)
eventually "litewitness starts" curl -s $url
vkey=$(grep -oE 'witness\.example\.org/lite\+[^ "]+' "$work/witness.log" | head -1)

export DAYMARK_HOME=$work/hub
# The witness uses the real clock, so the fleet starts one notice period in the past.
echo $((-73 * 3600000)) >"$work/clock"
succeeds dm up --detach --chips simulated:1 --listen 127.0.0.1:7100 --log-origin $origin || exit
json 0 '.binds_at != null' charter amend "$work/next.charter" --witness "lite=$vkey,$url" --submit
advance_clock 73h

# It refuses a log that it does not know, and `doctor` says so.
suspend=(order draft suspend --for 1h --reason review --propose --expires 1h)
json 3 .error "${suspend[@]}"
json 1 'any(.problems[]; .text | contains("7380") and contains("refused"))' doctor

log_vkey=$(grep -aoE "$origin\+[0-9a-f]{8}\+[A-Za-z0-9+/]{44}" "$DAYMARK_HOME/law/fleet.charter")
succeeds witnessctl add-log -db "$work/witness.db" -origin $origin
succeeds witnessctl add-key -db "$work/witness.db" -origin $origin -key "$log_vkey"
announced() { dm status --chip gpu0 --json | jq -e '.announced | length >= 1'; }
advance_clock 2m --step 1m
eventually "the GPU accepts an order that litewitness cosigned" announced
check "the checkpoint has its cosignature" grep -q '^— witness.example.org/lite ' <(curl -s http://127.0.0.1:7100/checkpoint)
eventually "the refusal is over" is_healthy hub

# After a restart, the authority learns the witness's size from status 409.
succeeds dm down
succeeds dm up --detach
json 0 .submitted order draft resume --reason over --propose
finish
