#!/usr/bin/env bash
# `evidence fetch` against a mock of the vendors' services. collateral_fetch.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
source=$(realpath "$1")
PATH=$2:$PATH
work=$(mktemp -d)
mock=
stop_mock() {
  [ -z "$mock" ] || { kill "$mock" && wait "$mock"; }
  mock=
}
trap 'stop_mock; rm -rf "$work"' EXIT
export DAYMARK_HOME=$work/home
. "$source/tests/program/checks.sh"
cd "$work" || exit
# script/bootstrap installs the mock's library for conda-forge's Python or for Debian's.
python=python3
$python -c 'import cryptography' 2>/dev/null || python=/usr/bin/python3

serve() { # OPTION… : replaces the mock, and points all services of $fetch at it
  stop_mock
  rm -f url requests
  $python "$source/tools/mock_collateral.py" --port "${DAYMARK_TEST_PORT:-0}" "$@" >url 2>requests &
  mock=$!
  until_true test -s url || { cat requests && exit 1; }
  url=$(<url)
  fetch=(evidence fetch --intel-url "$url/sgx/certification/v4/" --amd-url "$url" --nvidia-rim-url "$url/" --nvidia-ocsp-url "$url")
}
set_date() { # DAY
  echo $((($(date -ud "$1 12:00" +%s) - $(date +%s)) * 1000)) >clock
}
got() { # FETCHED [REASON…] : a filter for the number of files and the reasons of all that is missing
  echo "(.fetched | length) == $1 and ([.missing[].reason.name] | unique | join(\" \")) == \"${*:2}\""
}
requested() { same "requests for $2" "$1" "$(grep -c "$2" requests)"; } # COUNT PATTERN
has_files() { same "files in $2" "$1" "$(find "$2" -type f | wc -l)"; } # COUNT DIRECTORY

