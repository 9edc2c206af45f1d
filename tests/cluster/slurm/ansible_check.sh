#!/usr/bin/env bash
# The Ansible role in check mode, on machines in different states: ansible_check.sh SOURCE_DIR PROGRAM_DIR
# node.sh runs the role for real.
set -uo pipefail
cd "$1" || exit
. tests/kubernetes/common.sh
needs ansible-playbook
isolate "$@"
# This hides an installation of Daymark on this machine.
for directory in /etc/default /var/lib; do mount -t tmpfs none $directory || exit; done

mock_install() { printf '#!/bin/sh\n%s\n' "$2" | install -D /dev/stdin "$work/$1/share/daymark/slurm/install"; } # PREFIX COMMAND
# shellcheck disable=SC2016 # the mock expands it
mock_install installed '[ "$1" = --dry-run ] && echo Nothing to change.'
mock_install broken 'echo Slurm was not found. >&2; exit 1'
echo package >"$work/daymark.deb"
cat >"$work/inventory.ini" <<END
[slurm]
login daymark_gpu_node=false daymark_prefix=$work/installed
broken daymark_gpu_node=false daymark_prefix=$work/broken
new daymark_package=$work/daymark.deb daymark_authority=login
no_authority daymark_package=$work/daymark.deb
no_package daymark_gpu_node=false
misspelt daymark_gpu_node=ture daymark_prefix=$work/installed
[slurm:vars]
ansible_connection=local
ansible_become=false
ansible_python_interpreter=/usr/bin/python3
ansible_remote_tmp=$work/remote
daymark_prefix=$work/empty
daymark_environment={"NO_PROXY": "login"}
END
HOME=$work LC_ALL=C.UTF-8 ANSIBLE_PIPELINING=1 ANSIBLE_NOCOLOR=1 \
  ansible-playbook --check -i "$work/inventory.ini" packaging/ansible/slurm.yml </dev/null >"$work/log" 2>&1

logged() { grep -E "$1" "$work/log" || { grep -E '^(fatal|failed|.?ERROR)' "$work/log"; false; }; } # PATTERN
check "a machine that joins no fleet needs no authority" logged '^login .* changed=0 .* failed=0'
check "a new node would get the package, join the fleet and be connected to Slurm" logged '^new .* changed=3 .* failed=0'
check "a node that would join needs an authority" logged '^fatal: \[no_authority\].*Set daymark_authority'
check "a machine without Daymark needs a package" logged '^fatal: \[no_package\].*Set daymark_package'
check "a failure of the install command is reported" logged '^fatal: \[broken\].*Slurm was not found'
check "a misspelt Boolean is refused" logged '^fatal: \[misspelt\].*must be true or false'
# shellcheck disable=SC2119 # nothing was skipped
finish
