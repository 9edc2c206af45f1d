#!/usr/bin/env bash
# Kubernetes' own API server judges the manifests and the Helm chart: schema, rules between fields, pod security.
# manifests_accepted.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
# shellcheck source=tests/kubernetes/common.sh
. tests/kubernetes/common.sh
# shellcheck source=tests/kubernetes/control_plane.sh
. tests/kubernetes/control_plane.sh
# shellcheck source=tests/kubernetes/chart_examples.sh
. tests/kubernetes/chart_examples.sh
needs kube-apiserver kubectl helm etcd ip curl jq
isolate "$@"
export HOME=$work

# No controller runs that would make each namespace's service account.
start_api_server 127.0.0.1 --bind-address 127.0.0.1 --disable-admission-plugins ServiceAccount || { finish; exit; }
export GOGC=1000 # kubectl and helm would spend much of their short runs on garbage collection.
apply() { kubectl apply --server-side --validate=strict --warnings-as-errors "$@"; }

check "a fleet is founded" tests/kubernetes/found_fleet.sh "$work/fleet"
echo none | tee "$work"/fleet/secrets/{host,beacon}.cred >/dev/null
check "the fleet is accepted" apply -k "$work/fleet"
stored() { [ "$(kubectl get deployments,statefulsets,daemonsets,poddisruptionbudgets -A -o name | wc -l)" = 8 ]; }
check "with all its parts" stored

changed() { # FILE SED-SCRIPT : applies the fleet with a fault in one file
  rm -rf "$work/changed" && cp -r "$work/fleet" "$work/changed" && sed -i "$2" "$work/changed/$1" &&
    apply --dry-run=server -k "$work/changed"
}
check "a misspelt field" refuses 'readinesProbe.*not declared in schema' \
  changed authority.yaml 's/readinessProbe/readinesProbe/'
check "a value of another type" refuses 'containerPort.*expected numeric' \
  changed host.yaml 's/containerPort: 9400/containerPort: figures/'
check "a mount without its volume" refuses 'volumeMounts.*Not found: "keys"' \
  changed beacon.yaml 's/name: keys, emptyDir/name: key, emptyDir/'
check "more privilege than the namespace allows" refuses 'violate PodSecurity "restricted' \
  changed mirror.yaml '/capabilities:/d'

chart=packaging/kubernetes/chart
release() { helm "$1" daymark "${@:2}" -n daymark; } # VERB ARGUMENT…
check "the chart has no findings" helm lint --strict $chart
same "its version is the program's" "$(daymark --version)" "$(sed -n 's/^appVersion: //p' $chart/Chart.yaml)"
check "it agrees with the plain manifests" python3 -B tests/kubernetes/chart_matches.py packaging/kubernetes
check "a misspelt value" refuses "additional properties 'enforced'" release template $chart --set enforced=true
check "a misspelt setting, which would stop the gate" refuses "additional properties 'allways'" release template $chart --set 'gate.settings.allways={a/b}'
check "a share that is a string" refuses "want number" release template $chart --set webhook.settings.resources.half=0.5
check "no node selector" refuses nodeSelector release template $chart --set nodeSelector=null
check "a string, which would count as true" refuses "want boolean" release template $chart --set-string enforce=false
check "a misspelt limit" refuses "additional properties 'limit'" release template $chart --set node.resources.limit.memory=1Gi
check "a unit that Kubernetes lacks" refuses "does not match" release template $chart --set gate.resources.limits.memory=1GB
check "a PodMonitor that could not reach the metrics" refuses "needs --metrics" \
  release template $chart --set 'podMonitor.enabled=true,node.args={--metrics=127.0.0.1:9400}'
check "a certificate that nothing trusts" refuses "needs webhook.caBundle" release template $chart --set webhook.existingSecret=own
check "a Secret that Helm would delete" refuses "own Secret" release template $chart --set webhook.existingSecret=daymark-gate-tls
apply -f packaging/kubernetes/namespace.yaml -f tests/kubernetes/pod_monitor_crd.yaml >/dev/null

# The service uses the address and the directory that it would have on a node.
ip address add 192.0.2.2/32 dev lo && mount -t tmpfs none /var/lib || exit
export DAYMARK_HOME=/var/lib/daymark
wait_for_node() { timeout "$1" $chart/wait-for-node.sh "${@:2}"; } # SECONDS [FILE]
check "the service does not wait on a new node" wait_for_node 30
check "the default values are accepted" render && check "the service starts with them" start_service
check "a second service waits" refuses "other node service" wait_for_node 1
check "the service stops" daymark down
echo $$ >$DAYMARK_HOME/process
check "another process with its ID does not delay the next" wait_for_node 30
check "a driver that is not validated does" refuses "GPU Operator" wait_for_node 1 "$work/toolkit-ready"
check "a certificate" daymark gate webhook --self-signed "$work/tls" 127.0.0.1
test_examples

