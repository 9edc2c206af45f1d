#!/usr/bin/env bash
# What a rule costs and catches in a fleet, asked as people ask. twin_questions.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
echo 0 >"$work/clock"

# Each question by the figures that are known for it.
json 0 '.agrees and .figures.renewals_per_s.value > 17.3 and .figures.proof_bytes.value == 960' twin load --chips 1500000 --renewal 24h
json 0 '.agrees and (.figures.drain_h.value * 10 | round) == 25' twin recovery --chips 1500000 --renewal 24h --outage 12h --capacity 100
json 0 '.agrees and ([.figures[].value] | sort) == [66, 69, 72] and .figures.first_stop_h.value == 66 and .given.grace == "2 d"' twin stop
json 0 '.agrees and (.figures.slack_wanted_h.value | round) == 185' twin grace --availability 0.99 --outage 8h
json 0 '.agrees and .figures.quorum_unavailability.value < 1e-5' twin grace --signers 5 --needed 3
json 0 '.agrees and .figures.sample_wanted.value == 365' twin diversion --chips 384 --diverted 1
json 0 '(.figures.notice_mean_h.value | round) == 400' twin diversion --detection 0.6 --challenged 0.1 --renewal 24h
json 0 '(.figures.false_alarms_per_year.value | round) == 87 and (.figures.failures_per_day.value * 10 | round) == 29' twin alarms --renewal 1h
json 0 '.figures.peak_flop.value > 1.47e23' twin used --chips 384 --declared 1e23
json 1 '.notes | any(contains("More was declared"))' twin used --chips 384 --declared 2e23
{
  echo t_s,gpu,power_w,gpu_util_pct,tensor_active,sm_clock_mhz
  for ((at = 0; at < 60; at++)); do echo "$at,0,690,100,0.5,1700"; done
} >"$work/run.csv"
counted=(twin used --telemetry "$work/run.csv" --chip h100-sxm --declared)
json 1 '.figures.counted_low_flop.value > 2e16 and (.notes | any(contains("Less was declared")))' "${counted[@]}" 1e15
json 0 '.figures.counted_high_flop.value < 3.5e16' "${counted[@]}" 2.7e16

# A fleet as its operator lists it.
printf 'Our hall;;\nHost;GPU;GPUs\na1;H20;8\na2;H20;8\nb1;L20;4\n' >"$work/hall.csv"
for question in load recovery stop diversion alarms used; do
  json 0 '.given.chips == "20" and (.summary | test("20 .*GPUs.*[.]$")) and (.notes | any(contains("H20 16, L20 4")))' twin "$question" --fleet "$work/hall.csv"
done
echo 'city,country' >"$work/cities.csv"
refused impact_fleet twin stop --fleet "$work/cities.csv"
refused file_not_opened twin stop --fleet "$work/none.csv"

# The picture, and the text with both columns.
json 0 '.figures' twin stop --svg "$work/stop.svg"
if grep -q '<svg' "$work/stop.svg" && daymark twin stop | grep -q 'formula  simulated'; then pass; else
  fail "twin stop: no picture, or no text"
fi

# What nobody can answer is wrong use, and names the option.
wrong() { json 2 ".error.text | contains(\"$1\")" twin "${@:2}"; } # OPTION QUESTION…
wrong --grace stop --grace soon
wrong --renewal stop --renewal 25h
wrong --gpus stop --chips 0
wrong --capacity recovery --chips 1000000 --capacity 1
wrong --availability grace --availability 2
wrong --diverted diversion --diverted 10001
wrong --misses alarms --misses 13
wrong --gpu-model used --chip abacus
finish
