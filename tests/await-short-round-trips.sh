#!/usr/bin/env bash
# Waits until the latest round trip to every GPU of the running trial is under 1 ms: await-short-round-trips.sh [DAYMARK OPTION…]
#
# A busy machine can delay a whole measurement, which then cannot show that the GPU is near its beacon. The host would measure
# again only after an hour. It also measures when it starts, so this script restarts the trial after each slow measurement.
set -euo pipefail
deadline=$((SECONDS + 50))
handled='[]'
while [ $SECONDS -lt $deadline ]; do
  # The exit status is 1 while a GPU has no measurement.
  report=$(daymark "$@" locate --all --json 2>/dev/null) || true
  if jq -es 'any(.[].items // []; . != [] and all(.[]; any(.landmarks[]; .rtt_ms < 1)))' <<<"$report" >/dev/null; then exit 0; fi
  slow=$(jq -cs '[.[].items[]? | select(.landmarks != [] and all(.landmarks[]; .rtt_ms >= 1)) | [.target, .as_of]]' <<<"$report")
  if [ "$(jq --argjson handled "$handled" '. - $handled | length' <<<"$slow")" != 0 ]; then
    handled=$slow
    daymark "$@" down
    daymark "$@" up --detach
  fi
  sleep 0.2
done
echo "Not every GPU had a round trip under 1 ms within 50 s:" >&2
daymark "$@" locate --all >&2 || true
exit 1
