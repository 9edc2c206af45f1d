#!/usr/bin/env bash
# The pods of the manifests under podman, until a chip of the DaemonSet works under a licence.
# manifests_run.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
# shellcheck source=tests/kubernetes/common.sh
. tests/kubernetes/common.sh
needs podman buildah runc kubectl psql ip strip
compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null || skip "PostgreSQL is missing (script/bootstrap test services)"
python3 -c 'import yaml' 2>/dev/null || skip "python3-yaml is missing (script/bootstrap test services)"
isolate "$@"
fleet=$work/fleet
rehearsal=$work/node/rehearsal
export HOME=$work CONTAINERS_CONF=$work/containers.conf CONTAINERS_STORAGE_CONF=$work/storage.conf
node() { python3 -B tests/kubernetes/node.py "$work/node" "$@"; }
give_up() { # what follows would only wait in vain
  podman ps --all --format '{{.Names}}' | xargs -r -n 1 podman logs --names --tail 5
  finish
  exit
}

tests/kubernetes/node_setup.sh "$work/node" "daymark-${work##*.}" 2>"$work/said" || skip "no node here: $(tail -n 1 "$work/said")"
podman info >/dev/null 2>"$work/said" || skip "podman does not work here: $(tail -n 1 "$work/said")"
check "a fleet is founded" tests/kubernetes/found_fleet.sh "$fleet" || give_up
start_database() { tests/kubernetes/database.sh "$fleet" "$work/postgres" 2>>"$work/postgres.log" & database=$!; }
start_database
image=registry.example/daymark:latest
tests/kubernetes/stage_package.sh "$2/daymark" "$work/usr"
check "the image" "$work/usr/share/daymark/kubernetes/build-image" "$image" || give_up
read -r -a options <"$work/node/podman.options"
podman run --rm --network=none "${options[@]}" "$image" --version >"$work/said" 2>&1
[ $? -lt 125 ] || grep -q daymark: "$work/said" || skip "podman starts nothing here: $(tail -n 1 "$work/said")"
echo 0 >"$rehearsal/clock"
cp "$2/../../fakes/libnvidia-ml.so.1" "$rehearsal"

within 20 "the database" psql -h "$work/postgres" -U postgres -c 'select' || give_up
psql -q -h "$work/postgres" -U postgres -c "create user daymark password '$(cut -d : -f 5 "$fleet/secrets/pgpass")'" \
  -c "create database daymark owner daymark"
grant() { # FILE ROLE [OPTION…]
  PGPASSFILE=$fleet/secrets/pgpass daymark authority grant --store postgres://daymark@postgres.example/daymark \
    --out "$fleet/$1" --role "${@:2}"
}
check "a credential for hosts" grant secrets/host.cred agent --chip any
check "for the beacon" grant secrets/beacon.cred agent --chip 00000000000000000000000000000000
check "for the operator" grant keys/operator.cred operator
check "the kustomization" kubectl kustomize "$fleet" -o "$work/node/fleet.yaml" || give_up

replicas=(authority-{0,1,2})
check "a beacon waits for the authority" refuses "warning up: " node start beacon-0
check "a node without accelerators is told" refuses "No GPU is visible" node start host-0
printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-a" "watts 400" "busy 97" "clock 1700" >"$rehearsal/gpus"
check "the pods are ready" node start "${replicas[@]}" witness-{0,1,2} mirror-{0,1} host-0 || give_up
check "the beacon as well" node start beacon-0 || give_up

# Orders that reach a follower go on to the leader's own address.
DAYMARK_TLS_PIN=$(daymark authority pin "$fleet/secrets/tls.pem")
export DAYMARK_TLS_PIN DAYMARK_CREDENTIAL=$fleet/keys/operator.cred
declare -A url
for pod in "${replicas[@]}"; do url[$pod]=https://$(node address "$pod"):7100; done
with_leader() { # true|false : the replicas that say so
  local pod
  for pod in "${replicas[@]}"; do
    curl -skf -m 1 "${url[$pod]}/healthz" | jq -r --arg pod "$pod" "select(.leader == $1) | \$pod"
  done
}
one_leads() { [ "$(with_leader true | wc -l)" = 1 ]; }
within 10 "one replica leads" one_leads || give_up
follower=${url[$(with_leader false | head -n 1)]}
admitted() {
  daymark admit --all --authority "$follower" --key "$fleet"/keys/maker.key --key "$fleet"/keys/owner.key \
    --key "$fleet"/keys/authority.key --json | jq -e '.chips[0].enrolled'
}
within 20 "the chip is enrolled by way of a follower" admitted || give_up

# A step of a rolling update, and of the DaemonSet's. The licence comes from the next leader.
leader=$(with_leader true)
check "the leader and the host end in good order" node stop "$leader" host-0
within 5 "another replica leads" one_leads
check "both come back" node start "$leader" host-0 || give_up
echo '{"validity": {"least": "1d", "most": "7d"}, "cluster": {"least": 1, "most": 64},
  "allowance_teraops": {"least": 1, "most": 100000000000}}' >"$work/rules.json"
daymark --clock-file "$rehearsal/clock" signer run --key "$fleet/keys/authority.key" --rules "$work/rules.json" \
  --authority https://authority.daymark-fleet.svc:7100 >"$work/signer.log" 2>&1 &
chip() { # FILTER
  podman exec host-0.host daymark --clock-file /rehearsal/clock status --json | jq -c '.chips[0]' >"$work/chip"
  jq -e "$1" "$work/chip" || { cat "$work/chip"; return 1; }
}
within 30 "the chip has the beacon's time, and a licence" chip '.clock.fresh and (.queued or .licence)' || give_up
echo $((73 * 3600000)) >"$work/clock" && mv "$work/clock" "$rehearsal/clock"
within 30 "which binds after the notice" chip '.state == "licensed"' || give_up

kill -INT "$database" && wait "$database"
within 15 "without the database no replica is ready" refuses "not ready: ${replicas[*]}" node ready "${replicas[@]}"
check "but none would be restarted" node alive "${replicas[@]}"
start_database
within 20 "they come back with it" node ready "${replicas[@]}" || give_up
check "the others end in good order" node stop witness-0 mirror-0 beacon-0
finish
