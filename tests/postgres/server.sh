#!/usr/bin/env bash
# A PostgreSQL server for one test, in the foreground: server.sh FOLDER [SETTING=VALUE…]
# It listens at a socket in FOLDER alone, trusts whoever reaches that, and ends with the process that started it.
# Its URL is postgres:///postgres?host=FOLDER&user=postgres. Started again on the same folder, it goes on. Exit status 77: not installed.
set -euo pipefail
folder=$1
shift
programs=$(find /usr/lib/postgresql -mindepth 2 -maxdepth 2 -name bin 2>/dev/null | sort -V | tail -n 1 || true)
[ -x "$programs/postgres" ] || { echo "PostgreSQL is not installed" >&2; exit 77; }
[ "${DAYMARK_SERVICES:-1}" = 1 ] || { echo "This test starts PostgreSQL: list it under POSTGRES_TESTS, or label it services." >&2; exit 2; }
unset LD_PRELOAD # a clock that is set ahead is for the program under test

mkdir -p "$folder"
as_owner=(setpriv --pdeathsig QUIT)
if [ "$(id -u)" = 0 ]; then # PostgreSQL refuses to run as root
  chown nobody "$folder"
  chmod o+x "$(dirname "$folder")"
  as_owner+=(--reuid nobody --regid nogroup --clear-groups)
fi
cd "$folder"
[ -e data/PG_VERSION ] || "${as_owner[@]}" "$programs/initdb" --pgdata data --username postgres --auth trust --encoding UTF8 --locale C --no-sync >/dev/null
exec "${as_owner[@]}" "$programs/postgres" -D data -k "$folder" --listen_addresses= --log_min_messages=fatal "${@/#/--}"
