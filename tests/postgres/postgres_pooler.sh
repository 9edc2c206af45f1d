#!/usr/bin/env bash
# Three replicas share PgBouncer's default pool of 20 connections. postgres_pooler.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2034,SC2119,SC2154 # names shared with the sourced scripts
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH:/usr/sbin
work=$(mktemp -d)
out=$work
# shellcheck source=script/demo-parts.sh
. script/demo-parts.sh
trap stop_all EXIT
set_clock 2026-03-01T00:00:00Z
# shellcheck source=tests/program/checks.sh
. tests/program/checks.sh
direct="postgres://postgres@/postgres?host=$work/server"
store="$direct&port=6432"
spawn postgres tests/postgres/server.sh "$work/server" fsync=off
make_keys
make_charter >/dev/null
wait_for pg_isready -d "$direct"
echo '"postgres" ""' >"$work/server/users"
printf '%s\n' '[databases]' "postgres = host=$work/server" '[pgbouncer]' "unix_socket_dir = $work/server" 'auth_type = trust' \
  "auth_file = $work/server/users" 'pool_mode = session' >"$work/server/pgbouncer.ini"
user=()
[ "$(id -u)" != 0 ] || user=(-u nobody)
spawn pgbouncer pgbouncer "${user[@]}" "$work/server/pgbouncer.ini"
wait_for pg_isready -d "$store"

for replica in 0 1 2; do
  spawn replica$replica daymark --clock-file "$work/clock" authority serve --store "$store" --charter "$work/fleet.charter" \
    --log-key "$work/keys/log.example.key" --port $((port + 10 + replica))
  wait_for curl -sf "http://127.0.0.1:$((port + 10 + replica))/healthz"
done
json 0 . authority grant --store "$store" --role auditor --out "$work/auditor"
readers=()
for reader in $(seq 36); do
  curl -sf -o /dev/null -H "Authorization: Bearer $(cat "$work/auditor")" "http://127.0.0.1:$((port + 10 + reader % 3))/chips?limit=[1-20]" >/dev/null &
  readers+=($!)
done
for reader in "${readers[@]}"; do check "a parallel reader is served" wait "$reader"; done
json 0 '.grants | length == 1' authority grants --store "$store"
finish
