# shellcheck shell=bash
# shellcheck source=tests/guides/database.sh
. "$GUIDE_SOURCE/tests/guides/database.sh"

is_leader() { curl -s "http://127.0.0.1:$1/healthz" | jq -e .leader; }

# A host can still join after the move.
# shellcheck disable=SC2154 # The page sets the variable.
join_second_host() {
  daymark fleet token --store "$store" --out ~/node2.token &&
    DAYMARK_HOME=~/node2 daymark up --detach --join ~/node2.token --gpu-source simulated:1
}
second_host_waits() { daymark fleet admit | grep "needs the maker's voucher" && DAYMARK_HOME=~/node2 daymark down; }
