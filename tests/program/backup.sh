#!/usr/bin/env bash
# An authority's folder is copied while chips renew, judged, and put back. backup.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
charter=$DAYMARK_HOME/law/fleet.charter
auth=$DAYMARK_HOME/authority
up() { daymark --clock-file "$work/clock" up --detach "$@" >/dev/null 2>"$work/err" || { cat "$work/err"; exit 1; }; }
up --chips simulated:2 --enforce

json 0 '.backup | length > 0' authority backup "$auth" --out "$work/copy"
json 0 '(.log | startswith("log-")) and .orders >= 3 and .log_entries >= 3' authority check "$work/copy" --charter "$charter"
json 3 '.error.name == "file_exists"' authority backup "$auth" --out "$work/copy"
json 3 '.error.name == "folder_locked"' authority check "$auth" --charter "$charter"
json 3 '.error.name == "store_not_opened"' authority backup "$work/nothing" --out "$work/other"
json 3 '.error.name != null' authority check "$work/copy" --charter tests/vectors/none

# Another day: the copy is behind what witnesses cosigned since, and says so with the database of today.
echo $((80 * 3600000)) >"$work/clock"
log_has_grown() { [ "$(sed -n 2p "$auth/log/checkpoint")" != "$(sed -n 2p "$work/copy/log/checkpoint")" ]; }
until_true log_has_grown
daymark down >/dev/null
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

# The folder of today goes on as it is; its copy is as good.
daymark authority backup "$auth" --out "$work/today" >/dev/null
json 0 '.orders >= 4' authority check "$work/today" --charter "$charter"
mv "$auth" "$work/lost" && mv "$work/today" "$auth"
up
# A chip that was started anew needs its beacon first.
until_true daymark --clock-file "$work/clock" status --check
json 0 '.chips | length == 2' status --check
finish
