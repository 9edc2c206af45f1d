#!/usr/bin/env bash
# What training steps take, what servers give, and what limits on links and clusters cost. twin_step.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
echo 0 >"$work/clock"
wrong() { json 2 '.error.name == "usage_wrong"' "$@"; }
job=(--chips 512 --model 70b --tokens 16M --tp 8 --pp 1)

json 0 '.layout == {tp: 8, pp: 1, dp: 64, ep: 1, interleave: 1} and (.simulated.compute_s | . > 26.5 and . < 26.6)
  and ([.simulated[]] | add) - .time_s < 1e-6 and .tokens_per_s * .time_s > 15999999' twin step --system hgx-h100 "${job[@]}"
json 0 '.layout.tp > 0 and .model == "own"' twin step --system nvl72 --chips 72 --parameters 30B --layers 48 --hidden 7168
json 0 '.simulated.expert_s > 0' twin step --system cm384 --chips 384 --model deepseek-v3 --tokens 63M --sequence 4096 --ep 64
refused throughput_memory twin step --system hgx-h100 --chips 8 --model 405b
refused throughput_layout twin step --system hgx-h100 --chips 512 --model 70b --tp 3
refused throughput_model twin step --system hgx-h100 --chips 8 --model gpt-9
refused catalog_unknown twin step --system hgx-h1000 --chips 8 --model 8b
wrong twin step --system hgx-h100 --chips 8 --model 8b --mfu 2
wrong twin step --system hgx-h100 --chips 8 --parameters 8e9
wrong twin step --system hgx-h100 --chips 8 --model 8b --format fp3
{
  echo 'Name;Layers;Hidden;Params;Model'
  echo 'Ours;32;4096;7,2e9;ours-7b'
} >"$work/models.csv"
json 0 '.model == "ours-7b"' twin step --system hgx-h100 --chips 8 --models "$work/models.csv" --model 7b

json 0 '.decode.tokens_per_s_per_chip > 1943 and .decode.most_tokens_per_s_per_chip > .decode.tokens_per_s_per_chip' \
  twin serve --system cm384 --chips 160 --model deepseek-v3 --format int8 --requests 96 --drafted 1
json 0 '.system == "hgx-h20" and .layout.tp > 1 and (.summary | contains("estimated"))' twin serve --system H20 --chips 8 --model 70b --requests 32
refused throughput_memory twin serve --system hgx-h100 --chips 8 --model 70b --tp 8 --requests 1000
refused throughput_unknown twin serve --system hgx-h100 --chips 8 --models "$work/models.csv" --model 7b

# An H100 with the links of an H800.
json 0 '.agrees and (.figures | .slowdown_percent.value > 22 and .slowdown_percent.value < 24 and (.tensor_s.value | . > 6.1 and . < 6.3)
  and (.limited_tensor_s.value | . > 13.9 and . < 14.1))' \
  twin link-limit --system hgx-h100 "${job[@]}" --scale-up-gb-per-s 200 --svg "$work/links.svg"
json 0 '.figures.slowdown_percent.simulated > 0' twin link-limit --system hgx-h100 "${job[@]}" --scale-out-gb-per-s 10
wrong twin link-limit --system hgx-h100 "${job[@]}"
wrong twin link-limit --system hgx-h100 "${job[@]}" --scale-up-gb-per-s 900

# Without --mfu the efficiency comes from published runs, whatever the format.
published=(twin cluster-limit --chip H800 --licensed 2048 --model deepseek-v3 --training-tokens 14.8T)
json 0 '[.figures | .days_low, .days, .published_days, .days_high | .value | round] == [44, 54, 54, 74]
  and (.summary | test("estimated 43.6 to 74.3 days.*published.*54.2 days"))' "${published[@]}"
json 0 '(.figures.days.value | round) == 54' "${published[@]}" --format fp8
json 0 '(.figures.days.value | round) == 157' twin cluster-limit --chip H100 --licensed 8192 --model 405b --training-tokens 15.6T
run=(--chip h100-sxm --licensed 8192 --model 405b --training-tokens 15.6T --mfu 0.4)
json 0 '.figures | (.days.value | . > 135 and . < 136) and (.chips_needed.value | . > 20480 and . < 20600)' \
  twin cluster-limit "${run[@]}" --days 54
json 0 '.agrees and .figures.joined_worth_chips.value < 8192' twin cluster-limit "${run[@]}" --licences 2 --link-gbit-per-s 100
json 0 '.figures.joined_worth_chips.value > 15000' \
  twin cluster-limit "${run[@]}" --licences 2 --link-gbit-per-s 100 --steps-apart 500 --svg "$work/days.svg"
wrong twin cluster-limit "${run[@]}" --licences 2
wrong twin cluster-limit --chip h100-sxm --licensed 0 --model 405b --training-tokens 15T
for picture in links days; do
  if grep -q "</svg>" "$work/$picture.svg" && grep -q simulated "$work/$picture.svg"; then pass; else
    fail "$picture.svg is not the plot"
  fi
done
finish
