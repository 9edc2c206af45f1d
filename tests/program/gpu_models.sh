#!/usr/bin/env bash
# GPUs are metered with their model's peak, or with the operator's. gpu_models.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_FAKE_NVML=$work/nvidia DAYMARK_FAKE_DCMI=$work/ascend
unset DAYMARK_CREDENTIAL DAYMARK_FAKE_AMDSMI
. tests/program/checks.sh
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
echo 0 >"$work/clock"
LD_LIBRARY_PATH=$(dirname "$(dirname "$2")")/fakes
export LD_LIBRARY_PATH

gpu() { printf '%s\n' gpu "name $1" "pci_id $2" "uuid $3" "pci 00000000:$3:00.0" "watts 400" "busy 90" "${@:4}"; } # NAME PCI_ID BUS LINE…
{ gpu "NVIDIA H100 PCIe" 10de:2331 11 && gpu "NVIDIA H100 Ultra" 10de:ffff 12; } >"$work/nvidia"
for die in 21 22; do gpu "Ascend Ascend910" 19e5:d803 $die "card 0" "npu_name 9382" "serial 10253A001"; done >"$work/ascend"
json 0 '[.vendors[].chips[].peak | [.tera_ops, .source]] == [[756.5, "catalogue"], [2500, "unknown"], [752, "catalogue"]]' host show
json 0 '.vendors[2].chips[0] | .pci_id == "19e5:d803" and (.parts | length) == 2' host show
says() { daymark "${@:2}" 2>&1 | grep -F -- "$1"; } # TEXT COMMAND…
check "host show warns" says 'no peak performance for "NVIDIA H100 Ultra" (10de:ffff)' host show

up() { daymark --clock-file "$work/clock" up --detach "$@" >"$work/up" 2>&1; }
json 2 '.error.text | test("peak-tera-ops")' up --peak-tera-ops 0
succeeds up --peak-tera-ops 500
check "up names the operator's peak" grep -F '500 TFLOP/s, which the operator supplied' "$work/up"
succeeds daymark down

# The next start remembers the peak. It applies only to the unknown model, and it is what is signed.
succeeds up
check "status names the operator's peak" says 'which the operator supplied' --clock-file "$work/clock" status
advance_clock 2m
# Each record rounds its upper bound up to a whole tera-operation. The comparison uses whole milliseconds, because a floating-point
# division can turn a rate of exactly 500 into 499.99999999999994.
signed_rates() {
  daymark --clock-file "$work/clock" usage report --by chip --json | jq -c '
    def is_bounded_by($peak): (.chip_seconds * 1000 | round) as $ms | ((.flop_high / 1e12 | round) * 1000 - $ms * $peak) as $excess
      | $ms > 0 and $excess >= 0 and $excess < 1000 * .records;
    if .proven and (.lines | length == 3 and (.[0] | is_bounded_by(756.5)) and (.[1] | is_bounded_by(500)) and (.[2] | is_bounded_by(752)))
    then true else {proven, lines: [.lines[]? | {records, chip_seconds, flop_high}]} | halt_error(1) end'
}
eventually "the upper bounds are the peaks" signed_rates
succeeds daymark down
succeeds up --peak-tera-ops off
check "up warns" grep -F 'lower bound of 0' "$work/up"
json 0 '.vendors[0].chips[1].peak | .source == "unknown" and .is_upper_bound' host show

# Telemetry files and typed names use the same table.
recorded() { printf '%s\n' time,index,name,power.draw,tensor_active "1800000000,0,$1,400,0.5" "1800000010,0,$1,400,0.5" >"$work/run.csv"; }
recorded "NVIDIA GH200 480GB"
json 0 '.total.tera_ops_high == 4947 and .total.tera_ops_low > 0' usage account "$work/run.csv"
recorded ""
json 0 '.total.tera_ops_high == 12500 and .total.tera_ops_low == 0' usage account "$work/run.csv"
recorded "NVIDIA H20 Ultra"
json 0 '.total.tera_ops_high == 12500 and .total.tera_ops_low == 0' usage account "$work/run.csv"
json 0 '.total.tera_ops_high == 740' usage account "$work/run.csv" --chip H20
json 2 '.error.text | test("H100 PCIe differs")' stocktake compute new --model "NVIDIA H100 PCIe" --out "$work/task"
finish
