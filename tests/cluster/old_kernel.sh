#!/usr/bin/env bash
# Runs the tests of the kernel gate on Debian's Linux 5.10 in a virtual machine: old_kernel.sh SOURCE_DIR PROGRAM_DIR UNIT_TEST_PROGRAM
# shellcheck disable=SC2317 # checks.sh calls functions by name
set -uo pipefail
cd "$1" || exit
. tests/kubernetes/common.sh
. tests/cluster/vm.sh
vm_needs
DAYMARK_VM_KERNEL=bullseye vm_image bookworm gojq mount python3-minimal
isolate "$@"
programs=/opt/build/cmd/daymark

install_stripped() { strip -o "$work/stripped" "$1" && vm_install "$work/stripped" "$2"; } # PROGRAM DESTINATION
runs_whole() { # COMMAND… : it succeeds in the guest, and skips nothing
  vm "$@" 2>&1 | tee "$work/output" && ! grep -iE 'skipped|not tried|Running 0 tests' "$work/output"
}

vm_start
check "the kernel is Linux 5.10" grep '^5\.10\.' <(vm uname -r)
install_stripped "$2/daymark" $programs/daymark
install_stripped "$2/../../fakes/libnvidia-ml.so.1" /opt/build/fakes/libnvidia-ml.so.1
install_stripped "$3" /opt/build/unit_tests
vm mkdir -p "$1"
tar -c data tests/program tests/kubernetes | vm_pipe tar -x -C "$1"
vm ln -s gojq /usr/bin/jq

check "the eBPF program agrees with its model" runs_whole /opt/build/unit_tests gate_kernel
check "redteam gates finds no bypass" runs_whole $programs/daymark redteam gates
check "jobs are permitted, confined and stopped" runs_whole "$1/tests/program/gate_gpus.sh" "$1" $programs || cat "$work/output"
vm_stop
# shellcheck disable=SC2119 # nothing was skipped
finish
