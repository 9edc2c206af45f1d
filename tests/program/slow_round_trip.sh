#!/usr/bin/env bash
# A slow measurement proves neither that a GPU is inside a zone nor that it is outside, and a restart replaces it.
# slow_round_trip.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
export DAYMARK_HOME=$work/fleet
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
echo 0 >"$work/clock"
clock=(--clock-file "$work/clock")
compile=(order fence compile --fleet --not-country CN)

succeeds cc -shared -fPIC tests/program/slow_answers.c -o "$work/slow_answers.so" || exit
succeeds env LD_PRELOAD="$work/slow_answers.so" daymark "${clock[@]}" up --detach --gpu-source simulated:2 --location 1.35,103.82 || exit
eventually "the beacon measures both GPUs" daymark "${clock[@]}" locate --all
json 1 '.items | length == 2 and all(.verdict == "undecided" and .landmarks[0].rtt_ms >= 16)' locate --all --not-country CN
json 1 '.holds == false' "${compile[@]}"

succeeds tests/await-short-round-trips.sh "${clock[@]}"
json 0 '.items | length == 2 and all(.verdict == "inside")' locate --all --near Singapore --within 500 --not-country CN
json 0 '.holds' "${compile[@]}"
finish
