#!/usr/bin/env bash
# What the parties are told while a suspension is appealed, confirmed and lifted. appeals.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2016 # filters of jq
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
. tests/program/machines.sh
answer() { jq -r "$1" "$work/answer"; }
enact() { # KIND ARGUMENT… : two parties sign the order, and $order is set
  on maker json 0 .id order draft "$@" --reason Review --propose
  order=$(answer .id)
  on regulator json 0 '.items[0].submitted' inbox sign "$order"
}
told() { # KIND SUBJECT FILTER : the owner has that current event, and its action passes the filter
  on owner json 1 "any(.events[]; .kind == \"$1\" and .subject == \"$2\" and (.action | $3))" watch --once
}

succeeds on hub dm up --detach --enforce --chips simulated:2 --listen 127.0.0.1:7100 || exit
advance_clock 2h --step 1h
on owner json 2 '.error.text | contains("not a Daymark authority")' login http://127.0.0.1:7101 \
  --fingerprint "$(sha256sum <"$work/hub/law/fleet.charter" | cut -c1-64)" --key "$work/hub/law/keys/owner.key"
go_to_production
log_in owner maker regulator authority
run_on authority signer.log signer run --poll-ms 200
advance_clock 74h

enact suspend --chip hub/gpu0 --chip hub/gpu1 --for 12d --expires 1h
suspension=$order
on owner json 0 '.life[-1].at == .until' order show "$suspension"
until=$(answer .until)
told restriction "$suspension" "contains(\"ends at $until\") and contains(\"can appeal\")"
on owner json 0 .term order appeal "$suspension" --text "The review names other GPUs."
term=$(answer .term)
told restriction "$suspension" "contains(\"ends at $term, unless\") and (contains(\"can appeal\") | not)"
read -ra confirm < <(answer '.events[] | select(.kind == "appeal").action | sub(".* with: daymark "; "")')

# A proposal usually has seven days, but the appeal leaves only five.
advance_clock 2d
on maker json 0 '.submitted | not' "${confirm[@]}"
confirmation=$(answer .id)
told proposal "$confirmation" "contains(\"before $term\")"
on regulator json 0 '.items[0].submitted' inbox sign "$confirmation"
on owner json 0 ".confirmed_order == \"$suspension\"" order show "$confirmation"
told restriction "$confirmation" "contains(\"ends at $until\") and (contains(\"can appeal\") | not)"
check "it is not announced as a new suspension" grep -q "have rejected an appeal" "$work/answer"
told appeal "$suspension" "contains(\"confirmed suspension ends at $until\")"
on owner json 3 '.error.text | contains("already had its appeal")' order appeal "$confirmation" --text Again

advance_clock 7d --step 84h
told restriction "$suspension" "contains(\"ends at $until\")"
enact resume --chip hub/gpu0
on owner json 0 '.life[-1].at == .until and .life[-1].detail == "earlier for 1 of its GPUs"' order show "$suspension"
advance_clock 1m
enact resume --chip hub/gpu1
on owner json 0 .logged_at order show "$order"
resumed=$(answer .logged_at)
on owner json 0 ".life[-1].at == \"$resumed\"" order show "$suspension"
advance_clock 1m
told restriction "$suspension" "contains(\"ended at $resumed\")"

advance_clock 25h
enact suspend --for 1d
withdrawn=$order
enact resume
on owner json 0 'all(.life[]; .event != "binding") and .life[-1].detail == "without taking effect"' order show "$withdrawn"
told restriction "$withdrawn" 'contains("never takes effect")'
same "current restrictions" "$withdrawn" "$(answer '.events[] | select(.kind == "restriction").subject')"
on owner dm order appeal "$withdrawn" --text Late >"$work/late" 2>&1
check "a late appeal promises nothing" grep -q "already ended" "$work/late"

# A suspension replaces another, and is confirmed for only one of its GPUs.
enact suspend --chip hub/gpu0 --for 12d --expires 1h
enact suspend --chip hub/gpu0 --chip hub/gpu1 --for 10d --expires 1h
suspension=$order
on owner json 0 .term order appeal "$suspension" --text "The review is over."
term=$(answer .term)
enact suspend --chip hub/gpu0 --confirms "$(answer .hash)"
on owner json 0 "[.orders[].hash] == [\"$suspension\"] and .suspension.until == .orders[0].until" why hub/gpu0
on owner json 0 ".suspension.until == \"$term\"" why hub/gpu1
told restriction "$suspension" 'contains("earlier for some of its GPUs")'
finish
