#!/usr/bin/env bash
# Locates the GPUs of a running fleet by its beacon and by mock probe networks, and keeps them inside a geofence.
# locate_fleet.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2317 # checks.sh calls functions by name
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
export DAYMARK_HOME=$work/fleet PYTHONDONTWRITEBYTECODE=1
trap 'jobs -p | xargs -r kill 2>/dev/null; wait; daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
echo 0 >"$work/clock"
on_clock() { daymark --clock-file "$work/clock" "$@"; }
gpu_is() { on_clock status --chip gpu0 --json | jq -e "$1"; } # FILTER

# The fleet's own beacon.
succeeds on_clock up --detach --enforce --chips simulated:2 --location 1.35,103.82
succeeds tests/await-short-round-trips.sh --clock-file "$work/clock"
check "the beacon places both GPUs" on_clock locate --all --near Singapore --within 500
json 0 '(.summary | test("^within [0-9]+ km of Singapore; not in mainland China$")) and .level == "L1" and .age_s < 600 and .trial and
  (.landmarks | length == 1)' locate --chip gpu0 --not-country cn --svg "$work/one.svg"
check "the map has the sentence" grep -q "not in mainland China" "$work/one.svg"
check "the map reports the claim, and names cities" grep -q ">reported<.*Johor Bahru\|Johor Bahru.*>reported<" <(tr -d "\n" <"$work/one.svg")
json 1 '.verdict == "outside" and (.summary | endswith("not in Germany"))' locate --chip gpu1 --country DE
json 0 '.items | length == 2 and all(.place.name == "Singapore" and .verdict == null)' locate --all --svg "$work/all.svg"
check "the fleet's map counts its GPUs" grep -q "Singapore (2)" "$work/all.svg"
json 1 '.reason.name == "locate_too_few_operators"' locate --chip gpu0 --faults 1 --svg "$work/none.svg"
json 0 '.place' locate --chip gpu0 --charter "$DAYMARK_HOME/law/fleet.charter"
json 2 '.error.text | test("gpu7")' locate --chip gpu7
json 2 '.error.text | test("Atlantis")' locate --all --near Atlantis --within 5

json 0 '.summary' locate --chip gpu0
summary=$(jq -r .summary "$work/answer")
mkdir "$work/evidence"
eventually "a bundle can be made" on_clock bundle make --chip gpu0 --out "$work/evidence/gpu0.bundle"
json 3 ".location.summary == \"$summary\"" verify bundle "$work/evidence/gpu0.bundle"
charter=$(jq -r .charter "$work/answer")
json 1 '.doubts == ["untrusted"] and (.summary | test("does not count"))' locate --bundle "$work/evidence/gpu0.bundle"
json 0 ".summary == \"$summary\"" locate --bundle "$work/evidence/gpu0.bundle" --trust "$charter"
json 0 '.summary | endswith("around Singapore; not in Country Group D:5 (as of 2026-07-23) or Macao")' \
  locate --chip gpu0 --near Singapore --within 900 --not-country d:5,mo
json 1 '.summary | endswith("; not in Japan or Germany; not in mainland China")' locate --chip gpu0 --country JP,DE --not-country CN
refused bundle_trust locate --bundle "$work/evidence/gpu0.bundle" --trust "$(printf '%064d' 0)"
on_clock dossier --form chip-security-act --from "$work/evidence" --location 1.35,103.82,900 --out "$work/dossier.html" >/dev/null 2>&1
check "the dossier has the same verdict" grep -q "$summary; in the circle of 900 km" "$work/dossier.html"

# Public probes. The second one claims to be in Rome, but is as close as the others.
jq -n '[[1, "Singapore", "SG", 1.29, 103.85], [2, "Rome", "IT", 41.9, 12.5], [3, "Johor Bahru", "MY", 1.47, 103.76], [4, "Batam", "ID", 1.1, 104]]
  | map({id: .[0], city: .[1], country: .[2], lat: .[3], lon: .[4]}) + [{id: 5, city: "Jurong", country: "SG", lat: 1.3, lon: 103.7, offline: true}]' >"$work/probes.json"
tests/probes/mocks.py --probes "$work/probes.json" --port-file "$work/port" --key right --page-size 3 --throttle 7 --credits 6 2>/dev/null &
json 2 '.error.text | test("--for")' locate respond --dns 127.0.0.1:0 --out "$work/no.json"
json 2 '.error.text | test("24h")' locate respond --dns 127.0.0.1:0 --for 2d --out "$work/no.json"
refused net_address_public locate respond --dns 0.0.0.0:0 --for 1s --out "$work/no.json"
json 0 '.signed == 0' locate respond --http 127.0.0.1:0 --for 1s --chip gpu1 --out "$work/other.json"
refused file_exists locate respond --http 127.0.0.1:0 --for 1s --out "$work/other.json"
daymark locate respond --dns 127.0.0.1:0 --http 127.0.0.1:0 --for 1h --chip gpu0 --out "$work/responder.json" >"$work/responder.log" 2>&1 &
eventually "the responder starts" grep -q "wrote the certificate" "$work/responder.log"
eventually "the mocks start" test -e "$work/port"
address_of() { sed -n "s/.*answering $1 challenges on //p" "$work/responder.log"; }
atlas=(locate probe --network atlas --api "http://127.0.0.1:$(cat "$work/port")/api/v2/")
globalping=(locate probe --network globalping --api "http://127.0.0.1:$(cat "$work/port")/v1" --responder "$(address_of HTTP)" --around Singapore)
dns=(--responder "$(address_of DNS)" --around "1.35,103.82")
signed=(--certificate "$work/responder.json")
(umask 077 && echo right >"$work/key" && echo wrong >"$work/wrong-key")