sample=$source/data/evidence/nvidia/h100-550.90.07
h100=("$sample/report.hex" --chain "$sample/chain.pem")
set_date 2025-08-21
serve
json 0 "$(got 9) and all(.fetched[]; .expired | not)" "${fetch[@]}" "$sample/report.hex" "${h100[@]}" --out gpu
requested 9 .
# The responses for the device and for the RIMs' signers were recorded two months apart.
for day in 2025-08-21 2025-10-24; do
  verify=(daymark evidence verify "${h100[@]}" --as-of "${day}T12:00:00Z" --json)
  "${verify[@]}" --rim "$sample"/rim-*.xml --ocsp "$sample"/ocsp/* | jq 'del(.. | .file?)' >expected
  "${verify[@]}" --collateral gpu 2>&1 | jq 'del(.. | .file?)' >actual
  succeeds grep -q ocsp_good actual
  check "the directory equals the original files on $day" diff expected actual
done
set_date 2026-07-01
json 0 "$(got 9) and all(.fetched[]; .expired)" "${fetch[@]}" "${h100[@]}" --out gpu
has_files 9 gpu

# Bad input is listed, and does not stop the other files.
echo '{"a": 1}' >other.json
json 3 "$(got 9 fetch_no_evidence file_not_opened)" "${fetch[@]}" absent other.json "${h100[@]}" --out gpu
json 3 "$(got 0 evidence_chain_missing)" "${fetch[@]}" "$sample/report.hex" --out gpu
bad=$sample/../bad-signature
json 3 "$(got 0 evidence_signature)" "${fetch[@]}" "$bad/report.hex" --chain "$bad/chain.pem" --out gpu
json 2 '.error.text | contains("secret") | not' "${fetch[@]/http:\/\//http://user:secret@}" "${h100[@]}" --out gpu
blocked=$(echo gpu/*DRIVER*)
rm "$blocked" && mkdir "$blocked"
json 3 "$(got 8 file_not_written)" "${fetch[@]}" "${h100[@]}" --out gpu

serve --lacks VBIOS
json 3 "$(got 7 net_status) and .error.name == \"fetch_incomplete\"" "${fetch[@]}" "${h100[@]}" --out partial
has_files 7 partial
succeeds grep -q '^missing  nvidia-rim-NV_GPU_VBIOS.*404' <(daymark "${fetch[@]}" "${h100[@]}" --out partial 2>&1)

# An edited RIM, the RIM of another version and edited OCSP responses are not saved.
sed 's/revision="r1"/revision="r2"/' "$sample/rim-driver.xml" >edited.xml
serve --rim NV_GPU_DRIVER_GH100_550.90.07 edited.xml --rim NV_GPU_VBIOS_1010_0200_882_96009F0001 "$sample/rim-driver.xml" \
  --replace 20250822 20350822
json 3 "$(got 0 fetch_response)" "${fetch[@]}" "${h100[@]}" --out forged
has_files 0 forged

serve --retry-after 0
json 0 "$(got 9)" "${fetch[@]}" "${h100[@]}" --out limited
requested 9 ^429
serve --retry-after 600
json 3 "$(got 0 net_status) and all(.missing[]; .reason.text | contains(\"Try again in 10\"))" "${fetch[@]}" "${h100[@]}" --out limited
requested 2 .
has_files 9 limited

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=mirror -addext subjectAltName=IP:127.0.0.1 \
  -keyout tls.pem -out ca.pem 2>/dev/null
cat ca.pem >>tls.pem
(umask 077 && echo nvapi-right >right.key && echo nvapi-wrong >wrong.key)
serve --tls tls.pem --key nvapi-right
json 3 '.fetched == []' "${fetch[@]}" "${h100[@]}" --out keyed --nvidia-key-file right.key
json 0 "$(got 9)" "${fetch[@]}" "${h100[@]}" --out keyed --tls-ca ca.pem --nvidia-key-file right.key
json 3 "$(got 0 net_status)" "${fetch[@]}" "${h100[@]}" --out keyed --tls-ca ca.pem --nvidia-key-file wrong.key
same "files that repeat a key" "" "$(grep -rl nvapi- answer err keyed)"

cvm=${DAYMARK_VECTORS:-/nonexistent}/evidence/cvm
if [ ! -d "$cvm" ]; then
  finish "DAYMARK_VECTORS has no recordings of confidential VMs"
  exit
fi
ln -s "$cvm"/{intel,amd,tdx,snp,azure} "$cvm/../nvidia-gpu" .
genuine() { json 0 '.verdict == "genuine"' evidence verify "$1" --collateral "$2"; } # FILE DIRECTORY

# Newer collateral does not displace the older. The mock refuses a request to Intel that has NVIDIA's key.
set_date 2025-07-01
serve --intel intel/b0c06f000000-2025-06-19.json
json 0 "$(got 4)" "${fetch[@]}" tdx/v4.bin tdx/v4-changed.bin --out vm --nvidia-key-file right.key
requested 4 .
serve --intel intel/b0c06f000000-2026-08-13.json --lacks rootcacrl
json 0 "$(got 4)" "${fetch[@]}" tdx/v4.bin --out vm
genuine tdx/v4.bin vm
json 1 '.reason.name == "tdx_tcb_status"' evidence verify tdx/v4.bin --collateral vm --as-of 2026-08-20T12:00:00Z
json 3 "$(got 3 net_status)" "${fetch[@]}" tdx/v5.bin --out vm
serve --intel intel/b0c06f000000-2026-08-13.json --replace UpToDate Revoked --replace 260911 360911
json 3 "$(got 1 fetch_response)" "${fetch[@]}" tdx/v4.bin --out forged

# The mock lacks the RIMs and most OCSP responses of these devices.
set_date 2026-06-15
serve --intel intel/90c06f000000-2026-06-08.json --rim NV_SWITCH_BIOS_5612_0002_890_9610550001 nvidia-gpu/switch-ls10/rim-bios.xml
json 3 '[.fetched[].name | select(startswith("intel"))] | length == 4' "${fetch[@]}" "$cvm/gpu/near.json" --out cloud
requested 2 /v1/rim/
requested 10 ocsp/
device() { json 3 "$2" "${fetch[@]}" "nvidia-gpu/$1/report.hex" --chain "nvidia-gpu/$1/chain.pem" --out cloud; } # NAME FILTER
device switch-ls10 'any(.fetched[]; .name | contains("NV_SWITCH_BIOS"))'
device blackwell-575.32 'any(.missing[]; .name == "nvidia-rim-NV_GPU_CC_DRIVER_GB100_575.32")'

set_date 2026-07-01
serve --amd snp/*-vcek.* amd/*.crl
reports=(snp/{milan,milan-v2,genoa,genoa-v5}.bin azure/snp.json)
json 0 "$(got 6)" "${fetch[@]}" "${reports[@]}" --out sev
files=$(ls -i sev)
json 0 "$(got 2)" "${fetch[@]}" "${reports[@]}" --out sev
check "unchanged files are not written again, which a full disk would prevent" test "$(ls -i sev)" = "$files"
requested 4 blSPL
json 3 "$(got 1 net_status) and .missing[0].name == \"amd-crl-Turin-vcek\"" "${fetch[@]}" snp/turin.bin --out sev
for report in "${reports[@]}" snp/turin.bin; do genuine "$report" sev; done
json 0 'tostring | contains("note_amd_revocation") | not' evidence verify snp/milan-v2.bin --collateral sev --as-of 2023-03-01T12:00:00Z
json 0 'tostring | contains("note_amd_revocation")' evidence verify snp/milan-v2.bin --collateral sev

# A changed report still gets the VCEK that refutes it, unless its product has to be guessed.
cat snp/genoa.bin >changed.bin
flip_byte changed.bin 80
json 0 "$(got 2)" "${fetch[@]}" changed.bin --out changed
json 1 '.verdict == "refused"' evidence verify changed.bin --collateral changed
flip_byte changed.bin 0
json 3 '[.missing[].reason.name] == ["net_status", "fetch_response"]' "${fetch[@]}" changed.bin --out guessed
dd if=/dev/zero of=changed.bin bs=1 seek=$((0x1A0)) count=64 conv=notrunc status=none
json 3 "$(got 0 fetch_chip_hidden)" "${fetch[@]}" changed.bin --out guessed

set_date 2025-06-01
json 3 "$(got 1 fetch_vlek)" "${fetch[@]}" snp/milan-vlek.bin --out sev
cp snp/milan-vlek.der sev
json 0 "$(got 1)" "${fetch[@]}" snp/milan-vlek.bin --out sev
serve --amd snp/genoa-vcek.pem --replace 330205 340205
json 3 "$(got 0 fetch_response net_status)" "${fetch[@]}" snp/genoa.bin --out forged
requested 1 /vcek/v1/Genoa/cert_chain
finish
