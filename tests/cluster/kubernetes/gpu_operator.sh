# shellcheck shell=bash
# A mock of what NVIDIA's GPU Operator 26.7 does to a node in a driver upgrade. It follows cmd/driver-manager/main.go in
# NVIDIA/k8s-driver-manager. A MIG change (pkg/mig/reconfigure in NVIDIA/mig-parted) stops and awaits the clients in the same way.
client_label=nvidia.com/gpu.deploy.client
validations=/run/nvidia/validations

# The driver manager restores the label when it has removed the old driver, which is before the new one is installed.
restore_label() { kubectl label node node1 --overwrite $client_label=true; }
validate_driver() { vm_script <<<"mkdir -p $validations; touch $validations/{driver,toolkit}-ready"; }
install_operator() { restore_label && validate_driver; }

has_no_clients() {
  kubectl get pods -A --field-selector spec.nodeName=node1 -o json | jq -e --arg key $client_label \
    'any(.items[]; .metadata.ownerReferences[0].kind == "DaemonSet" and .spec.nodeSelector[$key]) | not'
}

# The validator's pod removes its files when it is stopped. The clients have five minutes to end.
stop_clients() {
  local deadline=$((SECONDS + 300))
  kubectl label node node1 --overwrite $client_label=paused-for-driver-upgrade && vm_script <<<"rm $validations/*-ready" || return
  until has_no_clients; do
    [ $SECONDS -lt $deadline ] || return
    sleep 5
  done
}

# No kernel module counts references here, so a process holds the driver if it has loaded the management library.
driver_holders() { vm_script <<<'grep -ls libnvidia-ml /proc/[0-9]*/maps || true' | grep .; }
