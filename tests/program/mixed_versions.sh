#!/usr/bin/env bash
# A host of an earlier release works with this authority, and the other way round. mixed_versions.sh SOURCE_DIR PROGRAM_DIR
# DAYMARK_RELEASE names the program of the last release, and DAYMARK_POLLING_RELEASE that of cff2357, whose hosts poll and whose
# authority cannot sync. script/previous builds them.
# shellcheck disable=SC2317 # checks.sh calls functions by name
set -uo pipefail
cd "$1" || exit
work=$(mktemp -d)
. tests/program/checks.sh
present=$2/daymark
stop_all() { for home in "$work"/*/{host,fleet}; do DAYMARK_HOME=$home "$present" down; done; }
trap 'stop_all >/dev/null 2>&1; rm -rf "$work"' EXIT
fleet() { DAYMARK_HOME=$homes/fleet "$fleet_program" --clock-file "$homes/clock" "$@"; }
host() { DAYMARK_HOME=$homes/host "$host_program" --clock-file "$homes/clock" "$@"; }
agents() { jq -es "all($1)" "$homes"/host/chips/*/state.json; } # FILTER
all_attest() { fleet chip list --json | jq -e '.items | length == 3 and all(.attestation != null)'; }

metered_gpus() { # OPTION… : of a statement
  fleet usage statement --from "$(date -u -d yesterday +%F)" --to "$(date -u -d tomorrow +%F)" --by gpu --out "$homes/statement" "$@" --json |
    jq '[.lines[] | select(.state == "free" and .gpu_seconds > 60)] | length'
}
counts_proof() { host usage report --sign "$homes/host.proof" && [ $(($(metered_gpus --include "$homes/host.proof") - $(metered_gpus))) = 2 ]; }

mix() { # FLEET_PROGRAM HOST_PROGRAM
  fleet_program=$1 host_program=$2 homes=$(mktemp -d -p "$work")
  echo "authority: $fleet_program, host: $host_program"
  echo 0 >"$homes/clock"
  local edition=() # The hosts of these releases do not know the third edition.
  [ "$fleet_program" != "$present" ] || edition=(--edition 2)
  succeeds fleet up --detach --enforce --chips simulated:1 "${edition[@]}"
  succeeds host up --detach --join "$(fleet up token --json 2>/dev/null | jq -r .token)" --chips simulated:2
  eventually "the GPUs are enrolled, and attest" eval 'fleet admit --all; all_attest'
  echo $((2 * 3600000)) >"$homes/next" && mv "$homes/next" "$homes/clock"
  eventually "they get licences" agents '.licences_accepted > 0'
  succeeds fleet order draft suspend --for 1h --reason test --out "$homes/order"
  succeeds fleet order sign "$homes/order" --key "$homes/fleet/law/keys/owner.key" --key "$homes/fleet/law/keys/regulator.key"
  succeeds fleet order submit "$homes/order"
  eventually "they get orders" agents '.orders_applied == 1 and .problems == []'
  [ "$fleet_program" != "$present" ] || eventually "their proof counts in a statement" counts_proof
  succeeds host down
  succeeds fleet down
}
skipped=()
for release in DAYMARK_RELEASE DAYMARK_POLLING_RELEASE; do
  [ -n "${!release:-}" ] || { skipped+=("needs $release"); continue; }
  mix "$present" "${!release}"
  mix "${!release}" "$present"
done
finish "${skipped[@]}"