cat "$work"/tls/tls.{crt,key} >"$work/both.pem"
check "a key is not published with the CA" refuses "no private key" \
  release template $chart --set webhook.existingSecret=own --set-file "webhook.caBundle=$work/both.pem"
check "the gate cannot select the Operator's label" refuses "stop the gate too" \
  release template $chart --set gpuOperator.enabled=true --set-string 'nodeSelector.nvidia\.com/gpu\.deploy\.client=true'
own_certificate=(--set webhook.existingSecret=own --set-file "webhook.caBundle=$work/tls/tls.crt")
check "with an existing Secret, every rendering is the same" \
  cmp <(release template $chart "${own_certificate[@]}") <(release template $chart "${own_certificate[@]}")
check "the values for OpenShift and its GPU Operator" render "${own_certificate[@]}" --api-versions security.openshift.io/v1 \
  --set gpuOperator.enabled=true,node.runtimeClassName=nvidia,env.NVIDIA_VISIBLE_DEVICES=all
same "the API server trusts the given CA" "$(<"$work/tls/tls.crt")" "$(rendered '.items[].webhooks[]?.clientConfig.caBundle | @base64d')"
parts_where() { rendered ".items[] | select(.spec.template.spec // empty | $1).metadata.name"; } # FILTER
same "the Operator stops only the service" daymark-node-service "$(parts_where '.nodeSelector["nvidia.com/gpu.deploy.client"] == "true"')"
same "only the service needs NVIDIA's runtime" daymark-node-service "$(parts_where .runtimeClassName)"
same "that runtime gives the gate no driver, even as the default" void \
  "$(rendered 'pod("daymark-node").spec.containers[].env[] | select(.name == "NVIDIA_VISIBLE_DEVICES").value')"
same "SELinux lets the webhook read the node's files" daymark-gate "$(parts_where '.securityContext.seLinuxOptions.type == "spc_t"')"
same "the guide grants OpenShift's privileges to every pod's account" "$(grep -oP 'serviceaccount=daymark:\K\S+' docs/guides/kubernetes.md | sort)" \
  "$(rendered '.items[].spec.template.spec // empty | .serviceAccountName // "default"' | sort -u)"

observers() { kubectl -n daymark get daemonsets,deployments -o json | grep -c '"--observe"'; }
trusted() { kubectl get validatingwebhookconfiguration daymark-gate -o 'jsonpath={.webhooks[0].clientConfig.caBundle}'; }
daemon_sets() { kubectl -n daymark get daemonsets -o 'jsonpath={.items[*].metadata.name}'; }
check "it installs" release install $chart
same "the gate and the webhook observe" 2 "$(observers)"
certificate=$(trusted)
check "it upgrades" release upgrade $chart --set enforce=true
same "one value makes both enforce" 0 "$(observers)"
same "the certificate stays" "${certificate:-none}" "$(trusted)"
check "it uninstalls" release uninstall
same "which leaves what removes the gate" daymark-gate-removal "$(daemon_sets)"
check "it installs again" release install $chart
same "and nothing removes the new gate" "daymark-node daymark-node-service" "$(daemon_sets)"

cat >"$work/released.yaml" <<'END'
enforce: true
imagePullSecrets: [{name: registry}]
joinSecret: tokens
env: {NO_PROXY: "a, b: c"}
node: {runtimeClassName: nvidia, args: [--every=5s], hostPaths: [/opt/rocm]}
gate: {kubeletDirectory: /var/lib/k0s/kubelet, settings: {always: ["monitoring/*"]}}
webhook: {replicas: 3, failurePolicy: Fail, settings: {exempt_namespaces: [ci]}}
END
pod_templates() { kubectl -n daymark get daemonsets,deployments -o json | jq -e '.items[].spec.template'; }
check "the released chart" released_chart "$work/released"
check "its values still work" release upgrade $chart -f "$work/released.yaml"
pod_templates >"$work/expected"
certificate=$(trusted)
for option in --reuse-values "--values=$work/released.yaml"; do
  check "the released chart takes over" release upgrade "$work/released" -f "$work/released.yaml"
  check "it upgrades with $option" release upgrade $chart "$option"
  check "to the same pods" diff "$work/expected" <(pod_templates)
  same "and the same certificate" "${certificate:-none}" "$(trusted)"
done
finish
