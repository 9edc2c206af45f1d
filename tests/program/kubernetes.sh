#!/usr/bin/env bash
# What the API server of Kubernetes asks and hears, Kueue's checks, and the manifests. kubernetes.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home
unset DAYMARK_CREDENTIAL KUBERNETES_SERVICE_HOST KUBERNETES_SERVICE_PORT
. tests/program/checks.sh
echo 0 >"$work/clock"
started=()
trap 'kill "${started[@]}" 2>/dev/null; daymark down >/dev/null 2>&1; on_host down >/dev/null 2>&1; wait; rm -rf "$work"' EXIT
on_host() { DAYMARK_HOME=$work/host daymark --clock-file "$work/clock" "$@"; } # A second machine, which joins the fleet.
free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }
all_are() { daymark --clock-file "$work/clock" status --json 2>/dev/null | jq -e --arg state "$1" 'all(.chips[]; .state == $state)'; }

# Wrong use says what to do, and writes nothing.
json 2 '.error.text | test("--tls-cert ")' gate webhook
json 2 '.error.name == "usage_wrong"' gate webhook --tls-certificate "$work/none" --tls-key "$work/none"
json 0 '.certificate and .key and (.ca_bundle | @base64d | startswith("-----BEGIN CERTIFICATE"))' gate webhook --self-signed "$work/tls" 127.0.0.1
json 3 '.error.name == "file_exists"' gate webhook --self-signed "$work/tls" 127.0.0.1
check "the key is secret" test "$(stat -c %a "$work/tls/tls.key")" = 600
refused admission_cluster gate kueue

# Eight chips, whose licence of eight begins three days from now.
daymark --clock-file "$work/clock" up --detach --chips simulated:8 --place 1.35,103.82 --enforce --json >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
tls=(--tls-certificate "$work/tls/tls.crt" --tls-key "$work/tls/tls.key")
refused file_not_opened gate webhook --tls-certificate "$work/none" --tls-key "$work/tls/tls.key"
echo '{"resource": {}}' >"$work/gate.json"
refused admission_settings gate webhook "${tls[@]}" --settings "$work/gate.json"
echo '{"resources": {"example.com/npu": 1}, "exempt_namespaces": ["free"]}' >"$work/gate.json"
port=$(free_port)
daymark gate webhook --listen "127.0.0.1:$port" "${tls[@]}" --settings "$work/gate.json" 2>"$work/webhook.log" &
webhook=$!
started+=("$webhook")
eventually "it serves" curl -sf --cacert "$work/tls/tls.crt" "https://127.0.0.1:$port/healthz"

# As the API server asks: with a query, these headers, and the version of HTTP.
admit() { # BODY-FILE : status in $work/status, answer in $work/answer
  curl -s --http1.1 --cacert "$work/tls/tls.crt" -A kube-apiserver-admission -H 'Content-Type: application/json' -H 'Accept: application/json, */*' \
    -H 'Accept-Encoding: gzip' --data-binary "@$1" -o "$work/answer" -w '%{http_code}' "https://127.0.0.1:$port/admit?timeout=5s" >"$work/status"
}
answers() { # WHAT BODY-FILE FILTER : an AdmissionReview for which it holds, with the request's uid
  admit "$2"
  if [ "$(cat "$work/status")" = 200 ] && jq -e --arg uid "$(jq -r .request.uid "$2")" \
    ".apiVersion == \"admission.k8s.io/v1\" and .kind == \"AdmissionReview\" and (.response | .uid == \$uid and ($3))" "$work/answer" >/dev/null; then
    pass
  else
    fail "$1: $(cat "$work/status") $(head -c 600 "$work/answer")"
  fi
}
clear() { # WHAT STATUS PATTERN BODY-FILE : refused at once, with a sentence
  admit "$4"
  check "$1" test "$(cat "$work/status")" = "$2"
  check "$1, in words" grep -q "$3" "$work/answer"
}
changed() { jq "$2" "$1" >"$work/changed.json"; } # RECORDED FILTER
old=tests/vectors/kubernetes/1.20
gets() { admit "$1" && jq -e ".response | $2" "$work/answer"; } # BODY-FILE FILTER
eventually "licences are announced" gets $old/create-pod-big.json .warnings
answers "chips that observe warn" $old/create-pod-big.json '.allowed and (.warnings | length == 1 and (.[0] | test("would refuse Pod default/big: The job requests more GPUs")))'
answers "within the next licence nobody warns" $old/create-pod-small.json '.allowed and .warnings == null'
advance_clock 36h
check "they observe for three days" all_are observing
advance_clock 37h
check "then they are licensed" all_are licensed
eventually "and the webhook knows" gets $old/create-pod-big.json '.allowed == false'

