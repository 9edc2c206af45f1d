#!/usr/bin/env bash
# A host service that hardly ever polls gets orders at once, also after an outage. sync.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2317 # checks.sh calls functions by name
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
export DAYMARK_HOME=$work/fleet
trap 'kill -KILL "${service:-}" 2>/dev/null; wait; on_host down >/dev/null 2>&1; daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
on_host() { DAYMARK_HOME=$work/host daymark "$@"; }
all_attest() { daymark chip list --json | jq -e '.items | length == 4 and all(.attestation.state == "observing" and .host != null)'; }
agents() { jq -es "all($1)" "$work"/host/chips/*/state.json; } # FILTER
order() { # KIND OPTION…
  daymark order draft "$@" --reason test --out "$work/$1.order" &&
    daymark order sign "$work/$1.order" --key "$DAYMARK_HOME/law/keys/owner.key" --key "$DAYMARK_HOME/law/keys/regulator.key" &&
    daymark order submit "$work/$1.order"
}
connections() { ss -Htnp state established | grep "pid=$service," | awk '{ print $3 }'; }
has_one_connection() { [ "$(connections | wc -l)" = 1 ]; }
has_logged_retention_twice() { [ "$(grep -c "keeping licence batches for 800 d" "$DAYMARK_HOME/log/authority.log")" = 2 ]; }
outboxes_are_empty() { [ -z "$(find "$work/host" -name '*.receipt')" ]; }

succeeds env DAYMARK_KEEP_BATCHES=800d daymark up --detach --chips simulated:1
succeeds on_host up --detach --join "$(daymark up token --json | jq -r .token)" --chips simulated:3
succeeds on_host down
DAYMARK_HOME=$work/host daymark host run --poll 1h 2>"$work/host.log" &
service=$!
json 0 '.chips | length == 3 and all(.enrolled)' admit --all
eventually "the GPUs hear of their enrolment, and attest" all_attest
eventually "all GPUs share one connection" has_one_connection
first=$(connections)
succeeds order suspend --for 1h
eventually "the order arrives" agents '.orders_applied == 1'
eventually "its receipts are acknowledged" outboxes_are_empty
same "the connection is still the first one" "$first" "$(connections)"

check "a wrong limit does not affect other commands" env DAYMARK_MAX_CONNECTIONS=abc daymark down
for mistake in --keep-batches=30m --max-connections=5; do
  json 2 '.error.text | test("DAYMARK_.*at least")' authority serve --dir "$work/none" --charter none --log-key none $mistake
done
eventually "the agents report the outage" agents '.problems | any(.step == "orders")'
succeeds daymark up --detach
eventually "the retention outlasts a start without the variable" has_logged_retention_twice
succeeds order resume
eventually "the host returns by itself" agents '.orders_applied == 2 and .problems == []'
eventually "and logs that" grep -q "connected to the authority again" "$work/host.log"

kill $service && wait $service
DAYMARK_HOME=$work/host daymark host run --poll 1h 2>/dev/full &
service=$!
eventually "a host whose log is on a full disk connects" has_one_connection
succeeds daymark down
eventually "it notices an outage, which it cannot log" agents '.problems | any(.step == "orders")'
succeeds daymark up --detach
eventually "and still returns" agents '.problems == []'
finish
