#!/usr/bin/env bash
# The alert rules load, fire when they should, and use only metrics that exist. alerts.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
promtool=$(command -v promtool || echo build/promtool)
if [ ! -x "$promtool" ]; then finish "alerts: promtool is missing; script/bootstrap fetches it only with apt"; exit 0; fi
succeeds "$promtool" check rules packaging/alerts.yml
succeeds "$promtool" test rules tests/program/alerts_test.yml

# What an agent writes is well formed, and has what the rules ask for.
export DAYMARK_HOME=$work/home
trap 'daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
daymark up --chips simulated:1 --enforce --detach >/dev/null 2>"$work/err" || { cat "$work/err"; exit 1; }
figures=$DAYMARK_HOME/chips/gpu0/metrics.prom
until_true test -s "$figures"
succeeds "$promtool" check metrics <"$figures"
curl -sf -H "Authorization: Bearer $(cat "$DAYMARK_HOME/client/operator.credential")" \
  "$(jq -r .authority "$DAYMARK_HOME/client/context.json")/metrics" >"$work/authority"
known() { grep -qE "^$1[ {]" "$figures" "$work/authority" || grep -q "\"${1#daymark_}\"" src/site/daymark/{agent/agent_metrics,node/metrics,node/health/monitor,watch/watcher}.cc src/fleet/daymark/authority/health/metrics.cc; }
while read -r name; do succeeds known "$name"; done < <(grep -oE 'daymark_[a-z_]+' packaging/alerts.yml | sort -u)
finish
