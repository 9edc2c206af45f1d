#!/usr/bin/env bash
# Contracts of the command line that scripts rely on: exit statuses, one JSON document, one sentence.
#   cli.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1"
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
expect() { # STATUS COMMAND…
  local want=$1 got
  shift
  daymark "$@" >"$work/out" 2>"$work/err"
  got=$?
  if [ "$got" = "$want" ]; then pass; else
    fail "daymark $*: exit $got, expected $want"
    head -3 "$work/err"
  fi
}
json() { # STATUS FILTER COMMAND… : stdout is one JSON document for which the filter holds
  local want=$1 filter=$2
  shift 2
  expect "$want" "$@" --json
  if jq -es "length == 1 and (.[0] | $filter)" "$work/out" >/dev/null 2>&1; then pass; else
    fail "daymark $* --json: $(head -c 300 "$work/out")"
  fi
}
h100=data/evidence/nvidia/h100-550.90.07
cloud=(--nodes data/rtt/cloud/nodes.csv --rtt data/rtt/cloud/rtt.csv --target aws:ap-southeast-1)
fingerprint=$(cat examples/bundles/fingerprint.txt)
head -c 3000 examples/bundles/chip-2.bundle >"$work/short.bundle"
echo nonsense >"$work/nonsense"

json 0 '.verdict == "genuine" and .level == "L3"' evidence verify $h100/report.hex --chain $h100/chain.pem --as-of 2025-08-21T12:00:00Z
json 1 '.verdict == "refused"' evidence verify $h100/report.hex --chain $h100/chain.pem --nonce "$(printf '00%.0s' {1..32})"
json 1 '.verdict == "undecided"' evidence verify "$work/nonsense"
json 3 '.error.name == "file_not_opened"' evidence verify "$work/missing"
rims=(--rim $h100/rim-driver.xml --rim $h100/rim-vbios.xml)
then=(--as-of 2025-08-21T12:00:00Z)
echo '{"drivers": ["550.90.08"]}' >"$work/policy.json"
json 0 '.known.finding == "held" and .comparison.matched == 33 and .allowed.finding == "not judged"' evidence verify $h100/report.hex --chain $h100/chain.pem "${rims[@]}" "${then[@]}"
json 1 '.reason.name == "rim_expired" and .genuine.finding == "held"' evidence verify $h100/report.hex --chain $h100/chain.pem "${rims[@]}" --as-of 2026-11-22T00:00:00Z
json 1 '.reason.name == "policy_driver" and .allowed.finding == "failed"' evidence verify $h100/report.hex --chain $h100/chain.pem --policy "$work/policy.json" "${then[@]}"
json 0 '[.revocation[].status] == ["good", "good", "good"]' evidence verify $h100/report.hex --chain $h100/chain.pem --ocsp $h100/ocsp/gpu_certificate_l2.b64 \
  --ocsp $h100/ocsp/gpu_certificate_l3.b64 --ocsp $h100/ocsp/gpu_certificate_l4.b64 "${then[@]}"
