#!/usr/bin/env bash
# `daymark verify FILE` on the files that the releases stored. verify_any.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
source=$(realpath "$1")
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DAYMARK_HOME=$work/none
. "$source/tests/program/checks.sh"
enter() { mkdir "$work/$1" && tar -xmf "$source/tests/released/$1/stored.tar.xz" -C "$work/$1" && cd "$work/$1" || exit; } # RELEASE
result() { # COMMAND… : its exit status and its JSON, without what depends on the time
  local status=0
  daymark "$@" --json >"$work/result" 2>/dev/null || status=$?
  echo "$status $(jq -c 'walk(if type == "string" then gsub("[0-9-]{10}T[0-9:.]+Z"; "") elif type == "object" then del(.age_s) else . end)' "$work/result")"
}
like() { # "RELEASED COMMAND" FILE [OPTION…] : the file has no telling name, and gives what that command gives
  local command expected
  read -ra command <<<"$1"
  cp -r "$2" unnamed
  expected=$(result "${command[@]}" unnamed "${@:3}")
  check "$1 $2 gives a result" jq -e 'has("error") | not' "$work/result"
  same "verify $2" "$expected" "$(result verify unnamed "${@:3}")"
  rm -r unnamed
}
explains() { json 2 ".error.text | test(\"$1\")" verify "${@:2}"; } # PATTERN ARGUMENT…

enter 810b736
fleet=$(sha256sum fleet.charter | cut -c1-64)
like "verify bundle" chip2.bundle --trust "$fleet"
like "verify charter" fleet.charter
like "finding show" decided.finding --charter fleet.charter
like "locate mesh" mesh/jurong.mesh mesh/jakarta.mesh mesh/cikarang.mesh --charter fleet.charter
like "log verify --proof" suspend2.tlog-proof --entry suspend2.entry --charter fleet.charter
like "log verify --entry" suspend2.entry --proof suspend2.tlog-proof --charter fleet.charter
like "verify tpm" chip5.attested --tpm-document chip5.tpm-enrolment --maker keys/maker.pub
like "evidence verify" chip5.eat --enrolment chip5.tpm-enrolment --maker keys/maker.pub
gpu=data/evidence/nvidia/h100-550.90.07
like "evidence verify" $gpu/report.hex --chain $gpu/chain.pem --as-of 2025-08-21T12:00:00Z
like "evidence verify" $gpu/rim-vbios.xml --as-of 2025-08-21T12:00:00Z
jq -n --rawfile report $gpu/report.hex --rawfile chain $gpu/chain.pem '{evidences: [{evidence: ($report | rtrimstr("\n")), certificate: ($chain | @base64)}]}' >wrapped
like "evidence verify" wrapped --as-of 2025-08-21T12:00:00Z
model=$(result model verify model --bundle model/model.sig --key keys/model.pub)
same "a model's exit status" 0 "${model%% *}"
same "a model's directory" "$model" "$(result verify model/ --signer keys/model.pub | sed 's|model/"|model"|')"
same "a model's signature" "$model" "$(result verify model/model.sig --signer keys/model.pub)"

# Options may come first, and --help lists those of the file's kind.
same "options before the file" "$(result verify chip2.bundle --trust "$fleet")" "$(result --lang en verify --trust "$fleet" chip2.bundle)"
check "the help of a file's kind" grep -e --entry <(daymark verify suspend2.tlog-proof --help)
head -c 200 chip2.bundle >cut-off
same "a damaged bundle" "$(result verify bundle cut-off)" "$(result verify cut-off)"
same "a damaged bundle names no charter" "" "$(daymark verify cut-off | grep '^charter')"

# A charter is verified by its fingerprint.
json 0 ".verdict == \"verified\" and .fingerprint == \"$fleet\"" verify fleet.charter --trust "$fleet"
json 3 '.verdict == "consistent"' verify fleet.charter --trust ""
json 1 '.verdict == "refused" and .report.fair' verify fleet-2.charter --trust "$fleet"
head -c 200 fleet.charter >cut-off
json 3 '.error.name | startswith("cbor_")' verify cut-off
verdict() { daymark verify "$@" | tail -n 1 | cut -d: -f1; }
same "the verdicts on a charter" "verified consistent refused" \
  "$(verdict fleet.charter --trust "$fleet") $(verdict fleet.charter) $(verdict fleet-2.charter --trust "$fleet")"

