#!/usr/bin/env bash
# Fills a copy of the manifests with a new fleet, as docs/guides/deploy-on-kubernetes.md says: found_fleet.sh FOLDER
# The parties' keys go to FOLDER/keys. Credentials are left to the caller, who has the database.
set -euo pipefail
cp -r packaging/kubernetes/fleet "$1"
cd "$1"
mkdir keys secrets

for name in {owner,maker,regulator}{,-spare} authority; do daymark keygen "$name" --out keys; done
for name in log witness-{0,1,2} mirror-{0,1} beacon; do
  daymark keygen "$name" --out secrets --json >"keys/$name.json"
done
cp keys/maker.pub .
log_vkey=$(jq -r .log_vkey keys/log.json)

cosigner() { # POD PORT
  jq --arg name "$1" --arg url "http://$1.${1%-*}.daymark-fleet.svc:$2" \
    '{name: $name, vkey: .witness_vkey, url: $url}' "keys/$1.json"
}
# A trial, since one beacon alone tells the time.
cat >fleet.json <<END
{
  "name": "Fleet in a cluster",
  "edition": 2,
  "trial": true,
  "parties": [
    {"role": "owner", "key": "keys/owner.pub", "spare": "keys/owner-spare.pub"},
    {"role": "maker", "key": "keys/maker.pub", "spare": "keys/maker-spare.pub"},
    {"role": "regulator", "key": "keys/regulator.pub", "spare": "keys/regulator-spare.pub"},
    {"role": "authority", "key": "keys/authority.pub"}
  ],
  "logs": [{"vkey": "$log_vkey"}],
  "witnesses": [$(cosigner witness-0 7201), $(cosigner witness-1 7201), $(cosigner witness-2 7201)],
  "mirrors": [$(cosigner mirror-0 7301), $(cosigner mirror-1 7301)],
  "beacons": [{"name": "beacon", "operator": "own", "key": "secrets/beacon.pub", "lat": 1.35, "lon": 103.82}],
  "faults": 0,
  "silence": {"action": "observe", "lapsed_longest": "30d", "sunset": "$(date -u -d '+1 year' +%FT%TZ)"}
}
END
daymark charter new fleet.json --out fleet.charter

certify() { # NAME KEY CERTIFICATE
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj "/CN=$1" \
    -addext "subjectAltName=DNS:$1" -keyout "$2" -out "$3" 2>/dev/null
}
certify authority.daymark-fleet.svc secrets/tls.key secrets/tls.pem
certify postgres.example keys/store.key store-ca.pem
echo "postgres.example:5432:daymark:daymark:$(openssl rand -hex 16)" >secrets/pgpass
chmod 600 secrets/pgpass

sed -i -e "s|^LOG_VKEY=|&$log_vkey|" -e "s|^AUTHORITY_PIN=|&$(daymark authority pin secrets/tls.pem)|" \
  -e 's|^BEACON_LATITUDE=|&1.35|' -e 's|^BEACON_LONGITUDE=|&103.82|' fleet.env