json 0 '.submitted == false' "${atlas[@]}" "${dns[@]}" --probes 2 --out "$work/atlas"
check "the request names the nearest probe, and no disconnected one" jq -e '.probes[0].value | test("^1,[34]$")' "$work/atlas/request.json"
json 3 '.error.text | test("403.*does not exist.*Check the API key")' "${atlas[@]}" "${dns[@]}" --api-key-file "$work/wrong-key" --out "$work/atlas"
json 2 '.error.text | test("api-key-file")' "${atlas[@]}" "${dns[@]}" --submit --out "$work/atlas"
json 0 '.answered == 4' "${atlas[@]}" "${dns[@]}" --api-key-file "$work/key" --out "$work/atlas"
measurement=$(jq -r '.measurements[0]' "$work/answer")
json 2 '.error.text | test("already has results")' "${atlas[@]}" --fetch "$measurement" --out "$work/atlas"
json 0 '.answered == 4' "${atlas[@]}" --fetch "$measurement" --out "$work/fetched"
json 3 '.error.text | test("404")' "${atlas[@]}" --fetch 17 --out "$work/none"
# The times are set by hand here, so that a busy machine cannot hide the contradiction.
jq 'map(if .prb_id then .result.rt = 1 else . end)' "$work/fetched/results.json" >"$work/fast.json"
json 0 '.impossible | map(.id) == ["atlas-2"]' locate --results "$work/fast.json" "${signed[@]}"
json 1 '.place == null' locate --results "$work/fast.json" "${signed[@]}" --faults 0
json 0 '.verdict == "inside" and .level == "L1" and .faults == 1 and (.limits | any(test("never satisfies a geofence")))' \
  locate --results "$work/fast.json" "${signed[@]}" --exclude-probe atlas-2 --not-country CN --chip gpu0 --svg "$work/probes.svg"
json 2 '.error.text | test("did not certify")' locate --results "$work/atlas" "${signed[@]}" --chip gpu1
json 1 '.landmarks == [] and (.left_out | length == 4)' locate --results "$work/atlas" --certificate "$work/other.json"
json 2 '.error.text | test("--certificate")' locate --results "$work/atlas"
jq '.[2].result.rt = "x"' "$work/atlas/results.json" >"$work/damaged.json"
json 3 '.error.text | test("damaged.json.*ntry 3.*result.rt")' locate --results "$work/damaged.json" "${signed[@]}"

json 0 '.answered == 4' "${globalping[@]}" --submit --out "$work/globalping"
same "the challenges are secret" 600 "$(stat -c %a "$work/globalping/request.json")"
json 0 '.landmarks | length == 6' locate --results "$work/globalping" "$work/atlas" "${signed[@]}" --exclude-probe atlas-2,globalping-IT-Rome-AS64513
json 0 '.answered == 2' "${globalping[@]}" --submit --out "$work/partial"
check "the hourly limit is reported" grep -q "only 2 of 4" "$work/err"
json 3 '.error.text | test("429.*Try again in 1 h")' "${globalping[@]}" --submit --out "$work/none"
json 3 '.error.text | test("401")' "${globalping[@]}" --api-key-file "$work/wrong-key" --out "$work/none"
json 0 '.answered == 4' "${globalping[@]}" --api-key-file "$work/key" --out "$work/with-key"

# A geofence from the fleet's receipts. Its margin lasts 44 minutes, which is less than the hour between ordinary measurements.
json 1 '.advice.helps == false' fence compile --fleet --near 1.35,103.82 --within 15
json 1 '.advice.helps and .advice.operators == 1 and .advice.chips == 2' fence compile --fleet --not-country CN --faults 1
json 0 '.holds and .sites[0].measured == 1' fence compile --fleet --near Singapore --within 800 --out "$work/fence.json"
jq --slurpfile fence "$work/fence.json" '.fence = $fence[0]' "$DAYMARK_HOME/terms.json" >"$work/terms" && mv "$work/terms" "$DAYMARK_HOME/terms.json"
jq '.fence = "any"' "$DAYMARK_HOME/rules.json" >"$work/rules" && mv "$work/rules" "$DAYMARK_HOME/rules.json"
succeeds daymark down
json 3 '.error.text | test("daymark up")' locate --all
succeeds on_clock up --detach
advance_clock 11d --step 25h
check "the geofence takes effect" gpu_is '.licence.fenced and .fence == "inside"'
for minutes in 10 20 30 40 50 60 70; do
  # This must hold before the host has measured again, so the clock moves without waiting for it.
  echo $(($(<"$work/clock") + 600000)) >"$work/clock"
  check "the geofence holds at once after $minutes minutes" gpu_is '.fence == "inside"'
  advance_clock 0s
done
finish
