# shellcheck shell=bash
# The stocktake records of two fleets of mock BMCs. One of our 16 GPUs has different firmware.
simulate() { # NAME MOCK_OPTION…
  "$GUIDE_SOURCE/tools/mock_bmc.py" --retry-after 0 "$@" &
  while [ ! -e "$1/bmcs.csv" ] && kill -0 $!; do sleep 0.2; done
  daymark audit new --inventory "$1/shipping.csv" --out "$1/site.challenge"
  daymark audit answer "$1/site.challenge" --bmcs "$1/bmcs.csv" \
    --credentials "$1/credentials.csv" --tls-ca "$1/tls-ca.pem" --out "$1/answers"
  kill $! && wait $!
  daymark audit compare "$1/site.challenge" "$1/answers" --simulation-root "$1/root.pem" --save-record "$1.record"
}
simulate ours --servers 2 --fault 2=odd-firmware
simulate partner --servers 1

# The page names the GPU and can be reproduced. Nothing is proved without the test root, and a uniform fleet is proved.
check_dossier() {
  grep -q 'It differs from the majority at index 9. It differs from the list' dossier.html &&
    (cd dossier.files && { eval "$(grep -o 'daymark audit dossier --form [^<]*again.html' ../dossier.html)"; cmp ../dossier.html ../again.html; }) &&
    daymark audit dossier --form cac-h20 --evidence dossier.files --json | jq -e '.lines.proved == 0' &&
    daymark audit dossier --form cac-h20 --evidence partner --simulation-root partner/root.pem | grep 'proved  *The same firmware'
}
