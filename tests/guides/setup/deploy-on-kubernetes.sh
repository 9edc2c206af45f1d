# shellcheck shell=bash
# The manifests and a database, but no cluster.
PATH=$GUIDE_SOURCE/build/kubernetes/bin:$PATH
unset KUBECONFIG
command -v kubectl >/dev/null || skip_guide "kubectl is missing (script/bootstrap test services)"
# shellcheck source=tests/guides/database.sh
. "$GUIDE_SOURCE/tests/guides/database.sh"
export store=postgres://daymark@127.0.0.1/fleet
ln -s "$GUIDE_SOURCE/packaging" .
