#!/usr/bin/env bash
# Backs up a running authority, checks the backup, and restores it. backup.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_HOST_NAME=first
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
charter=$DAYMARK_HOME/law/fleet.charter
auth=$DAYMARK_HOME/authority
up() { daymark --clock-file "$work/clock" up --detach "$@" >/dev/null 2>"$work/err" || { cat "$work/err"; exit 1; }; }
up --chips simulated:2 --enforce

json 0 '.backup | length > 0' authority backup "$auth" --out "$work/copy"
json 0 '.with_keys' authority backup --with-keys
with_keys=$(jq -r .backup "$work/answer")
same "mode of a key in the backup" 600 "$(stat -c %a "$with_keys/installation/law/keys/log.key")"
refused folder_locked authority restore "$work/copy"
json 0 '(.log | startswith("log-")) and .orders >= 3 and .log_entries >= 3' authority check "$work/copy" --charter "$charter"
json 3 '.error.name == "file_exists"' authority backup "$auth" --out "$work/copy"
json 3 '.error.name == "folder_locked"' authority check "$auth" --charter "$charter"
json 3 '.error.name == "store_not_opened"' authority backup "$work/nothing" --out "$work/other"
check "a failed backup leaves nothing" test -z "$(find "$work" -maxdepth 1 -name 'other*')"
mkdir "$work/slash.part" "$work/restored.restoring"
json 0 '.backup | length > 0' authority backup "$auth" --out "$work/slash/"
json 0 '.orders >= 3' authority check "$work/slash" --charter "$charter"
json 0 'has("error") | not' authority restore "$work/slash" --dir "$work/restored" --charter "$charter"
check "the user's directories are kept" test -d "$work/slash.part" -a -d "$work/restored.restoring"
json 3 '.error.name != null' authority check "$work/copy" --charter tests/vectors/none

# A running host reports its names again, because a restore can lose them.
python3 - "$auth/authority.db" <<'PY'
import sqlite3, sys
with sqlite3.connect(sys.argv[1]) as db:
    assert db.execute("DELETE FROM documents WHERE CAST(body AS TEXT) LIKE 'first/%'").rowcount == 2
PY
same "the names were removed" 0 $?
is_named() { daymark chip list --host first --json | jq -e '.items | length == 2'; }

# Another day: the copy is behind what witnesses cosigned since, and says so with the database of today.
advance_clock 80h
log_has_grown() { [ "$(sed -n 2p "$auth/log/checkpoint")" != "$(sed -n 2p "$work/copy/log/checkpoint")" ]; }
succeeds log_has_grown
eventually "the names are back" is_named
gpu=$(daymark status --json | jq -r '.chips[0].chip')
succeeds daymark --clock-file "$work/clock" order draft suspend --chip "$gpu" --for 5d --reason review --propose
suspension() { daymark --clock-file "$work/clock" chip show "$gpu" --json | jq -ce .suspension; }
check "the GPU has a suspension" suspension
before=$(suspension)
daymark down >/dev/null
json 0 '.behind' authority check "$work/copy"
cp -r "$work/copy" "$work/mixed"
cp "$auth/authority.db" "$work/mixed/authority.db"
json 3 '.error.name == "log_behind"' authority check "$work/mixed" --charter "$charter"

# Damage is found.
cp -r "$work/copy" "$work/damaged"
python3 - "$work/damaged/authority.db" <<'PY'
import sys
data = bytearray(open(sys.argv[1], "rb").read())
data[4096:8192] = bytes(4096)
open(sys.argv[1], "wb").write(data)
PY
json 3 '.error.name | startswith("store_")' authority check "$work/damaged" --charter "$charter"

refused "$(jq -r .error.name "$work/answer")" authority restore "$work/damaged"
json 0 '.behind == false' authority check

# The backup is copied back by hand. The authority notices, and a restore catches up.
mv "$auth" "$work/lost" && cp -a "$work/copy" "$auth"
daymark --clock-file "$work/clock" up --detach >"$work/up" 2>&1
check "up says that the log is behind" grep -q behind "$work/up"
daymark down >/dev/null
mkdir "$work/parties" && mv "$DAYMARK_HOME"/law/keys/{owner,maker,regulator,authority}.key "$work/parties"
refused seal_not_opened authority restore
refused seal_not_opened authority open "$DAYMARK_HOME/restore.sealed" --key "$DAYMARK_HOME/law/keys/log.key" --out "$work/opened"
json 0 '.opened == 1' authority open "$DAYMARK_HOME/restore.sealed" --key "$work/parties/maker.key" --out "$work/opened"
json 0 '.recovered.suspend == 1 and .lost_batches > 0 and (.replaced | endswith("replaced-1"))' authority restore --opened "$work/opened"
mv "$work"/parties/* "$DAYMARK_HOME/law/keys"
up
same "the restored suspension" "$before" "$(suspension)"
licence() { daymark status --json | jq '.chips[1].licence.id'; }
held=$(licence)
advance_clock 24h
check "licences continue after the restore" test "$(licence)" -gt "$held"

# The whole machine is lost, with its witness and mirrors.
daymark down >/dev/null
rm -rf "$work/lost" && mv "$with_keys" "$work/with-keys" && mv "$DAYMARK_HOME" "$work/lost"
json 2 '.error.name == "usage_wrong"' authority restore "$work/copy"
refused file_not_opened authority restore "$work/with-keys"
json 0 '.replaced == null and any(.not_recovered[]; contains("daymark gpu reinstall first"))' authority restore "$work/with-keys" --skip-unreachable
up
json 0 '.release | length == 2' chip reinstall first
finish
