#!/usr/bin/env bash
# In Chinese, the stocktake, dossier and catalog commands print no English. chinese_audit.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
unset DAYMARK_HALL DAYMARK_TPM DAYMARK_CHASSIS
LD_LIBRARY_PATH=$(dirname "$(dirname "$2")")/fakes
export LD_LIBRARY_PATH DAYMARK_HOME=$work/none DAYMARK_FAKE_NVML=$work/1.gpus
# Commands, units, product names, clause IDs and JSON field names.
allowed='daymark|Daymark|stocktake|audit|gpu|answer|compute|catalog|dossier|list|show|check|compare|root|none|bit|Gbit'
allowed+='|Huawei|Ascend|Atlas|Intel|SuperPoD|SuperCluster|Instinct|Kunlunxin|Cambricon|Siyuan|Moore|Threads|Meta|Llama|SenseTime'
allowed+='|Helios|Earth|Alibaba|openb|PCIe|Hopper|why|necessary|problems|judge|iii|date|format|form|answers|name|title|status|sources|clauses|disclosure'
chinese() { # STATUS ARGUMENT… : the command exits with STATUS, and prints Chinese and no English word
  local text status english
  text=$(daymark --lang "$language" "${@:2}" 2>&1)
  status=$?
  # Options, paths, identifiers and abbreviations are not words.
  english=$(LC_ALL=C grep -oE '[A-Za-z0-9_./:?=&-]+' <<<"$text" | sed 's/[.:]*$//' | grep -E '^[A-Za-z]{3,}$' | grep '[a-z]' | grep -vxE "$allowed")
  if [ "$status" = "$1" ] && [ -z "$english" ] && LC_ALL=C grep -q $'[\xE4-\xE9]' <<<"$text"; then pass; else
    fail "daymark --lang $language ${*:2}: exit $status, English: ${english//$'\n'/ }"
  fi
}

for language in zh-Hans zh-Hant; do
  mkdir -p "$work/$language/证据"
  cd "$work/$language" || exit
  printf '%s\n' "confidential off" gpu "name NVIDIA H20" "uuid GPU-1" "serial 1650001" >"$DAYMARK_FAKE_NVML"
  printf '%s\n' 机房,型号,序列号 甲,H20,1650001 乙,H20,1650002 乙,H20,1650002 乙,H20, >1.csv
  printf '%s\n' 序列号,备注 1.65E+12,1 >2.csv
  new=(stocktake new --out 1.challenge --list)
  chinese 3 "${new[@]}" 0.csv
  chinese 3 "${new[@]}" 2.csv
  chinese 3 "${new[@]}" 1.csv --column 丙
  for wrong in "--window 0s" "--window 1" "--from 2026-12-26" "--site 甲" "--site 甲=91,0" "--beacon 甲"; do
    # shellcheck disable=SC2086
    chinese 2 "${new[@]}" 1.csv $wrong
  done
  chinese 0 "${new[@]}" 1.csv --site 甲=1,2 --title 年终
  chinese 3 "${new[@]}" 1.csv
  chinese 3 stocktake answer 1.challenge --site 丙
  chinese 0 stocktake answer 1.challenge --host n1 --tpm none --chassis 123
  chinese 1 stocktake judge 1.challenge 1.n1.answer --record 证据/1.record
  chinese 2 stocktake judge 1.challenge 1.csv
  chinese 2 stocktake judge 1.challenge

  chinese 0 stocktake compute new --model h20-sxm --chips 4 --out 4.compute
  chinese 0 stocktake compute new --model h20-sxm --chips 8 --out 8.compute
  chinese 2 stocktake compute new --out 1.compute
  chinese 0 stocktake compute new --trial --out 1.compute
  chinese 0 stocktake compute answer 1.compute
  chinese 0 stocktake compute check 1.compute 1.compute.answer

  chinese 0 dossier --forms
  chinese 0 dossier --form h20-buyers --blank 1.json
  chinese 0 dossier --form h20-buyers --from 证据 --out 1.html
  chinese 2 dossier --form h20-buyers
  chinese 2 dossier --form h20-buyers --from 证据 --as-of 2026-12-26
  chinese 3 dossier --form h20-buyers --from 无
  chinese 3 dossier --form 1.json --from 证据

  chinese 0 catalog list
  chinese 0 catalog show H20 L20 910C mi308x nvl72 cm384-paper openb-2023
  chinese 1 catalog check cm384 nvl72 helios-earth
  chinese 0 catalog compare cm384 helios-earth H20 nvl72
  chinese 0 catalog rules H20 H800 L20 910C mi308x
  chinese 0 catalog rules H20 --on 2001-01-01
  chinese 2 catalog rules H20 --on 今天
  chinese 3 catalog show H21
  chinese 3 catalog rules H21
done
finish
