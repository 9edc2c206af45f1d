#!/usr/bin/env bash
# Ascend quotes, from the mock of DCMI to the verdict. ascend_attestation.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2119 # finish needs no argument
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
LD_LIBRARY_PATH=$(dirname "$(dirname "$2")")/fakes
export LD_LIBRARY_PATH DAYMARK_HOME=$work/home DAYMARK_FAKE_DCMI=$work/dies DAYMARK_FAKE_NVML=/dev/null
unset DAYMARK_FAKE_AMDSMI
cp tests/vectors/ascend/* "$work"
cd "$work" || exit
echo 0 >clock

certify() { # NAME OPTION…
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -subj "/CN=Test $1" \
    -keyout "$1.key" -out "$1.crt" "${@:2}" 2>/dev/null
}
certify ca
leaf=(-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE)
certify a "${leaf[@]}" -outform DER
certify b "${leaf[@]}"
truncate -s 2048 a.crt b.crt # The library may pad the certificate.

cat root.pem intermediate.pem >roots.pem
nonce=$(printf '5a%.0s' {1..32})
verify=(evidence verify --as-of 2030-01-01T00:00:00Z)
trusting=("${verify[@]}" --ascend-root roots.pem)
is() { echo ".kind == \"ascend-quote\" and .verdict == \"$1\" and .reason.name == \"$2\""; }
json 1 "$(is undecided ascend_no_root)" "${verify[@]}" quote.json --nonce "$nonce"
json 1 "$(is undecided ascend_no_root)" "${verify[@]}" quote.bin --kind ascend --chain ak.der
json 0 "$(is genuine ascend_genuine)" "${trusting[@]}" quote.json --nonce "$nonce"
json 0 "$(is genuine ascend_genuine)" "${trusting[@]}" quote.bin --chain ak.der --nonce "$nonce"
json 1 "$(is refused evidence_nonce)" "${trusting[@]}" quote.json --nonce "${nonce/5/6}"
json 2 '.error.name == "usage_wrong"' "${trusting[@]}" quote.json --nonce "${nonce:2}"
cp quote.bin changed.bin
flip_byte changed.bin 20
json 1 "$(is refused evidence_signature)" "${trusting[@]}" changed.bin --kind ascend --chain ak.der
# A root that comes with the evidence is not trusted.
json 1 "$(is refused ascend_chain)" "${verify[@]}" quote.json --chain roots.pem --ascend-root ca.crt
echo '{"demand": ["known"]}' >policy.json
json 1 "$(is undecided ascend_not_appraised)" "${trusting[@]}" quote.json --policy policy.json
refused ascend_root_form "${verify[@]}" quote.json --ascend-root ca.key
refused ascend_root_missing "${verify[@]}" quote.json --ascend-root ak.der

card() { # NUMBER KEY [LINE] : a 910C, whose second die cannot sign
  local die=(gpu "card $1" "name Ascend Ascend910" "serial 10253A00$1")
  printf '%s\n' "${die[@]}" "uuid a${1}0" "ak_key $work/$2.key" "ak_cert $work/$2.crt" "${@:3}" "${die[@]}" "uuid a${1}1"
}
answer() { # FILTER
  rm -f s.n.answer
  json 0 ".accelerators | $1" stocktake answer s.challenge --host n --tpm none
}
judge=(stocktake judge s.challenge s.n.answer)
printf '%s\n' Serial,Model '10253A001,Ascend 910C' '10253A002,Ascend 910C' >cards.csv
json 0 '.accelerators == 2' stocktake new --list cards.csv --out s.challenge
{ card 1 a && card 2 b; } >dies
answer 'map(.level) == ["L3", "L3"]'
json 1 '.basis.reported == 2 and all(.accelerators[]; .reason.name == "ascend_no_root")' "${judge[@]}"
json 0 '.basis.proved == 2 and all(.accelerators[]; .signer == "ascend")' "${judge[@]}" --ascend-root ca.crt
check "the verdict says who chose the root" grep -q "given with --ascend-root" <(daymark "${judge[@]}" --ascend-root ca.crt)
json 1 '.counts.refused == 2' "${judge[@]}" --ascend-root roots.pem

# One key cannot answer for two cards.
{ card 1 a && card 2 a; } >dies
answer 'length == 2'
json 1 '.counts.twice > 0 and .basis.proved < 2' "${judge[@]}" --ascend-root ca.crt

# A replayed quote is refused, but an unknown format accuses nobody.
cp ak.der old.crt
{ card 1 old "quote $work/quote.bin" && card 2 b "quote $work/cards.csv"; } >dies
answer 'length == 2'
json 1 '.counts.refused == 1 and ([.accelerators[].reason.name] | sort) == ["ascend_format", "evidence_nonce"]' "${judge[@]}"

truncate -s 64K large.bin
{ card 1 a "fails -8255 ak_key" && card 2 b "denied ak_cert" && card 3 b "quote $work/large.bin"; } >dies
answer 'map(.problem.name) == ["device_unsupported", "device_denied", "device_unsupported"]'

printf '%s\n' gpu "name Ascend Ascend950PR" "uuid 1f" "serial 10253A001" "ak_key $work/a.key" "ak_cert $work/a.crt" >dies
printf '%s\n' Serial,Model '10253A001,Ascend 950PR' >cards.csv
rm s.*
json 0 '.accelerators == 1' stocktake new --list cards.csv --out s.challenge
answer 'map(.level) == ["L3"]'
json 0 '.basis.proved == 1' "${judge[@]}" --ascend-root ca.crt
finish
