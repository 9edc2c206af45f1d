#!/usr/bin/env bash
# Runs script/demo from another directory, as a newcomer would, and checks what it prints. .ci/run calls it first.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
printed=$(mktemp)
trap 'rm -f "$printed"' EXIT
fail() { echo "The demo is wrong: $1"; exit 1; }
cd /
"$root/script/demo" | tee "$printed"

[ "$(wc -l <"$printed")" -le 60 ] || fail "it prints more than 60 lines"
[ "$(grep -c '^[1-9]\. ' "$printed")" = 9 ] || fail "it does not have nine steps"
! grep -q '[{}]' "$printed" || fail "it prints JSON"
verify=$(grep -E '[0-9a-f]{32}' "$printed")
[[ $verify == *' verify '* && $verify != *$'\n'* ]] || fail "it prints a full hash outside the command that verifies the bundle"
bash -c "$verify" >/dev/null || fail "the command that it prints does not verify the bundle"
[ "$(grep -c '^<tr>' "$(sed -n 's/^Report: //p' "$printed")")" = 9 ] || fail "the report does not summarise the nine steps"
grep -q physics "$(sed -n 's/^Usage statement: //p' "$printed")" || fail "the statement does not name its account"

# A command that the demo's build leaves out says how to build it.
if grep -qx DAYMARK_ALL_COMMANDS:BOOL=OFF "$root/build/dev/CMakeCache.txt"; then
  ! said=$("$root/build/dev/cmd/daymark/daymark" audit new --help 2>&1) || fail "a command that is left out succeeds"
  [[ $said == *script/build* ]] || fail "a command that is left out says: $said"
fi
