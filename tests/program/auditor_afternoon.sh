#!/usr/bin/env bash
# An auditor's afternoon: 3 halls, 64 hosts of 8 accelerators, 5 % cheats of each kind, as docs/guides/inventory-audit.md shows it.
#   auditor_afternoon.sh SOURCE_DIR PROGRAM_DIR [FOLDER]    FOLDER, which is made: keep all files there
set -uo pipefail
set -- "$(realpath "$1")" "$(realpath "$2")" "${3:+$(realpath -m "$3")}"
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
out=$work
. script/demo-parts.sh
trap stop_all EXIT
. tests/program/checks.sh
unset DAYMARK_HALL DAYMARK_TPM
halls_of=$1/tests/program/auditor_halls.py
export LD_LIBRARY_PATH=${2%/*/*}/fakes
port=$(free_base)
cd "$work" || exit

names=(north south west)
places=("41.00,113.10" "24.80,113.60" "26.40,106.60")
# More than a busy machine takes to answer over loopback, and far less than the way of the hosts that are elsewhere.
export radius_km=1000
halls=()
for i in 0 1 2; do
  daymark keygen "${names[$i]}" --out . >/dev/null
  halls+=(--hall "${names[$i]}=${places[$i]},$radius_km" --beacon "${names[$i]}.pub=${places[$i]},127.0.0.1:$((port + i))")
done
listen() { # FIRST_PORT : a beacon for each hall
  local i
  for i in 0 1 2; do
    spawn "${names[$i]}" daymark beacon serve --key "${names[$i]}.key" --place "${places[$i]}" --listen "127.0.0.1:$(($1 + i))" \
      --exchanges 16 --batch-ms 0
  done
}
new() { # SEASON
  daymark stocktake new --list "$1.csv" --window 20m --title "Three sites, $1" --out "$1.challenge" "${halls[@]}" >"$1.new" || fail "stocktake new $1"
}
# As an operator does it: once more where a busy machine was slow to answer the beacon.
answer() { # SEASON TRIES HOST HALL
  local tries
  for ((tries = 0; tries < $2; ++tries)); do
    DAYMARK_FAKE_NVML=$1/$3.gpus daymark stocktake answer "$1.challenge" --host "$3" --hall "$4" --tpm none --out "$1" --json >"$1/$3.json" || return
    jq -e --argjson km "$radius_km" '[.beacons[].km_most // infinite] | min < $km' "$1/$3.json" >/dev/null && return
  done
}
export -f answer
# shellcheck disable=SC2016 # the inner shell expands it
answer_all() { # SEASON HOW TRIES : the hosts that answer so, some at a time
  awk -v how="$2" '$3 == how {print $1, $2}' "$1/hosts" | xargs -P 4 -L 1 bash -c 'answer "$@"' answer "$1" "$3"
}
judge() { # STATUS FILE… : into judged.json
  daymark stocktake judge "${@:2}" --rehearsal-root maker.root.pem --json >judged.json 2>err
  local got=$?
  check "judge ${*:2} ends with $got, not $1: $(head -c 300 err)" [ $got = "$1" ]
}

# Spring: everything is as the papers say.
"$halls_of" spring .
listen "$port"
new spring
answer_all spring here 5
judge 0 spring.challenge spring
mv judged.json spring.json

# Autumn: some answer with what they had, some from far away, and some accelerators are not what their labels say.
"$halls_of" autumn .
new autumn
answer_all autumn here 5
awk '$3 == "old" {print $1}' autumn/hosts | while read -r host; do cp "spring/spring.$host.answer" "autumn/autumn.$host.answer"; done
for name in "${names[@]}"; do kill "${pid_of[$name]}" && wait "${pid_of[$name]}"; done 2>/dev/null
listen $((port + 10))
for i in 0 1 2; do echo "{\"listen\":\"127.0.0.1:$((port + i))\",\"target\":\"127.0.0.1:$((port + 10 + i))\",\"rtt_ms\":25}"; done | jq -s . >far.pairs
spawn far daymark beacon relay far.pairs
answer_all autumn relayed 1
judge 1 autumn.challenge autumn --before spring.json --page autumn.html --csv autumn.judged.csv --record autumn.record
mv judged.json autumn.json
check "every cheat is found by its rule, and nobody else accused" "$halls_of" compare .

# A stranger has the record alone, and comes to the same.
judge 1 autumn.record
check "the record is judged as the answers were" cmp autumn.json judged.json
[ -z "$3" ] || { mkdir -p "$3" && cp -r . "$3"; }
finish
