#!/usr/bin/env bash
# Addresses, certificates, key rotation and logins. network.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
. tests/program/machines.sh
law=$work/hub/law
# This address belongs to the test's own network namespace.
if ! { [ "$(ip -o link show up | wc -l)" = 1 ] && ip address add 192.0.2.1/32 dev lo; } 2>/dev/null; then
  finish "network: it needs a network namespace"
  exit
fi
url=https://192.0.2.1:7100
names() { json "$1" ".error.text | contains(\"$2\")" "${@:3}"; } # STATUS TEXT COMMAND…
pin_of() { daymark authority pin "$1" --json | jq -r .pin; }
served_certificate() { openssl s_client -connect 192.0.2.1:7100 </dev/null 2>/dev/null | openssl x509; }
serves() { cmp <(served_certificate) <(openssl x509 -in "$1"); }
gets_orders() { # A suspension reaches the host, and the resume order too.
  on hub json 0 .submitted order draft suspend --for 1h --reason "$1" --propose --expires 1h
  advance_clock 0s
  on node json 0 '.announced | length == 1' status --chip gpu0
  advance_clock 2s
  on hub json 0 .submitted order draft resume --reason "$1" --propose
  advance_clock 2s
}
new_key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout)
issue() { # NAME DAYS KEY_OPTION… : a certificate from the CA
  openssl req -x509 -days "$2" "${@:3}" -subj /CN=fleet -addext subjectAltName=IP:192.0.2.1 -addext basicConstraints=CA:FALSE \
    -CA "$work/ca.pem" -CAkey "$work/ca.key" -out "$work/$1.pem" 2>/dev/null
}
for ca in ca other-ca; do
  openssl req -x509 -days 90 -subj /CN=$ca "${new_key[@]}" "$work/$ca.key" -out "$work/$ca.pem" 2>/dev/null
done

# A wrong option names itself and creates no fleet.
start=(up --chips simulated:1 --listen 0.0.0.0:7100)
on hub names 2 --advertise "${start[@]}"
on hub names 3 192.0.2.9 up --listen 192.0.2.9:7100
on hub names 2 loopback up --advertise 192.0.2.1
on hub names 3 "private key" "${start[@]}" --advertise 192.0.2.1 --tls-ca "$work/ca.key"
on hub names 2 "https://example.org/log" "${start[@]}" --advertise 192.0.2.1 --log-origin https://example.org/log
check "no fleet was created" test ! -e "$law"

start+=(--detach --advertise 192.0.2.1 --log-origin example.org/gpus --hosts 2)
on hub json 0 ".url == \"$url\" and .problems == []" "${start[@]}" --metrics 0.0.0.0:9400
fingerprint=$(jq -r .fingerprint "$work/answer")
eventually "the metrics are public" curl -sf http://192.0.2.1:9400/metrics
same "the log's origin" example.org/gpus "$(curl -sk $url/checkpoint | head -1)"
succeeds on node dm up --detach --join "$work/hub/join.token" --chips simulated:1
succeeds on idle dm up --detach --join "$work/hub/join.token" --chips simulated:1
on third json 3 '.error.name == "installation_token"' up --join "$work/hub/join.token" --chips simulated:1
succeeds on mirror dm up --detach --join "$(token --as mirror)" --as mirror --listen 0.0.0.0:7300 --advertise 192.0.2.1
on hub json 0 '.helpers[0].address == "http://192.0.2.1:7300"' admit
on hub json 0 '.binds_at != null' admit --all
advance_clock 73h
succeeds on idle dm down

# A login is checked before anything is saved.
first_pin=$(pin_of "$law/tls.pem")
daymark keygen stranger --out "$work" >/dev/null
login=(login "$url" --fingerprint "$fingerprint")
on owner names 3 "$url" "${login[@]}" --key "$law/keys/owner.key" --tls-pin "$fingerprint"
on owner names 3 "$url" "${login[@]}" --key "$law/keys/owner.key"
on owner names 2 "$first_pin" login $url --fingerprint "$first_pin" --key "$law/keys/owner.key" --tls-pin "$first_pin"
on owner names 3 stranger.key "${login[@]}" --key "$work/stranger.key" --tls-pin "$first_pin"
check "no login was saved" test ! -e "$work/owner"
on hub names 3 installation "${login[@]}" --key "$law/keys/owner.key"
for party in owner maker; do
  on $party json 0 ".party == \"$party\"" "${login[@]}" --key "$law/keys/$party.key" --tls-pin "$fingerprint,$first_pin"
  on $party json 0 '.items | length == 3' chip list
  on $party json 0 '.state == "observing"' why node/gpu0
  on $party json 0 . bundle make --chip node/gpu0 --out "$work/$party.bundle"
  on $party json 0 '.expiries | map(.kind) == ["charter", "certificate"]' inbox