json 1 '.verdict == "undecided" and .reason.name == "ocsp_nothing_found"' evidence verify $h100/report.hex --chain $h100/chain.pem --ocsp $h100/ocsp/rim_l2.b64 "${then[@]}"
json 3 '.error.name == "ocsp_form"' evidence verify $h100/report.hex --chain $h100/chain.pem --ocsp "$work/nonsense" "${then[@]}"
json 0 '.submods | to_entries[0].value["ear.status"] == "affirming"' evidence verify $h100/report.hex --chain $h100/chain.pem "${rims[@]}" "${then[@]}" --ear
json 0 '.kind == "nvidia-rim" and .reason.name == "rim_good"' evidence verify $h100/rim-driver.xml "${then[@]}"
json 0 '.fields[4].offset == 4 and .verified == false' evidence explain $h100/report.hex
json 0 '.kind == "NVIDIA reference values"' evidence explain $h100/rim-vbios.xml
json 2 '.error.name == "usage_wrong"' evidence verify
mkdir -p "$work/host/sys/class/tpm/tpm0/pcr-sha256" "$work/host/dev" && echo 2 >"$work/host/sys/class/tpm/tpm0/tpm_version_major" && touch "$work/host/dev/tpmrm0"
json 0 '.verified == false and (.levels | length == 5) and .levels[4].reachable == false' audit host
json 0 '.levels[2].reachable and .driver.problem == "audit_nvml_missing" and .list_as_of > "2026"' audit host --root "$work/host" --nvml libdaymark-none.so
json 3 '.error.name == "audit_nvml_missing"' audit host --nvml libdaymark-none.so --describe "$work/described"
echo "driver 570.86.15" >"$work/no-gpus"
DAYMARK_FAKE_NVML=$work/no-gpus refused audit_no_gpus audit host --nvml "$2/../../fakes/libnvidia-ml.so.1" --describe "$work/described"
echo "fails 18 init" >"$work/mismatch"
DAYMARK_FAKE_NVML=$work/mismatch refused audit_nvml_refused audit host --nvml "$2/../../fakes/libnvidia-ml.so.1" --describe "$work/described"
json 3 '.error.name == "json_malformed"' audit host --list "$work/nonsense"
tpm=tests/vectors/evidence/tpm-foreign
json 0 '.kind == "tpm-quote" and .level == "L1" and .reason.name == "quote_genuine_bare"' evidence verify $tpm/trustee/tpm-quote-v1.json --ak $tpm/trustee/hcl-report.bin --nonce 6368616c6c656e6765
json 1 '.reason.name == "quote_nonce"' evidence verify $tpm/trustee/tpm-quote-v1.json --ak $tpm/trustee/hcl-report.bin --nonce 0000000000000000
json 1 '.reason.name == "ak_unshown" and .verdict == "undecided"' evidence verify $tpm/trustee/tpm_evidence.json
json 1 '.submods | to_entries[0].value["ear.trustworthiness-vector"].hardware == 0' evidence verify $tpm/trustee/tpm_evidence.json --ear
json 1 '(.items | length == 3) and .items[1].reason.name == "file_not_opened" and .items[2].verdict == "genuine"' evidence verify $h100/rim-driver.xml "$work/missing" $h100/rim-driver.xml "${then[@]}"
json 1 '[.revocation[].reason] == ["ocsp_nothing_found", "ocsp_nothing_found", "ocsp_nonce"]' evidence verify $h100/report.hex --chain $h100/chain.pem --ocsp $h100/ocsp/gpu_certificate_l2.b64 --ocsp-nonce 00112233 "${then[@]}"
json 2 '.error.name == "usage_wrong"' evidence verify $h100/report.hex --ocsp-nonce x
oms=tests/vectors/oms
sigstore=(model verify $oms/v1.1.0-sigstore --bundle $oms/v1.1.0-sigstore/model.sig)
json 0 '.verdict == "genuine" and .identity == "stefanb@us.ibm.com"' "${sigstore[@]}" --trust-root $oms/keys/sigstore-trusted-root.json --identity stefanb@us.ibm.com --issuer https://sigstore.verify.ibm.com/oauth2
json 1 '.verdict == "undecided" and .reason == "sigstore_identity_unasked"' "${sigstore[@]}" --trust-root $oms/keys/sigstore-trusted-root.json
json 1 '.reason == "model_certificate"' "${sigstore[@]}" --ca $oms/keys/ca-cert.pem
json 3 '.error.name == "sigstore_root"' "${sigstore[@]}" --trust-root <(echo '{}')
json 2 '.error.name == "usage_wrong"' "${sigstore[@]}"
json 1 '.reason.name == "quote_magic"' evidence verify "$work/nonsense" --kind tpm
json 2 '.error.name == "usage_wrong"' evidence verify $tpm/trustee/tpm_evidence.json --nonce x
json 0 '.kind == "TPM statement" and .fields[3].value == "6368616c6c656e6765"' evidence explain $tpm/trustee/tpm-quote-v1.json
json 0 '.kind == "TCG event log"' evidence explain $tpm/eventlogs/arch-linux-workstation.bin
json 1 '.kind == "host" and .level == "L0" and .reason.name == "host_declared"' evidence verify fuzz/seeds/host_description/h20
json 0 '.passed > 50 and .failed == 0' conformance tpm $tpm
json 2 '.error.name == "usage_wrong"' evidence verify $h100/report.hex --as-of yesterday
json 0 '.verdict == "inside" and (.landmarks | length > 60)' locate "${cloud[@]}" --near 1.35,103.82 --within 500 --speed fiber
json 0 '.verdict == "inside"' locate "${cloud[@]}" --not-country CN --faults 1
json 1 '.verdict == "outside"' locate "${cloud[@]}" --near 51.5,0 --within 500
json 1 '.verdict == "undecided"' locate "${cloud[@]}" --country SG
json 2 '.error.name == "usage_wrong"' locate "${cloud[@]}"
json 0 '.false_nodes == [] and .nodes == 69 and .suspects.suspects == []' locate evaluate --nodes data/rtt/cloud/nodes.csv \
  --rtt data/rtt/cloud/rtt.csv --speed fiber --within 500 --country SG --verdicts-only --suspects
