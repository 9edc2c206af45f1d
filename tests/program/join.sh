#!/usr/bin/env bash
# Other machines join a fleet by one-time tokens, and parties sign from where they are. join.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
if [ -z "${DAYMARK_JOIN_ADDRESS:-}" ]; then
  # A network of its own has an address beyond loopback: there the authority speaks TLS.
  export DAYMARK_JOIN_ADDRESS=192.0.2.7
  if unshare -rn ip addr add 192.0.2.7/24 dev lo 2>/dev/null; then
    exec unshare -rn sh -c 'ip link set lo up && ip addr add 192.0.2.7/24 dev lo && exec "$0" "$@"' "$0" "$@"
  fi
  DAYMARK_JOIN_ADDRESS=127.0.0.1
fi
address=$DAYMARK_JOIN_ADDRESS
PATH=$2:$PATH
work=$(mktemp -d)
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
mkdir "$work/homes"
echo 0 >"$work/clock"
export DAYMARK_HOME=$work/homes/fleet
ended() { for home in beacon witness host used parties fleet; do DAYMARK_HOME=$work/homes/$home daymark down >/dev/null 2>&1; done; }
trap 'ended; rm -rf "$work"' EXIT
at() { DAYMARK_HOME=$work/homes/$1 "${@:2}"; } # HOME COMMAND…
up() { daymark --clock-file "$work/clock" up --detach "$@" --json 2>"$work/err" || { head -3 "$work/err"; return 1; }; }
token() { daymark --clock-file "$work/clock" up token "$@" --json | jq -r .token; }
all_are() { daymark --clock-file "$work/clock" status --json | jq -e --arg state "$1" '.chips | length > 0 and all(.state == $state)'; }

up --listen "$address:7100" --chips simulated:1 >"$work/up" || exit 1
if [ "$address" != 127.0.0.1 ]; then
  check "beyond loopback it speaks TLS" jq -e '.authority | startswith("https://")' "$work/up"
  check "whose key stays with the user" test "$(stat -c %a "$DAYMARK_HOME/law/tls.key")" = 600
fi

# A second host: the server shows itself first, the token works once, and the chips wait for the parties.
token=$(token)
at host up --join "$token" --chips simulated:2 >"$work/host"
check "it joins as a host" jq -e '.joined == "host" and (.chips | length == 2 and all(.pending))' "$work/host"
check "its chips wait" at host all_are unprovisioned
at used json 3 '.error.name == "installation_token"' up --detach --join "$token"
at used json 3 '.error.name == "installation_token"' up --detach --join daymark-join-AAAA
at host json 3 '.error.name == "installation_other"' up token
json 0 '(.chips | length == 2 and all(.lacks == "the maker'"'"'s voucher")) and .helpers == []' admit
json 2 '.error.text | test("nobody")' admit nobody
json 0 '.chips | length == 2 and all(.enrolled)' admit --all
check "they are enrolled" until_true at host all_are observing
json 0 '.items | length == 3' chip list
json 0 '.chips == [] and .helpers == []' admit
at host json 0 '.verdict == "ran"' gate run --chip gpu0 --json -- /bin/true

# What was joined goes on, also while the fleet can't be reached.
at host json 0 '.running == false' down
json 0 '.running == false' down
check "a host starts without its fleet" at host up
check "and knows its chips" at host all_are observing
check "the fleet goes on" up

# A witness and a beacon are named by an amendment, after its notice.
check "a witness joins" at witness up --join "$(token --as witness)" --as witness --listen "$address:7200"
json 0 '.helpers | length == 1 and .[0].kind == "witness"' admit
json 0 '.binds_at != null' admit --all
advance_clock 73h
check "a beacon joins" at beacon up --join "$(token --as beacon)" --as beacon --listen "$address:7300" --place 48.1,11.6
json 0 '.helpers | length == 1 and .[0].kind == "beacon"' admit
json 0 '.binds_at != null' admit --all # both witnesses have cosigned it
advance_clock 73h
ranges_there() { grep -qE 'ranging_receipts_total.* [1-9]' "$work/homes/beacon/beacon/metrics.prom"; }
check "and chips range with it" until_true ranges_there

# Parties whose secrets were never here sign one after the other.
for name in owner maker regulator authority; do daymark keygen "$name" --out "$work/keys" >/dev/null; done
mkdir "$work/public" && cp "$work/keys/"*.pub "$work/public"
export DAYMARK_HOME=$work/homes/parties
up --parties "$work/public" --chips simulated:1 >"$work/up"
check "one machine makes it a trial, and its chip waits" jq -e '.trial and .chips[0].pending' "$work/up"
check "no party's secret is here" test ! -e "$DAYMARK_HOME/law/keys/owner.key"
json 2 '.error.text | test("--key")' admit --all
json 2 '.error.text | test("voucher")' admit --all --key "$work/keys/owner.key"
json 0 '.chips[0].enrolled == false' admit --all --key "$work/keys/maker.key"
json 0 '.chips[0].enrolled == false' admit --all --key "$work/keys/owner.key"
json 0 '.chips[0].enrolled' admit --all --key "$work/keys/authority.key"
check "then it is enrolled" until_true all_are observing
if [ "$address" = 127.0.0.1 ]; then finish "no network namespace here: joined without TLS"; else finish; fi
