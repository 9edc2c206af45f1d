#!/usr/bin/env bash
# Sealed data under a policy that asks for a TPM, in a fleet with beacons of its own: swtpm is started here.
#   seal_tpm.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
. tests/program/checks.sh
if ! command -v swtpm >/dev/null || ! command -v swtpm_setup >/dev/null; then
  finish "tpm: swtpm is not installed"
  exit
fi
work=$(mktemp -d)
out=$work
export DAYMARK_HOME=$work/home
. script/demo-parts.sh
trap stop_all EXIT
# swtpm dates its certificates by the machine's clock, so the rehearsal begins on the day of the test.
set_clock "$(date -u -d '1 hour' +%Y-%m-%dT%H:%M:%SZ)"

mkdir "$work/tpm"
printf 'statedir = %s\nsigningkey = %s/key.pem\nissuercert = %s/issuer.pem\ncertserial = %s/serial\n' "$work/tpm" "$work/tpm" "$work/tpm" "$work/tpm" >"$work/ca.conf"
printf -- '--platform-manufacturer Test\n--platform-version 1\n--platform-model Test\n' >"$work/ca.options"
printf 'create_certs_tool = %s\ncreate_certs_tool_config = %s/ca.conf\ncreate_certs_tool_options = %s/ca.options\nactive_pcr_banks = sha256\n' \
  "$(command -v swtpm_localca)" "$work" "$work" >"$work/setup.conf"
swtpm_setup --tpm2 --tpmstate "$work/tpm" --config "$work/setup.conf" --create-ek-cert --pcr-banks sha256 >/dev/null 2>&1 || { fail "swtpm_setup failed"; finish; exit; }
spawn tpm swtpm socket --tpm2 --tpmstate "dir=$work/tpm" --server "type=unixio,path=$work/t.sock" \
  --ctrl "type=unixio,path=$work/t.sock.ctrl" --flags not-need-init,startup-clear
wait_for test -S "$work/t.sock.ctrl"

make_keys
make_charter >/dev/null
start_witnesses
start_authority
for beacon in "${!beacon_names[@]}"; do start_beacon "$beacon"; done
start_relay relay $((port + 20)) "$site"
spawn governor1 daymark --clock-file "$work/clock" governor run --dir "$work/g1" --socket "$work/g1.sock" --maker "$work/keys/maker.pub" --tpm "swtpm:path=$work/t.sock"
wait_for test -S "$work/g1.sock"
as operator json 0 '.enrolled' chip enroll --governor "$work/g1.sock" --authority "$authority" --maker-key "$work/keys/maker.key" \
  --owner-key "$work/keys/owner.key" --key "$work/keys/owner.key" --key "$work/keys/authority.key" --tpm-document "$work/chip.tpm-enrolment"
start_agent 1
knows_time() { dm status --governor "$work/g1.sock" --json | jq -e '.clock.fresh'; }
wait_for knows_time

fingerprint=$(dm charter show "$work/fleet.charter" | sed -n '1s/^[^ ]* //p')
printf '{"charter": "%s", "level": "L2", "lasts": "1h", "zone": {"not_countries": ["ZA"]}}' "$fingerprint" >"$work/policy.json"
echo secret >"$work/data"
json 0 '.files == 1' seal "$work/data" --policy "$work/policy.json"
request=(unseal --request "$work/data.sealed" --governor "$work/g1.sock" --authority "$authority")
as auditor json 1 '.clause == "policy.level"' "${request[@]}" --out "$work/bare.request"
json 1 '.clause == "policy.level" and (.detail | test("TPM"))' seal release "$work/bare.request" --key "$work/data.key"
proven() { as auditor dm "${request[@]}" --tpm-document "$work/chip.tpm-enrolment"; }
wait_for proven # once the authority has the round trips
json 0 '.released and .level == "L2" and (.trial | not)' seal release "$work/data.request" --key "$work/data.key"
json 0 '.bytes == 7' unseal "$work/data.sealed" --grant "$work/data.grant" --governor "$work/g1.sock" --out "$work/open"
json 0 '.result == "verified"' verify releases "$work/data.releases" --sealed "$work/data.sealed"
# A host's own credential reads its records, but without the TPM document they prove too little.
as "agent-$(dm status --governor "$work/g1.sock" --json | jq -r .chip)" json 1 '.clause == "policy.level"' \
  "${request[@]}" --out "$work/x.request"
finish