json 3 '.error.name == "country_unknown"' locate evaluate --nodes data/rtt/cloud/nodes.csv --rtt data/rtt/cloud/rtt.csv --country QQ
json 0 '(.circles | length) == 4 and .places[0].id == "guangzhou"' locate reach --from 24.8104,113.5976 --ms 3 --places data/rtt/places-shaoguan.csv
json 2 '.error' locate "${cloud[@]}" --near 1,2
printf 'id,lat,lon,chips\nsingapore,1.35,103.82,64\n' >"$work/sites.csv"
printf 'id,lat,lon,operator\na,1.35,103.9,x\nb,1.3,103.8,y\nc,1.49,103.74,z\n' >"$work/beacons.csv"
printf '{"type":"Polygon","coordinates":[[[95,-11],[141,-11],[141,6],[95,6],[95,-11]]]}' >"$work/area.json"
printf 'id,lat,lon,chips\nperth,-31.95,115.86,1\n' >"$work/perth.csv"
stand=(--sites "$work/sites.csv" --beacons "$work/beacons.csv")
elsewhere=(--sites "$work/perth.csv" --beacons "$work/beacons.csv")
json 0 '.holds and (.fence.alternatives[0].clauses | length) == 3' fence compile --not-country CN "${stand[@]}" --out "$work/f" --svg "$work/f.svg"
succeeds grep -q '"rtt_us"' "$work/f"
succeeds grep -q '<svg' "$work/f.svg"
json 0 '.zone == "in area" and .sites[0].depth_km > 400' fence compile --polygon "$work/area.json" "${stand[@]}" --fail-at-most 50
json 1 '.fence == null and .sites[0].missing.operators == 2' fence compile --not-polygon "$work/area.json" --not-country CN "${elsewhere[@]}"
json 3 '.error.name == "locate_fence_site"' fence compile --country SG "${elsewhere[@]}"
json 2 '.error.name == "usage_wrong"' fence compile --country SG "${stand[@]}" --not-country CN
json 0 '.posts[0].operators == 2 and .cost == 10' fence plan --not-country CN --sites "$work/sites.csv" --fail-at-most 20 --cost 5
json 0 '.as_promised and (.rows | length) > 40' redteam location --data-only --trials 3
json 0 '.fair != false' catalog show h20-sxm cm384
json 0 '.items[0].deviations == 0' catalog check nvl72
json 1 '.items[0].deviations > 0' catalog check cm384
json 3 '.error' catalog check unheard-of
json 0 '.total != null or .chips != null' usage account data/telemetry/h100_nanogpt_baseline.csv
json 3 '.error' usage account "$work/nonsense"
json 0 '.verdict == "verified"' verify bundle examples/bundles/chip-2.bundle --trust "$fingerprint"
json 3 '.verdict == "consistent"' verify bundle examples/bundles/chip-2.bundle
json 1 '.verdict == "refused" and .part == "charter"' verify bundle examples/bundles/chip-2.bundle --trust "$(printf '00%.0s' {1..32})"
json 1 '.verdict == "refused"' verify bundle "$work/short.bundle" --trust "$fingerprint"
json 1 '.verdict == "refused"' verify bundle "$work/nonsense"
json 3 '.error' verify bundle "$work/missing"
json 3 '.error' charter show "$work/nonsense"
json 3 '.error' order submit "$work/nonsense" --authority http://127.0.0.1:1
json 3 '.error.name == "net_unreachable"' finding draft --authority http://127.0.0.1:1 --code a --rule b --evidence "$work/nonsense" --out "$work/n"
json 2 '.error.name == "usage_wrong"' finding draft --code a --rule b --evidence "$work/nonsense" --out "$work/n"
json 3 '.error' finding answer "$work/nonsense" --key "$work/no.key" --text x
json 3 '.error.name == "file_not_opened"' finding submit "$work/missing" --authority http://127.0.0.1:1
json 2 '.error.name == "usage_wrong"' finding show "$work/nonsense"
json 3 '.error' status --governor "$work/no.sock"
json 0 '.sign | length == 64' keygen party-1 --out "$work"
json 3 '.error.name == "file_exists"' keygen party-1 --out "$work"
json 0 '.role == "agent" and .chip == "any" and (.id | length == 16)' authority grant --dir "$work/auth" --role agent --chip any --out "$work/agent.cred"
json 0 '.role == "auditor" and .chip == null' authority grant --dir "$work/auth" --role auditor --out "$work/auditor.cred"
json 3 '.error.name == "file_exists"' authority grant --dir "$work/auth" --role auditor --out "$work/auditor.cred"
json 2 '.error.name == "usage_wrong"' authority grant --dir "$work/auth" --role agent --out "$work/other.cred"
json 2 '.error.name == "usage_wrong"' authority grant --dir "$work/auth" --role auditor --chip any --out "$work/other.cred"
json 2 '.error.name == "usage_wrong"' authority grant --dir "$work/auth" --role king --out "$work/other.cred"
json 0 '.grants | length == 2' authority grants --dir "$work/auth"
json 0 '.revoked' authority revoke "$(jq -r '.grants[0].id' "$work/out")" --dir "$work/auth"
json 3 '.error.name == "authority_grant_unknown"' authority revoke 0000000000000000 --dir "$work/auth"
json 3 '.error.name == "net_unreachable"' chip list --authority http://127.0.0.1:1 --credential "$work/agent.cred"
json 3 '.error.name == "authority_credential_malformed"' chip list --authority http://127.0.0.1:1 --credential "$work/party-1.key"
chmod 644 "$work/agent.cred" "$work/auth/grants/grants.json"
json 3 '.error.name == "secret_exposed"' chip list --authority http://127.0.0.1:1 --credential "$work/agent.cred"
json 3 '.error.name == "secret_exposed"' authority grants --dir "$work/auth"
json 2 '.error.name == "usage_wrong"' authority serve --dir "$work/auth" --charter c --log-key k --tls-cert t
json 3 '.error.name == "net_cleartext"' authority serve --dir "$work/auth" --charter c --log-key k --allow-public
json 3 '.error.name == "net_cleartext"' chip list --authority http://192.0.2.1:1 --credential "$work/auditor.cred"
json 3 '.error.name == "net_tls_trust"' chip list --authority https://127.0.0.1:1 --tls-pin xyz
json 3 '.error.name == "net_tls_identity"' authority pin "$work/party-1.key"
chmod 644 "$work/party-1.key"
json 3 '.error.name == "secret_exposed"' witness serve --key "$work/party-1.key" --dir "$work/w" --log x
cp -r tests/vectors/tlog "$work/forged"
sed -i '2s/7/6/' "$work/forged/tessera-log/checkpoint.7"
json 0 '.passed > 200 and .failed == 0' conformance tlog tests/vectors/tlog
json 1 '.passed > 150 and .failed > 0' conformance tlog "$work/forged"
json 3 '.error.name == "file_not_opened"' conformance tlog "$work"
json 0 '.passed == 335 and .failed == 0' conformance merkle tests/vectors/tlog/merkle/*.jsonl
expect 2 no-such-command
expect 0 --help
expect 0 --version

# Every one of 200 single-bit flips in the shipped bundle is refused, and the part is named.
flips=$(python3 - examples/bundles/chip-2.bundle "$fingerprint" "$work" <<'PY'
import json, random, subprocess, sys
path, trust, work = sys.argv[1:]
data = open(path, "rb").read()
source = random.Random(1)
bad = 0
for _ in range(200):
    at = source.randrange(len(data) * 8)
    flipped = bytearray(data)
    flipped[at // 8] ^= 1 << at % 8
    open(work + "/flipped", "wb").write(flipped)
    done = subprocess.run(["daymark", "verify", "bundle", work + "/flipped", "--trust", trust, "--json"],
                          capture_output=True, text=True)
    verdict = json.loads(done.stdout)
    bad += not (done.returncode == 1 and verdict["verdict"] == "refused" and verdict["part"])
print(bad)
PY
)
same "flips of 200 that were not refused" 0 "$flips"
finish
