#!/usr/bin/env bash
# Parties that have only their keys collect signatures through the authority. The owner's key is in SoftHSM if that is installed.
#   proposals.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
. tests/program/checks.sh
work=$(mktemp -d)
out=$work
export DAYMARK_HOME=$work/home
unset DAYMARK_CREDENTIAL
. script/demo-parts.sh
on_joined() { DAYMARK_HOME=$work/joined DAYMARK_HOST_NAME=joined "$@"; }
stop_joined() { on_joined daymark down >/dev/null 2>&1; return "$1"; } # STATUS
trap 'stop_joined $?; stop_all' EXIT
set_clock 2026-03-01T00:00:00Z
wait_hours() { offset=$((offset + $1 * 3600000)) && write_clock; }
prints() { # PATTERN ARGUMENT…
  told "${@:2}" 2>&1 | cat >"$work/text" # cat waits for the filter of stderr too.
  if grep -Eq -- "$1" "$work/text"; then pass; else fail "daymark ${*:2}: no '$1' in $(cat "$work/text")"; fi
}

make_keys
key_dir=$work/keys
owner=$key_dir/owner.key
skipped=("proposals: softhsm2 is not installed")
module=$(ls /usr/lib/softhsm/libsofthsm2.so /usr/lib64/softhsm/libsofthsm2.so 2>/dev/null | head -1)
if [ -n "$module" ] && command -v softhsm2-util >/dev/null; then
  skipped=()
  export SOFTHSM2_CONF=$work/softhsm2.conf DAYMARK_TOKEN_PIN=4321
  mkdir "$work/tokens"
  printf 'directories.tokendir = %s/tokens\nobjectstore.backend = file\nlog.level = ERROR\n' "$work" >"$SOFTHSM2_CONF"
  softhsm2-util --init-token --free --label owner --so-pin 12345678 --pin 4321 >/dev/null
  openssl genpkey -algorithm ed25519 -out "$work/owner.pem"
  softhsm2-util --import "$work/owner.pem" --token owner --label signing --id 01 --pin 4321 >/dev/null
  rm "$key_dir/owner.key" "$key_dir/owner.pub"
  owner="pkcs11:token=owner;object=signing?module-path=$module"
  json 0 .sign keygen owner --token "$owner" --out "$key_dir"
fi
make_charter >/dev/null
start_witnesses
start_authority
at=(--authority "$authority")

# Only parties and the operator read the inbox.
json 2 '.error.text | test("--key")' inbox "${at[@]}"
json 2 '.error.text | test("jurong.key.*does not list this key")' inbox --key "$key_dir/jurong.key" "${at[@]}"
as auditor refused authority_refused inbox "${at[@]}"
as operator json 0 '.items == []' inbox "${at[@]}"

# A proposed suspension survives a restart from a backup, and keeps its length.
json 0 '.submitted == false and .duration_s == 43200 and (.next | test("^daymark inbox sign [0-9a-f]{64} "))' \
  order draft suspend --for 12h --reason review --propose --key "$key_dir/regulator-a.key" "${at[@]}"
id=$(jq -r .id "$work/answer")
starts=$(jq -r .earliest "$work/answer")
json 0 '.declined_by == ["maker"] and .state == "open"' inbox decline "${id:0:8}" --key "$key_dir/maker-spare.key" "${at[@]}"
succeeds told authority backup "$work/authority" --out "$work/backup"
kill "${pid_of[authority]}" && wait "${pid_of[authority]}"
mv "$work/authority" "$work/lost" && mv "$work/backup" "$work/authority"
start_authority
json 0 '.items == []' inbox --key "$key_dir/maker.key" "${at[@]}"
json 0 '.items | length == 1' inbox --all --key "$key_dir/maker.key" "${at[@]}"
json 0 '.items | map(.for_me) == [true]' inbox --key "$owner" "${at[@]}"
wait_hours 20
prints "starts at $starts and lasts 12 h" inbox show "${id:0:8}" --key "$owner" "${at[@]}"
json 2 '.error.text | test("64 digits")' inbox sign "${id:0:8}" --key "$owner" "${at[@]}"
json 2 '.error.text | test("Nothing in the inbox")' inbox sign "$id" "$(printf '%064d' 0)" --key "$owner" "${at[@]}"
json 0 ".items[0] | .binds_at == \"$starts\" and .shortened_s == 0" inbox sign --key "$owner" "$id" "${at[@]}"
json 0 '.items[0].submitted' inbox sign "$id" --key "$owner" "${at[@]}"

# A file that is passed by hand loses time, and every step says so. Its signatures are never overwritten.
draft=(order draft suspend --for 12h --expires 6h --reason again --out "$work/s.order" "${at[@]}")
prints 'if it is submitted at .*, it lasts 6 h' "${draft[@]}"
succeeds told order sign "$work/s.order" --key "$owner" "${at[@]}"
prints 'Warning: .* has signatures' "${draft[@]}"
signed=("$work"/s.order.*)
wait_hours 4
prints 'Warning: the suspension lasts (8 h|7 h 59 min) instead of 12 h' order sign "${signed[0]}" --key "$key_dir/maker.key" "${at[@]}"
as signer prints 'Warning: the suspension lasts' order submit "${signed[0]}" "${at[@]}"

# An amendment shows its differences wherever it is signed, and a spare key signs it.
succeeds told charter amend "$work/next.charter" --from "$work/fleet.charter" --bound appeal=35h
amend=(order draft amend --new-charter "$work/next.charter" "${at[@]}")
succeeds told "${amend[@]}" --out "$work/a.order"
prints 'bounds.appeal.*->' order show "$work/a.order" --charter "$work/fleet.charter"
json 0 '.signed_by == ["regulator-b"]' order propose "$work/a.order" --key "$key_dir/regulator-b.key" "${at[@]}"
id=$(jq -r .id "$work/answer")
as operator json 0 '.signed_by == []' "${amend[@]}" --propose
refused order_charter inbox show "$id" --charter "$work/second.charter" --key "$owner" "${at[@]}"
prints 'bounds.appeal.*->' inbox sign "$id" --charter "$work/fleet.charter" --key "$key_dir/owner-spare.key" "${at[@]}"
json 0 '.items | map(.state) == ["overtaken"]' inbox --key "$owner" "${at[@]}"
wait_hours 25
prints 'The charter has been amended' inbox --charter "$work/fleet.charter" --key "$owner" "${at[@]}"

# The signers of an admission learn that a suspended GPU's serial number has come back with a new chip ID.
succeeds told up --detach --listen "127.0.0.1:$((port + 30))" --chips simulated:1
json 0 .submitted order draft suspend --chip gpu0 --for 12h --reason review --propose
on_joined succeeds told up --detach --chips simulated:1 --join "$(told up token --json | jq -r .token)"
maker=(--key "$DAYMARK_HOME/law/keys/maker.key")
is_named() { on_joined told inbox "${maker[@]}" --json >"$work/listed" && id=$(jq -er '.items[0].id' "$work/listed") &&
  on_joined told inbox show "$id" "${maker[@]}" --json | jq -e '.order.host == "joined/gpu0"'; }
eventually "the inbox names the GPU's host" is_named
check "the list warns" jq -e '.items[0].warning | test("suspended")' "$work/listed"
on_joined prints '^Warning: .*suspended' inbox show "$id" "${maker[@]}"
on_joined prints '^Warning: .*suspended' inbox sign "$id" "${maker[@]}"
json 0 '.items[0] | .submitted and (.order.warning | test("suspended"))' inbox sign "$id"
finish "${skipped[@]}"
