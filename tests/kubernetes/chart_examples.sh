# shellcheck shell=bash disable=SC2154,SC2016 # jq expands its variables.
# Tests the examples in the chart's values.yaml, for manifests_accepted.sh. The API server must accept each one, its values must reach
# the right objects, and the programs must start with its options and settings.

render() { # OPTION… : writes the objects as the API server would store them
  release template "$chart" --no-hooks "$@" | apply --dry-run=server -n daymark -o json -f - >"$work/objects"
}
rendered() { # FILTER [OPTION…]
  jq -er "${@:2}" '
    def named(name): .items[] | select(.metadata.name == name);
    def pod(name): named(name) | .spec.template // empty;
    def settings(name): named(name) | .data["gate.json"] // empty;
    '"$1" "$work/objects"
}

has_values() { # EXAMPLE : prints the values that the objects of their part lack
  rendered '
    {node: "daymark-node-service", gpuOperator: "daymark-node-service", podMonitor: "daymark-node-service", joinSecret: "daymark-node-service",
     gate: "daymark-node", webhook: "daymark-gate"} as $names |
    [($example | to_entries[]) as $part | ($part.value | .. | (strings, numbers) | tostring) as $value |
     ($names[$part.key] // $names[]) as $name | select([named($name)] | tojson | contains($value) | not) | "\($name) lacks \($value)"] |
    .[], . == []' --argjson example "$1"
}

start_service() {
  local words
  mapfile -t words < <(rendered 'pod("daymark-node-service").spec.containers[0] | (.env[] | "\(.name)=\(.value)"), "daymark", .args[]')
  env "${words[@]}" --detach --chips simulated:1
}
serves_metrics() { curl -fsS "http://192.0.2.2:$1/metrics" | grep '^daymark_'; } # PORT
monitored_port() {
  rendered '(.items[] | select(.kind == "PodMonitor").spec) as $monitor | .items[].spec.template |
    select(.metadata.labels == $monitor.selector.matchLabels).spec.containers[].ports[] |
    select(.name == $monitor.podMetricsEndpoints[0].port).containerPort'
}

gate_reads_settings() {
  local slice
  slice=$(findmnt -n -o TARGET -t cgroup2 | head -n 1)/daymark-${work##*.}
  rendered 'settings("daymark-node")' >"$work/gate.json" && mkdir -p "$slice" &&
    daymark gate enforce --dry-run --slice "$slice" --settings "$work/gate.json"
}

webhook_reads_settings() {
  rendered 'settings("daymark-gate")' >"$work/webhook.json" || return
  daymark gate webhook --tls-certificate "$work/tls/tls.crt" --tls-key "$work/tls/tls.key" --settings "$work/webhook.json" &
  until_true curl -fsS --cacert "$work/tls/tls.crt" https://127.0.0.1:8443/healthz && kill $! && wait $!
}

sets() { jq -e "$1" <<<"$2" >/dev/null; } # FILTER EXAMPLE

test_example() { # EXAMPLE as JSON
  check "$1 is accepted" render -f <(echo "$1") && check "$1 takes effect" has_values "$1" || return
  if sets '.env or .node.args or .gate.settings' "$1"; then
    check "the service starts with $1" start_service || return
    if [[ $1 =~ --metrics=[0-9.]+:([0-9]+) ]]; then eventually "the node's address serves metrics" serves_metrics "${BASH_REMATCH[1]}"; fi
    if sets .podMonitor "$1"; then check "the PodMonitor leads to them" serves_metrics "$(monitored_port)"; fi
    if sets .gate.settings "$1"; then check "the gate reads $1" gate_reads_settings; fi
    check "the service stops" daymark down
  fi
  if sets .webhook.settings "$1"; then check "the webhook starts with $1" webhook_reads_settings; fi
}

test_examples() {
  local example examples
  mapfile -t examples < <(sed -n 's/^ *# Example: //p' "$chart/values.yaml" |
    python3 -c 'import json, sys, yaml; print(*(json.dumps(yaml.safe_load(line)) for line in sys.stdin), sep="\n")')
  same "every example is in the form that this test reads" "$(grep -ciE 'example:|for example|such as' "$chart/values.yaml")" "${#examples[@]}"
  for example in "${examples[@]}"; do test_example "$example"; done
}
