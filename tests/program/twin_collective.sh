#!/usr/bin/env bash
# How long collectives take, as people ask for it. twin_collective.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
echo 0 >"$work/clock"

collective() { json 0 "$1" twin collective "${@:2}"; }
wrong() { # MEMBER-TEXT OPTIONS… : wrong use, and a message that says this
  json 2 ".error.name == \"usage_wrong\" and (. | tostring | contains(\"$1\"))" twin collective "${@:2}"
}

members='keys == ["algorithm", "bound_s", "busbw_GBps", "closed_form_s", "model", "summary", "time_s"]'
for system in cm384 nvl72 hgx-h100 hgx-h200 hgx-h20; do
  for op in all-reduce all-gather reduce-scatter all-to-all dispatch combine; do
    collective "$members and .time_s >= .bound_s" --system "$system" --ranks 8 --op "$op" --bytes 1GiB
  done
done
# The switches of NVLink add up: more than the 450 GB/s of the wire.
collective '.algorithm == "in-switch" and .busbw_GBps > 450' --system hgx-h100 --ranks 8 --op all-reduce --bytes 8GiB
collective '.algorithm == "ring" and .busbw_GBps < 400' --system hgx-h100 --ranks 8 --bytes 8GiB --algorithm ring
# One size in three writings.
for bytes in 1073741824 1GiB 1.073741824e9 1G; do
  collective '(.bound_s * 1e9 | round) == 2386693' --system hgx-h100 --ranks 8 --bytes "$bytes"
done
collective '.time_s > .bound_s' --system atlas900-sc --ranks 165000 --bytes 1GB --algorithm hierarchical
collective '(.items | length) == 25 and .items[0].bytes == 1024' --system nvl72 --all-sizes --svg "$work/curve.svg"
json 0 '.' twin collective --system cm384 --bytes 1e9
grep -q '<svg' "$work/curve.svg" || fail "no curve drawn"

collective '.summary | test("CloudMatrix384.*estimated")' --system 910C --bytes 1GiB
wrong cm384 --system cm385 --ranks 8 --bytes 1GiB
wrong -- --ranks --system cm384 --ranks 1 --bytes 1GiB
wrong -- --bytes --system cm384 --ranks 8 --bytes 1XB
wrong -- --bytes --system cm384 --ranks 8 --bytes 0
wrong all-gather --system cm384 --ranks 8 --op broadcast --bytes 1GiB
wrong direct --system cm384 --ranks 8 --op all-to-all --bytes 1GiB --algorithm ring
wrong all-sizes --system cm384 --ranks 8
finish
