#!/usr/bin/env bash
# Recorded answers of GPU clouds in stocktakes and dossiers. stocktake_clouds.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
echo 0 >"$work/clock"
trap 'rm -rf "$work"' EXIT
cd "$work" || exit
data=${DAYMARK_VECTORS:-}/evidence/cvm
device=$(echo device | sha256sum | cut -c1-64)

printf '%s\n' serial "$device" >list.csv
daymark stocktake new --list list.csv --out a.challenge >new.txt
check "the nonce is printed" grep -q "cloud: $(sha256sum a.challenge | cut -c1-64)" new.txt
mkdir broken
echo '{"intel_quote": "AAAA"}' >'broken/<b>.json'
echo '{"intel_quote": "0400' >broken/cut.json
json 1 "[.cloud_answers[].verdict] == [\"undecided\", \"undecided\"] and .accelerators[0].serial == \"${device^^}\"" \
  stocktake judge a.challenge broken --page a.html
check "the page escapes the name" grep -q '&lt;b&gt;.json is undecided' a.html
json 0 '[.files[].verdict] == ["undecided", "undecided"]' dossier --form cac-h20 --from broken
if [ ! -d "$data" ]; then
  finish "DAYMARK_VECTORS has no recordings of clouds"
  exit
fi

nonce_of() { jq -r --arg name "$1" '.[] | select(.name == $name).nonce' "$data/cases.json"; }
proved='([.clauses[].lines[] | select(.proof == "genuine")][0].basis.proved // 0)'
verdicts='[.files[].verdict // empty]'
nonce=$(nonce_of gpu-near)
mkdir near split bare
cp "$data/gpu/near.json" "$data/intel/90c06f000000-2026-06-08.json" near
cp near/near.json near/copy.json
# Reference values for other firmware must not make the answer undecided.
cp "$OLDPWD"/data/evidence/nvidia/h100-550.90.07/rim-*.xml near
json 0 "$proved == 8 and (.serials | length) == 8 and (.notes | add | test(\"not checked: near.json.*Physical|Physical.*not checked: near.json\"))" \
  dossier --form cac-h20 --from near --as-of 2026-06-15T12:00:00Z --trust "$nonce" --out near.html --with-evidence
echo "$nonce" >nonce.txt
for trust in nonce.txt "0x$nonce"; do
  json 0 "$proved == 8" dossier --form cac-h20 --from near --as-of 2026-06-15T12:00:00Z --trust "$trust"
done
check "the collateral is copied" test -f near?*/90c06f000000-2026-06-08.json
json 0 "$proved == 0 and $verdicts == [\"genuine\", \"genuine\"]" dossier --form cac-h20 --from near --as-of 2026-06-15T12:00:00Z --trust "$device"
json 0 "$proved == 0 and $verdicts == [\"undecided\", \"undecided\"]" dossier --form cac-h20 --from near --as-of 2026-09-15T12:00:00Z --trust "$nonce"

replayed='.cloud_answers[0] | .reason.name == "answer_nonce" and .answer.vms[0].tcb.status == "UpToDate"'
json 1 "$replayed" stocktake judge a.challenge near --as-of 2026-06-15T12:00:00Z --record a.record
json 1 "$replayed" stocktake judge a.record

rm -f near/near.json near/copy.json
cp "$data/gpu/near-twice.json" near
json 1 "$proved == 0 and $verdicts == [\"refused\"]" dossier --form cac-h20 --from near --as-of 2026-06-15T12:00:00Z --trust "$nonce"
rm -f near/near-twice.json
jq '(.. | objects | select(has("intel_quote")).intel_quote) = "AAAA"' "$data/gpu/near.json" >near/near.json
json 0 "$proved == 0 and $verdicts == [\"undecided\"]" dossier --form cac-h20 --from near --as-of 2026-06-15T12:00:00Z --trust "$nonce"

cp "$data"/gpu/secretvm-* "$data/intel/b0c06f000000-2026-03-30.json" split
json 0 "$proved == 1 and $verdicts == [\"genuine\", \"genuine\"]" dossier --form cac-h20 --from split --as-of 2026-04-05T12:00:00Z --trust "$(nonce_of gpu-secretvm)"
cp "$data"/snp/{genoa.bin,milan.bin,milan-vcek.pem} "$data/tdx/v4.bin" "$data/azure/snp.json" bare
json 0 "$verdicts == [\"undecided\", \"genuine\", \"genuine\", \"undecided\"]" dossier --form cac-h20 --from bare --as-of 2026-07-01T12:00:00Z
finish
