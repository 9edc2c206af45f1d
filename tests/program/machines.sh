# Runs several installations in one test, with one simulated clock. Source it after checks.sh.
# shellcheck shell=bash disable=SC2154 # The test sets `work`.
unset DAYMARK_CREDENTIAL
export DAYMARK_TPM=none
echo 0 >"$work/clock"
background=()
dm() { daymark --clock-file "$work/clock" "$@"; }
on() { DAYMARK_HOME=$work/$1 DAYMARK_HOST_NAME=$1 "${@:2}"; } # MACHINE COMMAND…
run_on() { # MACHINE LOG ARGUMENT… : runs Daymark in the background, as $!
  DAYMARK_HOME=$work/$1 daymark --clock-file "$work/clock" "${@:3}" >>"$work/$2" 2>&1 &
  background+=($!)
}
stop_machines() {
  local settings
  kill "${background[@]}" 2>/dev/null
  for settings in "$work"/*/law/settings.json; do daymark down --dir "${settings%/law/*}" >/dev/null 2>&1 & done
  wait
}
trap 'stop_machines; rm -rf "$work"' EXIT
token() { on hub dm up token "$@" --json 2>/dev/null | jq -r .token; }
is_healthy() { on "$1" dm doctor --json | jq -e '.problems == [] or (.problems | debug | false)'; } # MACHINE

# Creates the parties' keys in $work/keys, lets four machines join the hub as services, and amends the charter.
go_to_production() {
  local party site=0 services invited
  for party in owner maker regulator authority; do daymark keygen $party --spare --out "$work/keys" >/dev/null; done
  mkdir "$work/public" && cp "$work"/keys/*.pub "$work/public"
  invited=$(token --as services --hosts 4)
  for services in beacon,witness beacon,witness beacon,witness,mirror mirror,beacon; do
    site=$((site + 1))
    succeeds on site$site dm up --detach --join "$invited" --as $services --listen "${site_address:-127.0.0.}$((site + 1)):7200" --location "50,$site"
  done
  on hub json 0 '.binds_at != null' up production --parties "$work/public"
}
log_in() { # PARTY…
  local party
  for party; do
    cp -r "$work/hub/parties/$party" "$work/$party"
    on "$party" json 0 ".party == \"$party\"" login --key "$work/keys/$party.key"
  done
}
