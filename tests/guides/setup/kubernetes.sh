# shellcheck shell=bash
# An installation that enforces a licence for one GPU per job. There is no cluster: the page queries the webhook with curl.
# shellcheck source=tests/guides/setup/enforcing-node.sh
. "$GUIDE_SOURCE/tests/guides/setup/enforcing-node.sh"
trap 'daymark down' EXIT
start_enforcing
