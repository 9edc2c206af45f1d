#!/usr/bin/env bash
# Kubernetes' own API server judges the manifests and the Helm chart: schema, rules between fields, pod security.
# manifests_accepted.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
# shellcheck source=tests/kubernetes/common.sh
. tests/kubernetes/common.sh
# shellcheck source=tests/kubernetes/control_plane.sh
. tests/kubernetes/control_plane.sh
needs kube-apiserver kubectl helm etcd ip
isolate "$@"
export HOME=$work

# No controller runs that would make each namespace's service account.
start_api_server 127.0.0.1 --bind-address 127.0.0.1 --disable-admission-plugins ServiceAccount || { finish; exit; }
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
apply -f packaging/kubernetes/namespace.yaml >/dev/null
every_value() {
  release template $chart --no-hooks --set-json 'imagePullSecrets=[{"name": "registry"}]' --set joinSecret=tokens \
    --set-json 'node={"runtimeClassName": "nvidia", "args": ["--every=5s"], "hostPaths": ["/opt/rocm"]}' --set-json 'env={"NO_PROXY": "a, b: c"}' \
    --set-json 'gate={"kubeletDirectory": "/var/lib/k0s/kubelet", "settings": {"always": ["monitoring/*"]}}' |
    apply --dry-run=server -n daymark -f -
}
check "it is accepted with every value set" every_value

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
same "and nothing removes the new gate" daymark-node "$(daemon_sets)"
finish
