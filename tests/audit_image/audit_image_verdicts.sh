#!/usr/bin/env bash
# Judges the answers from the boots of audit_image.sh: audit_image_verdicts.sh SOURCE_DIR PROGRAM_DIR [RECORDINGS]
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
recordings=${3:-tests/vectors/audit-image}
load_km=${3:+9000} # The round trips of new boots depend on the load of this machine.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh

judged() { # CHALLENGE ANSWER STATUS FILTER : the filter sees the only machine, with the reason of the only answer as .answer
  local challenge=$recordings/$1.challenge
  daymark stocktake judge "$challenge" "$recordings/$2.answer" --trust "$recordings/beacon.pub" \
    --trust "$(sha256sum <"$challenge" | cut -c 1-64)" --json >"$work/result"
  same "the exit status of $2 for $1" "$3" $?
  check "$2 for $1: $4" jq -ec ".machines[0] + {answer: .hosts[0].reason.name} | {status, answer, km_most, verdict} | ., ($4)" "$work/result"
}
not_shown() { judged "$1" "$2" 1 ".status == \"not_shown\" and .answer == \"$3\" and (.verdict | test(\"Not confirmed.*${4:-}\"))"; } # CHALLENGE ANSWER REASON [TEXT]

confirmed='.status == "confirmed" and
  (.verdict | test("^SRV-0001: This listed machine ran the approved image, was within [0-9]+ km of Singapore, and reported these 8 GPUs: 8 × NVIDIA H20"))'
judged spring approved 0 "$confirmed and .km_most <= ${load_km:-300}"
judged driver driver 0 "$confirmed"' and (.verdict | test("1652007000000, .*, 1652007000007"))'
# Light travels 2,998 km and back in 20 ms.
judged delayed delayed 0 "$confirmed and .km_most > 2997 and .km_most < ${load_km:-4500}"
judged spring option-rom 1 '.status == "differs" and (.verdict | test("firmware measurements differ from those on record .PCR (1, )?2[)]"))'
not_shown spring other-image image_not_approved 'PCR 4, 9, 11[.]'
not_shown spring other-command-line image_not_approved 'PCR 4, 9, 12[.]'
not_shown spring imitated-pcr11 image_not_approved 'PCR 4, 9[.]'
not_shown spring unlisted-tpm image_tpm_unlisted
not_shown spring outside-key image_key_unbound
# A replay: both challenges list the same machine and approve the same image.
not_shown delayed approved stocktake_other_challenge
# shellcheck disable=SC2119 # Nothing was skipped.
finish
