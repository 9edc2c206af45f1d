#!/usr/bin/env bash
# The auditor's commands for the audit image, on a small fleet with planted faults. Each machine is an swtpm and a mock of sysfs, and PCRs
# of zeros stand for the approved boot. The long check audit-image boots the real image. Usage: stocktake_image.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
mocks=$2/../../fakes
. tests/program/checks.sh
if ! command -v swtpm >/dev/null; then
  finish "swtpm is not installed"
  exit
fi
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; wait; rm -rf "$work"' EXIT
cd "$work" || exit
echo 0 >clock
zeros=$(printf '%064d' 0)
jq -n --arg z "$zeros" '{banks: {SHA256: {"4": $z, "9": $z, "11": $z, "12": $z, "13": $z}}, has_driver: false}' >image.json

declare -A keys
machine() { # NAME PCI_DEVICE_ID…
  local slot=0 id device
  mkdir -p "$1"
  for id in "${@:2}"; do
    device=$1/bus/pci/devices/0000:0$((++slot)):00.0
    mkdir -p "$device"
    echo 0x10de >"$device/vendor" && echo "0x$id" >"$device/device" && echo 0x030200 >"$device/class"
  done
  swtpm socket --tpm2 --tpmstate "dir=$work/$1" --server "type=unixio,path=$work/$1/tpm" \
    --ctrl "type=unixio,path=$work/$1/tpm.ctrl" --flags not-need-init,startup-clear 2>/dev/null &
  until_true test -S "$1/tpm.ctrl"
  keys[$1]=$(daymark stocktake attest --tpm "swtpm:path=$work/$1/tpm" --json | jq -r .endorsement_key)
}
collect() { # NAME
  daymark stocktake collect "$1.challenge" --listen 127.0.0.1:0 --out "$1" >"$1.log" 2>&1 &
  until_true grep -q http: "$1.log"
  url=$(grep -o 'http://127.0.0.1:[0-9]*' "$1.log")
}
boot() { # STATUS MACHINE
  DAYMARK_SYSFS=$work/$2 json "$1" ".accepted == ($1 == 0)" stocktake attest --tpm "swtpm:path=$work/$2/tpm" --collector "$url"
}
for name in good1 updated1 diverted1 unlisted1; do machine $name 2329 2329; done
machine short1 2329
machine empty1
machine dummy1 2329 128b
cat >fleet.csv <<EOF
Server serial,GPU count,Model,Site,Endorsement key,PCR 2,Inspected
good1,2,H20,Singapore,${keys[good1]},,2026-05-04
updated1,2,H20,Singapore,${keys[updated1]},${zeros//0/1},
diverted1,2,H20,Quito,${keys[diverted1]},,
short1,2,H20,Singapore,${keys[short1]},,
dummy1,2,H20,Singapore,${keys[dummy1]},,
empty1,2,H20,Singapore,${keys[empty1]},,
silent1,2,H20,Singapore,${zeros//0/2},,
EOF
daymark keygen beacon >/dev/null
daymark beacon serve --key beacon.key --location 1.29,103.85 --listen 127.0.0.1:0 >beacon.log 2>&1 &
until_true grep -q 127.0.0.1: beacon.log
# The wide radius tolerates a busy machine.
new=(stocktake new --site 'Singapore=1.29,103.85,9000' --site 'Quito=-0.22,-78.51,300' --window 1h
  --beacon "beacon.pub=1.29,103.85,$(grep -om1 '127.0.0.1:[0-9]*' beacon.log)")

json 0 '.population == 7' "${new[@]}" --image image.json --list fleet.csv --out all.challenge
same "the collector's key is secret" 600 "$(stat -c %a all.collector-key)"
collect all
for name in good1 updated1 diverted1 short1 dummy1 empty1; do boot 0 $name; done
boot 1 unlisted1
truth='(.machines | map({(.name): [.status, .reason.name]}) | add) == {good1: ["confirmed", "image_confirmed"],
  updated1: ["differs", "image_firmware_differs"], diverted1: ["differs", "stocktake_outside"], short1: ["differs", "image_gpus_differ"],
  dummy1: ["differs", "image_gpus_differ"], empty1: ["differs", "image_gpus_differ"], silent1: ["not_shown", "image_no_answer"]}'
json 1 "$truth and .image_audit.unlisted[0].endorsement_key == \"${keys[unlisted1]}\"" stocktake judge all.challenge all --record all.record --page all.html
json 1 "$truth" stocktake judge all.record --lang zh
verdict='good1: This listed machine ran the approved image, was within [0-9]+ km of Singapore, and reported these 2 GPUs.*2026-05-04'
check "the working paper has the verdict" grep -Eq "$verdict" all.html
check "it asks for no serial that the image could not read" grep -q 'count the GPUs in this server' all.html
json 1 '.summary | test("For 1 of those confirmed.*root could still")' stocktake judge all.record

head -2 fleet.csv >one.csv
mkdir one.collector-key
refused file_not_written "${new[@]}" --image image.json --list one.csv --out one.challenge
rmdir one.collector-key
json 0 '.accelerators == 2' "${new[@]}" --image image.json --list one.csv --out one.challenge
collect one
boot 0 good1
boot 1 unlisted1
mkdir evidence
json 0 '.basis.proved == 0 and (.image_audit.paragraphs | add | test("could forge"))' stocktake judge one.challenge one all --record evidence/one.record
trust=(--trust beacon.pub --trust "$(sha256sum one.challenge | cut -c1-64)")
json 0 '.image_audit.paragraphs | add | test("could forge") | not' stocktake judge evidence/one.record "${trust[@]}" --not-country EC
json 1 '.machines[0] | .status == "differs" and .reason.name == "image_zone"' stocktake judge evidence/one.record "${trust[@]}" --country EC
json 1 '.machines[0].reason.name == "image_no_answer"' stocktake judge one.challenge all
json 0 "(.notes | add | test(\"$verdict.*unmodified hardware\")) and (.serials | length) == 2" dossier --form cac-h20 --from evidence "${trust[@]}"

audit_good1() { # NAME STATUS SERVER_SERIAL PCR_2 [GPU_COUNT]
  printf '%s\n' 'Server serial,GPU count,EK,PCR 2' "$3,${5:-2},${keys[good1]},$4" >"$1.csv"
  succeeds daymark "${new[@]}" --image image.json --list "$1.csv" --out "$1.challenge"
  collect "$1"
  boot 0 good1
  json "$2" ".expected == ${5:-2}" stocktake judge "$1.challenge" "$1" --record "history/$1.record"
}
mkdir history
audit_good1 changed 1 good1 "${zeros//0/1}"

# An ordinary stocktake names the same two GPUs.
printf 'gpu\nname NVIDIA H20\nuuid GPU-%s\nserial 165200700000%s\n' 1 1 2 2 >mock.gpus
printf '%s\n' Serial 1652007000001 1652007000002 >serials.csv
ordinary_stocktake() { # NAME DIRECTORY
  succeeds daymark "${new[@]}" --list serials.csv --out "$1.challenge"
  succeeds env "LD_LIBRARY_PATH=$mocks" "DAYMARK_FAKE_NVML=$work/mock.gpus" \
    daymark stocktake answer "$1.challenge" --site Singapore --chassis good1 --tpm none --dir home --out "$1.answer"
  json 1 '.basis.reported == 2' stocktake judge "$1.challenge" "$1.answer" --record "$2/$1.record"
}
ordinary_stocktake plain evidence
json 0 '.serials == ["1652007000001", "1652007000002"]' dossier --form cac-h20 --from evidence "${trust[@]}"
json 0 '[.. | .target? // empty] | unique == ["1652007000001", "1652007000002"]' locate --record evidence/one.record --record evidence/plain.record --trust beacon.pub

# Neither an ordinary answer nor a boot whose firmware was not compared clears a change of firmware. A renamed server counts once.
cp evidence/plain.record history
audit_good1 uncompared 0 renamed1 ''
json 1 '(.serials | length) == 2' dossier --form chip-security-act --from history --trust beacon.pub
rm history/changed.record
cp evidence/one.record history
json 0 '(.serials | length) == 2' dossier --form chip-security-act --from history --trust beacon.pub

# A GPU that the image misses differs, until the image finds it again.
mkdir shortage
shortage=(dossier --form chip-security-act --from shortage --trust beacon.pub)
mv good1/bus/pci/devices/0000:02:00.0 .
audit_good1 removed 1 good1 ''
mv history/removed.record shortage
json 1 '(.differences | length) == 1' "${shortage[@]}"
ordinary_stocktake forged shortage
json 1 '(.differences | length) == 1' "${shortage[@]}"
for serial in 165200700000{1,2}; do
  printf '%s\n' Serial "$serial" >either.csv
  json 1 '(.differences | length) == 1' "${shortage[@]}" --serials either.csv
done
mv 0000:02:00.0 good1/bus/pci/devices
audit_good1 returned 0 good1 ''
mv history/returned.record shortage
json 0 '.differences == []' "${shortage[@]}"

# A shorter list does not hide that a GPU has gone.
cp -r shortage retirement
mv good1/bus/pci/devices/0000:02:00.0 .
audit_good1 retired 0 good1 '' 1
mv 0000:02:00.0 good1/bus/pci/devices
mv history/retired.record retirement
json 0 '(.serials | length) == 2 and ([.clauses[].lines[] | select(.proof == "stocktake").basis.reported] | max == 0)' \
  dossier --form chip-security-act --from retirement --trust beacon.pub

# A machine's verdict says if it does not count at the dossier's date.
verdicts='[.notes[] | select(startswith("good1:"))]'
json 0 "$verdicts"' | map([test("Not confirmed"), test("no longer counts")]) == [[true, true], [false, false]]' "${shortage[@]}"
json 0 "$verdicts"' | map(test("maximum age")) == [true, true]' "${shortage[@]}" --as-of "$(date -u -d '+100 days' +%FT%TZ)"
json 0 "$verdicts"' == [] and (tostring | test("did not find") | not) and (.notes | add | test("removed.record: .*dated later"))' \
  "${shortage[@]}" --as-of "$(date -u -d yesterday +%FT%TZ)"

# Records are compared with each other without --before. A change differs until a list accepts it.
change_firmware() { # sends TPM2_PCR_Extend for PCR 2
  python3 -c 'import socket, sys
tpm = socket.socket(socket.AF_UNIX)
tpm.connect("good1/tpm")
tpm.sendall(bytes.fromhex("8002 00000041 00000182 00000002 00000009 40000009 0000 00 0000 00000001 000b") + bytes(32))
sys.exit(any(tpm.recv(64)[6:10]))'
}
dossier_after() { # NAME PCR_2 STATUS CHANGED_RECORDS
  audit_good1 "$1" 0 good1 "$2"
  json "$3" "[.notes[] | select(test(\"differs from that in an earlier record\"))] | length == $4" \
    dossier --form chip-security-act --from history --trust beacon.pub
}
succeeds change_firmware
dossier_after spring '' 0 0
succeeds change_firmware
dossier_after summer '' 1 1
json 0 'tostring | test("firmware of its machine differs")' locate --record history/summer.record --record history/spring.record --trust beacon.pub
dossier_after autumn '' 1 2
dossier_after inspected "$(daymark stocktake attest --tpm "swtpm:path=$work/good1/tpm" --json | jq -r '.firmware_pcrs[2]')" 0 2
dossier_after winter '' 0 2

# This TPM's certificate names a hardware maker. The machine has a driver.
mkdir ca signing1
printf '%s\n' "statedir = $work/ca" "signingkey = $work/ca/key" "issuercert = $work/ca/issuer" "certserial = $work/ca/serial" >ca.conf
printf '%s\n' '#!/bin/sh' 'exec swtpm_localca "$@" --tpm-manufacturer id:49465800 --tpm-model SLB9670' >certify && chmod +x certify
printf '%s\n' "create_certs_tool = $work/certify" "create_certs_tool_config = $work/ca.conf" >setup.conf
succeeds swtpm_setup --tpm2 --tpmstate "$work/signing1" --create-ek-cert --pcr-banks sha256 --config setup.conf
machine signing1 2329 2329
jq '.has_driver = true' image.json >driver.json
audit_signing1() { # NAME ROW…
  printf '%s\n' Serial,EK "${@:2}" >"$1.csv"
  succeeds daymark "${new[@]}" --image driver.json --list "$1.csv" --out "$1.challenge"
  collect "$1"
  LD_LIBRARY_PATH=$mocks DAYMARK_FAKE_NVML=$work/mock.gpus boot 0 signing1
}
audit_signing1 misplaced "1652007000001,${keys[signing1]}" 165200700000{2,3},"${keys[good1]}"
mkdir misplaced-evidence
json 1 '.accelerators[] | select(.serial == "1652007000002") | .reason.name == "image_other_machine"' \
  stocktake judge misplaced.challenge misplaced --record misplaced-evidence/a.record
json 1 'tostring | test("appears in no accepted answer")' dossier --form chip-security-act --from misplaced-evidence --trust beacon.pub

# An updated list explains why the GPUs have left their earlier host.
audit_signing1 listed 165200700000{1,2},"${keys[signing1]}"
json 0 '.basis.level == "L1"' stocktake judge listed.challenge listed --before evidence/plain.record
json 0 '.basis.level == "L2"' stocktake judge listed.challenge listed --trust "$(sha256sum listed.challenge | cut -c1-64)"
sed -i -e '1i confidential on' -e "/^serial/a maker $work/maker" mock.gpus
audit_signing1 signed 165200700000{1,2},"${keys[signing1]}"
json 0 '.basis.proved == 2' stocktake judge signed.challenge signed --simulation-root maker.root.pem

# A count does not settle that a listed GPU was exchanged for another.
sed -i -e 1d -e /^maker/d mock.gpus
mkdir exchange
audit_signing1 exchanged 165200700000{1,3},"${keys[signing1]}"
json 1 '.machines[0].status == "differs"' stocktake judge exchanged.challenge exchanged --record exchange/a.record
printf '%s\n' 'Server serial,GPU count,EK' "signing1,2,${keys[signing1]}" >counted.csv
succeeds daymark "${new[@]}" --image image.json --list counted.csv --out counted.challenge
collect counted
boot 0 signing1
json 0 '.expected == 2' stocktake judge counted.challenge counted --record exchange/b.record
json 1 '[.differences[].serials[]] == ["1652007000002", "1652007000003"]' dossier --form chip-security-act --from exchange --trust beacon.pub

echo "1652007000001,${keys[good1]}" >>signed.csv
refused image_list_serial "${new[@]}" --image driver.json --list signed.csv --out bad.challenge
printf '%s\n' 'GPU serial,Server serial,Model,EK' {1652007000001,},SRV-0001,H20,"${keys[good1]}" >blank.csv
json 0 '.input | tostring | test("SRV-0001. have a row without a GPU serial")' "${new[@]}" --image driver.json --list blank.csv --out blank.challenge

json 0 '(.machines | length) == 3 and .accelerators == 6' "${new[@]}" --image image.json --list fleet.csv --sample 3 --out some.challenge
mkdir none
json 1 '.summary | test("0 of 3 machines.* from 7 listed machines. If 57.2% or more")' stocktake judge some.challenge none

refused image_required stocktake answer one.challenge
cp one.collector-key some.collector-key
refused image_collector_key stocktake collect some.challenge --out some
jq 'del(.banks.SHA256["12"])' image.json >partial.json
refused image_measurements "${new[@]}" --image partial.json --list one.csv --out bad.challenge
printf '%s\n' 'GPU serial,Endorsement key' "1650000000001,${keys[good1]}" >gpus.csv
refused image_needs_driver "${new[@]}" --image image.json --list gpus.csv --out bad.challenge
finish