# Other commands say when a file is not what they need.
check "a file of no known kind" grep 'sites.csv.*not of the kind that this command needs' <(daymark order show sites.csv 2>&1)
check "a file of another kind" grep 'this is a charter' <(daymark order submit fleet.charter --authority http://127.0.0.1:1 2>&1)

echo "$fleet" >fingerprint
explains 'a fingerprint or a nonce.*--trust' fingerprint
explains 'log inclusion proof. To verify it, also give --entry, --charter' suspend2.tlog-proof
explains 'also give --charter\\.' suspend2.tlog-proof --entry=suspend2.entry
explains 'record of a TPM.*--tpm-document' chip5.tpm-enrolment
explains 'notice of a finding' notice.finding
explains 'a public key' keys/maker.pub
explains 'does not recognise sites.csv' sites.csv
explains 'no file or subcommand named bundel. Did you mean .daymark verify bundle' bundel chip2.bundle
cp sites.csv x.order
json 2 '.error.text | contains("does not recognise") and (contains("Did you mean") | not)' verify x.order
: >empty
explains 'empty is empty' empty

# An order needs its quorum, whether or not it has expired since.
explains 'an order. To verify it, also give --charter' orders/ready.order
for name in ready suspend1 batch confirm2 resume5 transfer7; do
  json 0 '.verified and .order.quorum_met' verify orders/$name.order --charter fleet-2.charter
done
for name in unsigned half; do
  json 1 '(.verified | not) and .reason.name == "order_quorum"' verify orders/$name.order --charter fleet-2.charter
done
json 1 '.verified == false' verify orders/ready.order --charter fleet.charter
head -c 100 orders/ready.order >cut-off
json 1 '.verified == false' verify cut-off --charter fleet-2.charter
json 3 '.error.name == "file_not_opened"' locate --record absent.record

enter cff2357
like "usage check" usage.proof --chip 0ba20352f9274c72d43b3fed59e63da0,5942a72e00b41f7059da711bd4f9e559
like "stocktake compute check" trial.compute trial.answer
like "verify egress" egress.record --signer egress.pub
like "verify pods" site.pods --signer fleet/pods/register.pub
like "verify releases" sealed/data.releases --sealed sealed/data.sealed
like "authority check" backup --charter fleet/law/fleet.charter
json 0 '.verified and .kind == "board_return" and .signer == "owner"' verify board.returned --charter fleet/law/fleet.charter
json 1 '.verified == false' verify board.returned --charter ../810b736/fleet.charter
flip_byte board.returned $(($(wc -c <board.returned) - 1))
json 1 '.verified == false' verify board.returned --charter fleet/law/fleet.charter
explains 'compute challenge. To verify it, also give the files with the answers' trial.compute
explains 'sealed data.*gate unseal' sealed/data.sealed

enter ed44cd2
like "stocktake judge" bmc/site.record --simulation-root bmc/root.pem
same "a challenge among its answers" "$(result stocktake judge bmc/site.challenge bmc/answers --simulation-root bmc/root.pem)" \
  "$(result verify bmc/answers bmc/site.challenge --simulation-root bmc/root.pem)"
explains 'also give the files with the answers' bmc/site.challenge
explains "responder's certificate. To verify it, also give --results" probes/responder.json

mkdir evidence && cp bmc/site.record evidence
daymark audit dossier --form cac-h20 --evidence evidence --simulation-root bmc/root.pem --as-of 2026-12-31T00:00:00Z --out sent.html --with-evidence >/dev/null
json $? '.same and .dossier.form == "cac-h20"' verify sent.html
sed 's/<h1>/<h1>Approved: /' sent.html >edited.html
explains 'edited.files does not exist' edited.html
json 1 '(.same | not) and .missing == [] and .dossier.form == "cac-h20"' verify edited.html --evidence sent.files
flip_byte sent.files/site.record 500
json 1 '(.same | not) and .changed == ["site.record"] and .dossier == null' verify sent.html
finish
