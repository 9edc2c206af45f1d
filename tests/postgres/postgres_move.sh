#!/usr/bin/env bash
# A fleet moves to PostgreSQL and back while its chips renew, also when moves are killed: postgres_move.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2016,SC2034,SC2119,SC2154 # filters of jq; names shared with the sourced scripts
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
out=$work
firmware_chip=0
# shellcheck source=script/demo-parts.sh
. script/demo-parts.sh
trap stop_all EXIT
set_clock 2026-03-01T00:00:00Z
# shellcheck source=tests/program/checks.sh
. tests/program/checks.sh
store="postgres://postgres:swordfish@/postgres?host=$work/server"
spawn postgres tests/postgres/server.sh "$work/server" fsync=off
make_keys
make_charter >/dev/null
wait_for pg_isready -d "$store"

serve() { # NAME PORT OPTION…
  spawn "$1" daymark --clock-file "$work/clock" authority serve --charter "$work/fleet.charter" \
    --log-key "$work/keys/log.example.key" --port "$2" "${@:3}"
}
health() { curl -sf "$authority/healthz" | jq -e "$1"; }
in_database() { health '.leader'; }
in_folder() { health 'has("leader") | not'; }
stopped_with() { # NAME STATUS
  wait "${pid_of[$1]}"
  [ $? = "$2" ] && unset "pid_of[$1]"
}

# Each chip takes a licence that answers a request made after the call.
license_all() {
  local before
  before=$(jq -s 'map(.licence.id // .queued.id // 0) | max' "${states[@]}")
  advance 2
  wait_for jq -es --argjson before "$before" 'all([.licence.id, .queued.id] | max > $before)' "${states[@]}"
}

# Grants are acknowledged writes that anybody can count.
write_on() {
  local hash
  until [ -e "$work/enough" ]; do
    hash=$(openssl rand -hex 32)
    ! curl -sf -H "@$work/credentials/admin.header" -d "{\"role\":\"monitor\",\"sha256\":\"$hash\"}" "$authority/grants" >/dev/null ||
      echo "${hash:0:16}" >>"$work/acknowledged"
    sleep 0.02
  done
}

killed_moves() { # FROM TO
  local after
  for after in 0.05 0.1 0.15 0.2 0.3; do
    timeout --signal KILL "$after" daymark authority move --from "$1" --to "$2"
  done >/dev/null 2>&1
}

grant admin
start_witnesses
start_authority
kill "${pid_of[authority]}"
stopped_with authority 0
serve authority "$port" --dir "$work/authority" --store "$store"
wait_for in_folder
for beacon in "${!beacon_names[@]}"; do start_beacon "$beacon"; done
start_relay relay $((port + 20)) "$site"
start_chips 2
for chip in "${chips[@]}"; do
  as operator json 0 .chip chip enroll --governor "$work/g$chip.sock" --authority "$authority" --maker-key "$work/keys/maker.key" \
    --owner-key "$work/keys/owner.key" --key "$work/keys/owner.key" --key "$work/keys/authority.key" --serial "moved-$chip"
done
echo '{"validity_s":86400,"allowance_teraops":1000000}' >"$work/terms.json"
license_all
spawn writer write_on

json 0 '.chips == 2 and .orders > 2 and (.to | contains("swordfish") | not)' authority move --from "$work/authority" --to "$store"
wait_for in_database
license_all
DAYMARK_STORE=$store refused authority_moved authority grants --dir "$work/authority"
DAYMARK_STORE=$store json 0 '.role == "auditor"' authority grant --role auditor --out "$work/later.cred"

# A replica that knows the database alone ends when the fleet leaves it.
serve replica $((port + 30)) --store "$store"
wait_for curl -sf "http://127.0.0.1:$((port + 30))/healthz"
json 0 '.chips == 2' authority move --from "$store" --to "$work/authority"
check "the replica ends with 3" stopped_with replica 3
check "it says where the fleet went" grep -q "moved to another store.*$work/authority" "$work/replica.log"
wait_for in_folder
license_all

killed_moves "$work/authority" "$store"
json 0 '.chips == 2' authority move --from "$work/authority" --to "$store"
wait_for in_database
killed_moves "$store" "$work/authority"
json 0 '.chips == 2' authority move --from "$store" --to "$work/authority"
wait_for in_folder
license_all

touch "$work/enough"
stopped_with writer 0
json 0 "[.grants[].id] | $(jq -Rs 'split("\n")[:-1]' "$work/acknowledged") as \$all | (\$all | length > 10) and (\$all - . == [])" \
  authority grants --dir "$work/authority"
json 0 '.items | length == 2' chip list --authority "$authority" --credential "$work/later.cred"
check "no chip ever stood" jq -es 'all(.state == "observing" or .state == "licensed")' "$work/lanes.jsonl"
check "all chips are licensed" jq -es 'all(.state == "licensed" and .consistent)' "${states[@]}"
check "no password is told" test -z "$(grep -rls swordfish "$work"/*.log "$work/authority")"

for wrong in "" "--store $store --address 0.0.0.0 --allow-public" "--store $store --advertise db:7100"; do
  # shellcheck disable=SC2086 # several words
  json 2 '.error.name == "usage_wrong"' authority serve --charter "$work/fleet.charter" --log-key "$work/keys/log.example.key" $wrong
done
refused store_url authority grants --store "mysql://db/fleet"
refused store_not_opened authority grants --store "postgres:///postgres?host=$work/nowhere"
finish
