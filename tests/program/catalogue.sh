#!/usr/bin/env bash
# Systems side by side, export rules by date, requests under a licence. catalogue.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
echo 0 >"$work/clock"

# Both numbers where published totals are not what the parts give.
json 0 '.figures.dense_bf16_pflops.cm384 | .published == 300 and .from_parts == 288.768 and .others[0].value == 299.52' \
  catalog compare cm384 nvl72 --svg "$work/compared.svg"
json 0 '.figures.scaleup_tb_per_s_both_ways.cm384 | .from_parts == 301.056 and .others[0].value == 268.8' catalog compare CM384 NVL72
json 0 '.figures.dense_bf16_pflops["atlas950-pod"].value == null' catalog compare atlas950-pod nvl72 hgx-h20
json 0 '.items | length == 1' catalog check nvl72
grep -q '288.8' "$work/compared.svg" && pass || { fail "no picture"; }
json 2 '.error.name == "usage_wrong"' catalog compare cm384
refused catalog_unknown catalog compare cm384 cm385
refused file_not_written catalog compare cm384 nvl72 --svg "$work/none/x.svg"

# Chips and systems go by their usual names, and each answer opens with its summary.
json 0 '(.summary | startswith("The catalogue contains")) and any(.items[]; .id == "h20-sxm" and .kind == "chip")' catalog list
json 0 '.items[0].chip == "h20-sxm" and (.summary | contains("NVIDIA H20 SXM 96GB has 148 TFLOPS"))' catalog show H20
json 0 '.systems == ["cm384", "nvl72"] and (.summary | contains("1.667 times"))' catalog compare CloudMatrix384 'GB200 NVL72'
json 0 '.figures.memory_gb_per_chip["h20-sxm"].times_reference == 1.2' catalog compare H20 H100
if [ "$(daymark catalog compare H20 H100 | head -1)" = "$(jq -r .summary "$work/answer")" ]; then pass; else
  fail "the text does not open with the summary"
fi

# One chip under five generations of rules.
json 0 '[.items[0].standings[].standing] == ["free", "free", "free", "controlled", "case by case"]' catalog rules H20
json 0 '[.items[].standings[0].standing] == ["controlled", "free", "undecided"]' catalog rules h100 H800 MI308X --on 2022-12-31
json 0 '.items[0].standings[0] | .standing == "undecided" and .grounds == []' catalog rules H20 --on 2001-01-01
json 0 '.items[0].standings[0].standing == "controlled"' catalog rules H800 --on 2023-11-01
json 0 '.items[0].standings[-1].standing == "controlled" and (.summary | contains("does not apply to Huawei"))' catalog rules 910C
json 0 '.notice | contains("not legal advice")' catalog rules 910c --on 2025/4/9
json 2 '.error.name == "usage_wrong"' catalog rules H20 --on yesterday
refused catalog_unknown catalog rules H21

# Rules of people's own, as spreadsheets save them.
printf '\xef\xbb\xbfOur limits;;;\r\n\r\nCLAUSE;In force from;TPP at least;Remark\r\nours;2026/6/1;2000,5;"a; b"\r\n;;;\r\n' >"$work/ours.csv"
json 0 '[.items[].standings[0].standing] == ["controlled", "free"]' catalog rules H20 L20 --rules "$work/ours.csv"
printf 'clause\tin_force_from\ttpp_at_least\nours\t2026-06-01\t\n' >"$work/empty.csv"
refused catalog_rule catalog rules H20 --rules "$work/empty.csv"
printf 'clause,in_force_from,tpp_at_least\nours,1.6.2026,5\n' >"$work/day.csv"
refused catalog_rule catalog rules H20 --rules "$work/day.csv"
refused csv_malformed catalog rules H20 --rules "$work/compared.svg"
refused file_not_opened catalog rules H20 --rules "$work/none"

# A request is inside, outside or undecided, by limits and rules.
request=(twin licence --chip H20 --chips 384 --hours 720)
json 0 '.verdict == "inside" and .limits[1].asked == 909312' "${request[@]}" --max-chips 384 --max-tpp 1e6 --on 2024-06-01 --svg "$work/limits.svg"
json 1 '.verdict == "outside" and .rules.standing == "free"' "${request[@]}" --max-chips 383 --on 2024-06-01
json 1 '.verdict == "outside" and (.rules | .standing == "controlled" and .needs_export_licence) and (.summary | contains("needs an export licence"))' \
  "${request[@]}" --on 2025-06-01
json 1 '.verdict == "undecided"' "${request[@]}" --on 2026-06-01
json 1 '.verdict == "undecided" and .limits[0].asked == null' twin licence --chip H20 --chips 8 --max-hours 5 --on 2024-06-01
json 2 '.error.name == "usage_wrong"' twin licence --chip H20 --chips -1
json 2 '.error.name == "usage_wrong"' twin licence --chips 8
refused catalog_unknown twin licence --chip TPU --chips 8
finish