done
on maker names 3 "does not disclose" locate --chip node/gpu0
on nobody json 0 '.items | length == 3' chip list --authority $url --tls-pin "$first_pin" --key "$law/keys/regulator.key"
on nobody names 3 stranger.key chip list --authority $url --tls-pin "$first_pin" --key "$work/stranger.key"

# Everybody follows two new keys, also a host that was switched off meanwhile.
on node json 2 . up rotate-tls
for _ in 1 2; do on hub json 0 ".running and .tls_pin != \"$first_pin\"" up rotate-tls; done
check "the new certificate is served" serves "$law/tls.pem"
gets_orders rotated
on owner json 0 '.items | length == 3' chip list
on idle json 0 'all(.problems[]; .code != "authority_unreachable")' up --detach --join "$work/hub/join.token"
succeeds on idle dm down
on idle json 0 . up --detach --join "$(token)"
advance_clock 0s
eventually "the mirror follows" cmp <(curl -sk $url/checkpoint | head -3) <(curl -s http://192.0.2.1:7300/checkpoint | head -3)
for machine in hub node idle mirror owner; do eventually "$machine is healthy" is_healthy $machine; done

# The operator installs a certificate from its CA. Pinned machines follow, and new ones trust the CA.
settings=$(cat "$law/settings.json")
on hub names 3 "$url" up address --tls-ca "$work/ca.pem"
same "the settings after a refusal" "$settings" "$(cat "$law/settings.json")"
issue first 90 "${new_key[@]}" "$work/first.key"
install -m 600 "$work/first.pem" "$law/tls.pem" && install -m 600 "$work/first.key" "$law/tls.key"
eventually "the settings have the new pin" grep -q "$(pin_of "$work/first.pem")" "$work/hub/client/context.json"
check "the CA's certificate is served" serves "$work/first.pem"
on hub names 2 "did not make" up rotate-tls
on hub json 0 '.tls_pin == ""' up address --tls-ca "$work/ca.pem"
succeeds on late dm up --detach --join "$(token)" --chips simulated:1
check "a new host has no pin" jq -e '.verification == "ca_file" and .joined.tls_pin == ""' "$work/late/law/settings.json"
on maker names 3 "$url" up address $url --tls-ca "$work/other-ca.pem"
on maker json 0 .changed up address $url --tls-ca "$work/ca.pem"
openssl x509 -in "$work/ca.pem" -outform DER -out "$work/ca.der"
sed 's/$/\r/' "$work/ca.pem" | iconv -t UTF-16 >"$work/ca.utf16"
sed 's/^/    /; G' "$work/other-ca.pem" "$work/ca.pem" >"$work/ca.pasted"
for form in der utf16 pasted; do
  on maker json 0 '.items != []' chip list --tls-ca "$work/ca.$form"
  on maker json 0 '.party == "maker"' login --tls-ca "$work/ca.$form"
done

# A renewal with the same key needs no restart, and one that is about to expire is reported.
authority=$(pgrep -f "authority serve --dir $work/hub")
issue first 10 -key "$law/tls.key"
cp "$work/first.pem" "$law/tls.pem"
eventually "the renewed certificate is served" serves "$law/tls.pem"
same "the authority's process" "$authority" "$(pgrep -f "authority serve --dir $work/hub")"
on maker json 1 '.problems | map(.check, .subject) == ["expiry", "certificate"]' doctor
on maker json 0 '.expiries[1].due' inbox
gets_orders renewed

# A certificate that does not belong to the key is named, and left as it is.
succeeds on hub dm down
issue second 90 "${new_key[@]}" "$work/second.key"
cp "$work/second.pem" "$law/tls.pem"
on hub names 3 tls.pem up
check "the certificate is unchanged" cmp "$work/second.pem" "$law/tls.pem"
finish
