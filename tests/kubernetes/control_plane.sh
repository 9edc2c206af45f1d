# shellcheck shell=bash disable=SC2154
# Kubernetes' control plane, in the namespaces of `isolate`. The clients find it through KUBECONFIG.

start_api_server() { # ADDRESS [OPTION…]
  local token
  etcd --data-dir "$work/etcd" --listen-client-urls http://127.0.0.1:2379 --listen-peer-urls http://127.0.0.1:2380 \
    --advertise-client-urls http://127.0.0.1:2379 >"$work/etcd.log" 2>&1 &
  openssl ecparam -name prime256v1 -genkey -noout -out "$work/accounts.key"
  token=$(openssl rand -hex 16)
  (umask 077 && echo "$token,admin,admin,system:masters" >"$work/tokens")
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir "$work/api" --token-auth-file "$work/tokens" --authorization-mode RBAC \
    --secure-port 443 --advertise-address "$1" --endpoint-reconciler-type none --service-cluster-ip-range 198.51.100.0/24 \
    --allow-privileged --service-account-issuer test --service-account-key-file "$work/accounts.key" \
    --service-account-signing-key-file "$work/accounts.key" "${@:2}" >"$work/api.log" 2>&1 &
  export KUBECONFIG=$work/kubeconfig
  within 60 "the API server has a certificate" test -s "$work/api/apiserver.key" || return
  (umask 077 && cat >"$KUBECONFIG") <<END
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://$1", certificate-authority-data: $(base64 -w 0 "$work/api/apiserver.crt")}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: admin}}]
current-context: test
END
  within 120 "the API server is ready" kubectl get --raw /readyz || { tail -n 5 "$work/api.log"; return 1; }
}

# An emulated node is slow, and is away for minutes when it reboots.
start_controllers() {
  local options=(--kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0)
  kube-scheduler "${options[@]}" >"$work/scheduler.log" 2>&1 &
  kube-controller-manager "${options[@]}" --root-ca-file "$work/api/apiserver.crt" --node-monitor-grace-period 30m \
    --service-account-private-key-file "$work/accounts.key" >"$work/controllers.log" 2>&1 &
}
