#!/usr/bin/env bash
# The webhook and the Kueue controller behind a real API server, with the rules and rights of the manifests.
# kubernetes_api_server.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
# shellcheck source=tests/kubernetes/common.sh
. tests/kubernetes/common.sh
needs kube-apiserver etcd ip
isolate "$@"
export HOME=$work DAYMARK_HOME=$work/home

etcd --data-dir "$work/etcd" --listen-client-urls http://127.0.0.1:2379 --listen-peer-urls http://127.0.0.1:2380 \
  --advertise-client-urls http://127.0.0.1:2379 >"$work/etcd.log" 2>&1 &
openssl ecparam -name prime256v1 -genkey -noout -out "$work/accounts.key"
(umask 077 && openssl rand -hex 16 >"$work/admin.token" && echo "$(cat "$work/admin.token"),admin,admin,system:masters" >"$work/tokens")
# No controller runs that would create each namespace's service account.
kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir "$work/api" --token-auth-file "$work/tokens" --authorization-mode RBAC \
  --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none \
  --service-cluster-ip-range 198.51.100.0/24 --disable-admission-plugins ServiceAccount \
  --runtime-config resource.k8s.io/v1beta1=true,resource.k8s.io/v1beta2=true \
  --service-account-issuer test --service-account-key-file "$work/accounts.key" \
  --service-account-signing-key-file "$work/accounts.key" >"$work/api.log" 2>&1 &

# Eight GPUs, whose licences for clusters of eight are in force after the notice period.
echo 0 >"$work/clock"
status_has() { daymark --clock-file "$work/clock" status --chip gpu7 --json | jq -e "$1"; } # FILTER
check "the fleet starts" daymark --clock-file "$work/clock" up --detach --chips simulated:8 --enforce
eventually "licences arrive" status_has '.queued.cluster_max == 8'
advance_clock 73h
check "a certificate" daymark gate webhook --self-signed "$work/tls" 127.0.0.1
check "the API server admits what the licences allow" python3 tests/program/kubernetes_api_server.py "$work" || tail -n 5 "$work"/*.log
finish