# What each recorded object asks for, where that is more than eight. Replicas count apart.
declare -A beyond=([1.20/create-pod-big]=16 [1.20/create-job-train]=16 [1.34/create-pod-big]=16 [1.34/create-job-train]=16
  [1.34/create-pod-dryrun-dry]=16 [1.34/create-cronjob-nightly]=12)
refusals() { grep -c "warning webhook: daymark: " "$work/webhook.log"; }
before=$(refusals)
seen=0
for recorded in tests/vectors/kubernetes/*/*.json; do
  name=${recorded#tests/vectors/kubernetes/}
  chips=${beyond[${name%.json}]:-}
  if [ -z "$chips" ]; then answers "$name" "$recorded" '.allowed and .status == null and .warnings == null'; continue; fi
  seen=$((seen + 1))
  answers "$name" "$recorded" ".allowed == false and .status.code == 403 and (.status.message | test(\" $chips GPUs.*more GPUs than the licence allows.*gate kubernetes\"))"
done
check "all that are beyond were there" test "$seen" = "${#beyond[@]}"
check "one line for each refusal but dry runs" test "$(refusals)" = $((before + seen - 1))
changed $old/create-pod-big.json '.request.namespace = "free"'
answers "an exempt namespace" "$work/changed.json" .allowed
changed $old/create-pod-big.json '.request.object.spec.containers[0].resources.limits = {"example.com/npu": "9"} | del(.request.object.spec.containers[0].resources.requests)'
answers "a name from the settings" "$work/changed.json" '.allowed == false and (.status.message | test("9 GPUs"))'

# What is no review is told so at once; the cluster's failurePolicy decides.
echo '{"kind":' >"$work/broken"
clear "half a body" 400 "line [0-9]*, column" "$work/broken"
: >"$work/broken"
clear "no body" 400 "it is empty" "$work/broken"
changed $old/create-pod-big.json '.apiVersion = "admission.k8s.io/v1beta1"'
clear "an older version" 400 'admissionReviewVersions: \[v1\]' "$work/changed.json"
head -c 3200000 /dev/zero | tr '\0' ' ' >"$work/broken"
clear "beyond 3 MiB" 413 "too large" "$work/broken"
check "another path" test "$(curl -s --cacert "$work/tls/tls.crt" -o /dev/null -w '%{http_code}' "https://127.0.0.1:$port/")" = 404
check "malformed requests affect no others" python3 tests/program/kubernetes_malformed.py "$port" "$work/tls/tls.crt"
answers "and it goes on" $old/create-pod-small.json .allowed

# Many at once, all answered.
rm -f "$work"/many.*
for i in {1..60}; do
  curl -s --cacert "$work/tls/tls.crt" --data-binary "@$old/create-job-train.json" -o "$work/many.$i" "https://127.0.0.1:$port/admit?timeout=5s" &
  clients[i]=$!
done
wait "${clients[@]}"
check "sixty at once" test "$(jq -s 'map(select(.response.status.code == 403)) | length' "$work"/many.*)" = 60

# A renewed certificate is taken up while it serves.
mkdir "$work/next"
daymark gate webhook --self-signed "$work/next" 127.0.0.1 >/dev/null
mv "$work"/next/tls.* "$work/tls/"
eventually "a renewed certificate" curl -sf --cacert "$work/tls/tls.crt" "https://127.0.0.1:$port/healthz"

# Kueue's checks, from a server that drops, compacts and conflicts.
mkdir "$work/api"
daymark gate webhook --self-signed "$work/api" 127.0.0.1 >/dev/null
echo secret-of-the-account >"$work/api/token"
python3 tests/program/kubernetes_server.py "$work/api" 2>"$work/api/err" &
started+=($!)
eventually "a cluster" test -s "$work/api/port"
api=https://127.0.0.1:$(cat "$work/api/port")
ask() { curl -sf --cacert "$work/api/tls.crt" "$@"; }
tell() { ask "$@" >/dev/null; }
workload() { # NAME PODS GPUS : with quota, and its check undecided
  jq -n --argjson pods "$2" --arg gpus "$3" '{metadata: {}, spec: {podSets: [{name: "main", count: $pods, template: {spec: {containers: [{resources: {requests: {"nvidia.com/gpu": $gpus}}}]}}}]},
    status: {conditions: [{type: "QuotaReserved", status: "True"}], admissionChecks: [{name: "other", state: "Pending"}, {name: "daymark", state: "Pending", message: ""}]}}' |
    tell -X PUT --data-binary @- "$api/test/workloads/$1"
}
next() { tell -X POST "$api/test/next/$1"; } # FAULT
is() { ask "$api/test/state" | jq -e --arg name "$1" --arg state "$2" '.workloads[$name].status.admissionChecks | length == 2 and any(.[]; .name == "daymark" and .state == $state)'; }
workload small 2 4
workload big 4 4
workload third 1 1
daymark --clock-file "$work/clock" gate kueue --api-server "$api" --token-file "$work/api/token" --ca-file "$work/api/tls.crt" 2>"$work/kueue.log" &
kueue=$!
started+=("$kueue")
eventually "what fits is ready" is small Ready
eventually "what never fits is rejected" is big Rejected
eventually "on the second page as well" is third Ready
check "with reason and level" jq -e '.workloads.big.status.admissionChecks | map(.message) | add | test("16 GPUs in 4 pods.*gate kubernetes")' <(ask "$api/test/state")
check "the check is active" jq -e '.check.status.conditions[0] | .type == "Active" and .status == "True"' <(ask "$api/test/state")
for trouble in conflict cut gone expired; do
  next $trouble
  workload "after-$trouble" 1 2
  eventually "after $trouble" is "after-$trouble" Ready
done
check "what was decided is left alone" test "$(ask "$api/test/log" | jq 'map(select(. == "apply /namespaces/default/workloads/small/status")) | length')" = 1

# A webhook on another machine takes the limit from the authority. Its own GPU has no licence yet, and its service is stopped.
check "a host joins" on_host up --detach --chips simulated:1 --join "$(daymark --clock-file "$work/clock" up token --json | jq -r .token)"
check "and stops" on_host down
serve_on_host() { # OPTION… : sets $port
  port=$(free_port)
  DAYMARK_HOME=$work/host daymark gate webhook --listen "127.0.0.1:$port" "${tls[@]}" "$@" 2>>"$work/host.log" &
  started+=($!)
  eventually "the host's webhook is ready $*" probe "$port" readyz 200
}
probe() { [ "$(curl -s --cacert "$work/tls/tls.crt" -o /dev/null -w '%{http_code}' "https://127.0.0.1:$1/$2")" = "$3" ]; } # PORT PATH STATUS
first=$port
serve_on_host --observe
observer=$port
answers "--observe only warns" $old/create-pod-big.json '.allowed and (.warnings[0] | test("would refuse Pod default/big"))'
serve_on_host
answers "what other machines can run" $old/create-pod-small.json '.allowed and .warnings == null'
answers "what none can run" $old/create-pod-big.json '.allowed == false and (.status.message | test("the limit is 8"))'

# Without the authority, nothing is refused, and no webhook is restarted.
check "the authority stops" daymark down
for port in "$first" "$port"; do
  eventually "it is not ready" probe "$port" readyz 503
  check "but alive" probe "$port" healthz 200
  answers "and refuses nothing" $old/create-pod-big.json '.allowed and (.warnings[0] | test("limits are not known"))'
done
check "with --observe it stays ready" probe "$observer" readyz 200
waits() { ask "$api/test/state" | jq -e '.workloads.waiting.status.admissionChecks[] | select(.name == "daymark") | .state == "Pending" and .message != ""'; }
eventually "the controller notices" grep -q "limits: not ready" "$work/kueue.log"
workload waiting 4 4
eventually "Kueue's check stays pending" waits
check "the authority starts again" daymark --clock-file "$work/clock" up --detach
eventually "the webhook is ready again" probe "$port" readyz 200

kill -INT "$kueue" "$webhook"
ended() { ! kill -0 "$1" 2>/dev/null; }
eventually "Ctrl-C ends the controller" ended "$kueue"
eventually "Ctrl-C ends the webhook" ended "$webhook"
wait "$kueue"
check "in good order" test $? = 0
wait "$webhook"
check "in good order, too" test $? = 0
check "no credential in a log" test "$(cat "$work"/*.log | grep -c secret-of-the-account)" = 0

# The manifests name each other rightly.
if python3 -c 'import yaml' 2>/dev/null; then
  check "manifests" python3 tests/program/kubernetes_manifests.py packaging/kubernetes
fi
finish
