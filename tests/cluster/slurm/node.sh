#!/usr/bin/env bash
# Daymark on two nodes with Debian unstable's Slurm and cgroup v2, from the Ansible role to a suspension: node.sh SOURCE_DIR PROGRAM_DIR
# The fleet's authority runs outside the virtual machines. All have a --clock-file, so that notice periods can pass.
# shellcheck disable=SC2016,SC2317,SC2154 # the guest expands quoted variables, and checks.sh calls functions by name and sets `failed`
set -uo pipefail
cd "$1" || exit
. tests/kubernetes/common.sh
. tests/cluster/vm.sh
vm_needs
needs ansible-playbook dpkg-deb cmake jq
build=$(dirname "$(dirname "$2")")
[ -e "$build/packaging/slurm/spank_gate.so" ] || skip "the SPANK plugin was not built"
vm_image unstable mount slurmd slurmctld slurm-client munge libslurm-dev g++ python3 python3-apt
isolate "$@"
export DAYMARK_HOME=$work/fleet
clock=$work/clock
node_clock=/etc/clock
install=/usr/share/daymark/slurm/install

stop_if_failed() {
  [ "$failed" != 0 ] || return 0
  on_both vm journalctl --no-pager --lines=60 --unit='daymark*' --unit='slurm*'
  finish
  exit
}
on_both() { "$@" && vm_second "$@"; } # COMMAND…
not() { ! "$@"; }
fleet() { daymark --clock-file "$clock" "$@"; }
node() { vm env DAYMARK_HOME=/var/lib/daymark daymark --clock-file $node_clock "$@"; }
as_user() { vm timeout 300 runuser -u ada -- env -C /tmp "$@"; }
pass_hours() { # HOURS
  local step='echo "$1" >"$0.new" && mv "$0.new" "$0"' now=$(($(<"$clock") + $1 * 3600000))
  on_both vm sh -c "$step" $node_clock $now && sh -c "$step" "$clock" $now
}
gpu_is() { node status --chip "$1" --json | jq -e "$2"; } # GPU FILTER
gpus_are() { for gpu in "${@:2}"; do gpu_is "$gpu" "$1" || return; done; } # FILTER GPU…
gate_is_closed() { node gate enforce --show --json | jq -e '.gate == "closed"'; }
nodes_are_idle() { [ "$(vm sinfo -p both -h -o %T)" = idle ]; }
configuration() { vm sh -c 'find /etc/slurm /etc/daymark/slurm /etc/systemd/system -type f -exec md5sum {} + 2>/dev/null | sort'; }
# A job's first action. Slurm does not know /dev/nvidiactl, so only Daymark's gate can refuse that file.
opens() { refuses "No such device or address" as_user srun "${@:2}" cat "$1"; }  # FILE SRUN_OPTION…
cannot_open() { refuses "Operation not permitted" as_user srun "${@:2}" cat "$1"; } # FILE SRUN_OPTION…

# A job whose tasks keep rewriting a file. They note SIGUSR1, except on node2, where it would end them.
start_work() { # NAME SBATCH_OPTION…
  local task='[ $SLURMD_NODENAME = node2 ] || trap "touch $0.signalled" USR1
    while :; do grep ^0:: /proc/self/cgroup >$0.new; mv $0.new $0; sleep 3; done'
  as_user sbatch --job-name "$1" --output "/tmp/$1.output" "${@:2}" --wrap "srun sh -c '$task' /tmp/$1" >/dev/null
  soon "the job $1 starts" vm test -e "/tmp/$1"
}
is_frozen() { vm sh -c 'grep -x "frozen 1" "/sys/fs/cgroup$(cut -d : -f 3 "/tmp/$0")/cgroup.events"' "$1"; } # NAME
is_working() { vm rm -f "/tmp/$1" && until_true vm test -e "/tmp/$1"; }     # NAME
is_undisturbed() { is_working "$1" && vm test ! -e "/tmp/$1.signalled"; } # NAME

run_role() {
  env HOME="$work" LC_ALL=C.UTF-8 ANSIBLE_PIPELINING=1 ANSIBLE_TIMEOUT=120 ANSIBLE_NOCOLOR=1 \
    ANSIBLE_SSH_ARGS="-F /dev/null -o ControlMaster=auto -o ControlPersist=120 -o IdentitiesOnly=yes -o UserKnownHostsFile=$vm_root/known_hosts" \
    ANSIBLE_SSH_COMMON_ARGS="-o HostKeyAlias=$vm_guest" \
    ansible-playbook -v -i "$work/inventory.ini" "$work/files/usr/share/daymark/ansible/slurm.yml" "$@" </dev/null 2>&1 | tee "$work/role.log"
}

# The .deb without the web console and the licences, which packaging/assemble would need.
make_package() {
  cmake --install "$build" --component program --prefix "$work/files/usr" --strip &&
    install -D -m 600 packaging/daymark.default "$work/files/etc/default/daymark" &&
    install -D -t "$work/files/DEBIAN" packaging/deb/{postinst,prerm,postrm} &&
    sed 's/@VERSION@/1/; s/@ARCHITECTURE@/amd64/; s/@KILOBYTES@/1/' packaging/deb/control >"$work/files/DEBIAN/control" &&
    dpkg-deb -Znone --build "$work/files" "$work/daymark.deb"
}

prepare_guest() { # PROGRAM_DIR LETTER:MINOR…
  # A development build needs libraries that only Debian 12 has.
  vm_install "$1/daymark" /tmp/daymark
  vm_install "$build/fakes/libnvidia-ml.so.1" /usr/local/lib/libnvidia-ml.so.1
  vm_copy tests/cluster/slurm/machine.sh /usr/local/sbin/machine
  vm_copy tests/kubernetes/kubelet/mock_gpus.sh /usr/local/sbin/mock-gpus
  vm machine plug "${@:2}"
  check "Slurm is set up" vm machine set-up
  vm_script <<END
mkdir /etc/systemd/system/daymark-gate.service.d
printf '%s\n' [Service] ExecStart= 'ExecStart=/usr/bin/daymark --clock-file $node_clock gate enforce' >/etc/systemd/system/daymark-gate.service.d/clock.conf
END
}

prepare() { # PROGRAM_DIR
  mkdir "$DAYMARK_HOME"
  check "the package is made" make_package || { finish; exit; }
  on_both vm_start 3072
  echo 0 >"$clock"
  pass_hours 0
  prepare_guest "$1" b:1 c:2 d:0
  vm_second prepare_guest "$1" 1:2 2:0 3:1
  soon "the nodes are idle" nodes_are_idle
  echo '{"validity_s": 604800, "allowance_teraops": 100000000000, "cluster_max": 2}' >"$DAYMARK_HOME/terms.json"
  check "the fleet starts" fleet up --detach --enforce --listen "$vm_host:7100" --chips simulated:2
  cat >"$work/inventory.ini" <<END
hub ansible_connection=local ansible_python_interpreter=/usr/bin/python3
[slurm]
node ansible_host=$vm_guest
node2 ansible_host=192.0.2.3
[slurm:vars]
ansible_user=root
ansible_ssh_private_key_file=$vm_root/key
ansible_python_interpreter=/usr/bin/python3
daymark_package=$work/daymark.deb
daymark_authority=hub
daymark_authority_user=root
daymark_authority_home=$DAYMARK_HOME
daymark_authority_program=$1/daymark
daymark_environment={"DAYMARK_FAKE_NVML": "/etc/gpus", "DAYMARK_OPTIONS": "--clock-file $node_clock --every 10s"}
END
  stop_if_failed
}

install_with_role() {
  local before
  before=$(configuration)
  check "the role can be checked on new nodes" run_role --check
  check "which installs nothing" on_both vm test ! -e /usr/bin/daymark
  check "without Slurm's headers, the role fails" refuses "spank.h is missing" run_role -e '{"daymark_slurm_options": ["--headers", "/nowhere"]}'
  stop_if_failed
  check "it never shows the token" not grep daymark-join- "$work/role.log"
  check "and deletes it" on_both vm test ! -e /etc/daymark/join.token
  same "the install command changed no configuration" "$before" "$(configuration)"
  check "the role succeeds" run_role
  stop_if_failed
  check "it builds a plugin, because the packaged one is for another Slurm" grep "Building the plugin" "$work/role.log"
  check "it has no warning for the first node" not grep '\[node\].*daymark: warning' "$work/role.log"
  check "and recommends ConstrainDevices for the second" grep '\[node2\].*Set ConstrainDevices=yes' "$work/role.log"
  check "running it again" run_role
  same "changes nothing on either node" 2 "$(grep -cE '^node2? .* changed=0 .* failed=0' "$work/role.log")"
  check "the units are enabled" on_both vm sh -c 'systemctl is-enabled daymark && systemctl is-enabled daymark-gate'
  # Emulation is slow, and the default drain period is five minutes.
  on_both vm sed -i '/^optional/s/$/ seconds=60 strict/' /etc/daymark/slurm/plugstack.conf
  vm_pipe tee /var/lib/daymark/gate.json <<<'{"drain": "2s", "permit": "24h"}' >/dev/null
  vm systemctl restart daymark-gate
}

license() { # GPU…
  has_requests() { fleet admit | grep -q '^GPU'; }
  soon "new GPUs ask to join" has_requests
  check "they are admitted" fleet admit --all
  soon "their licences are announced" gpus_are '.queued != null' "$@"
  pass_hours 73
  soon "and take effect" gpus_are '.state == "licensed"' "$@"
  soon "the gates are closed" on_both gate_is_closed
  stop_if_failed
}

check_jobs() {
  check "a permitted job opens its GPU at once" opens /dev/nvidia2 --gres=gpu:a:1
  check "so does one with two GPUs" opens /dev/nvidiactl --gres=gpu:b:1,gpu:c:1
  check "a job without GPUs cannot open one" cannot_open /dev/nvidiactl
  check "nor can a login" refuses "Operation not permitted" as_user cat /dev/nvidia0
  check "a job beyond the licence is refused" refuses "daymark: 3 GPUs: The job requests more" as_user srun --gres=gpu:3 true
  same "each node counts both halves of an unequal job" 2 \
    "$(as_user srun --partition both --nodes=2 --gpus=3 true 2>&1 | grep -c "daymark: 3 GPUs: The job requests more")"
  check "16 NPUs are refused" refuses "daymark: 16 GPUs: The job requests more" as_user srun --gres=npu:16 true
  check "the site's own prolog ran" vm test -e /run/site-prolog-ran
  soon "the node is not drained" nodes_are_idle
}

check_record() {
  as_user srun --gres=npu:2 sh -c 'cat /run/daymark/jobs/slurm-$SLURM_JOB_ID /proc/self/cgroup' >"$work/record"
  check "an NPU job's record has its devices" grep -x DAYMARK_DEVICES=/dev/davinci0,/dev/davinci1 "$work/record"
  check "and the SLUID that names its cgroup" grep "^0::.*/$(sed -n 's/^SLURM_JOB_SLUID=//p' "$work/record")/step_0" "$work/record"
}

# Slurm does not confine jobs on node2, and gives this job the indexes 1 and 2.
check_numbering() {
  local job=(--partition both --nodelist node2 "--gres=gpu:b:1,gpu:c:1")
  check "the gate confines a job to its GPUs" cannot_open /dev/nvidia2 "${job[@]}"
  same "and the plugin numbers them from 0" 0,1 "$(as_user srun --quiet "${job[@]}" printenv CUDA_VISIBLE_DEVICES)"
}

# The GPU in the second slot is replaced, and the driver numbers the files differently. The installed plugin is also replaced by one
# for another Slurm, as after an upgrade.
swap_and_reboot() {
  vm machine plug b:2 e:0 d:1
  vm cp /usr/lib/daymark/spank_gate.so /var/lib/daymark-slurm/
  check "srun works with a plugin that it cannot load" as_user srun true
  vm_reboot
  soon "Slurm is back after a reboot" nodes_are_idle
  check "with a rebuilt plugin" not vm cmp /usr/lib/daymark/spank_gate.so /var/lib/daymark-slurm/spank_gate.so
  soon "the new GPU is pending" gpu_is gpu3 '.state == "unprovisioned"'
  soon "the gate is closed again" gate_is_closed
  stop_if_failed
}

# gpu3 is in the second slot and has the minor number 0. Slurm calls it type b and index 1.
suspend_under_work() {
  local order=$work/suspend.order party
  fleet order draft suspend --chip 1650014 --for 48h --reason test --out "$order" >/dev/null
  for party in regulator maker; do fleet order sign "$order" --key "$DAYMARK_HOME/law/keys/$party.key" >/dev/null; done
  check "a suspension is submitted" fleet order submit "$order"
  announced() { node status | grep '^gpu3 .*suspension takes effect'; }
  soon "and announced" announced
  pass_hours 71
  start_work first --gres=gpu:a:1
  start_work suspended --gres=gpu:b:1 --partition both --nodes=2
  start_work third --gres=gpu:c:1
  start_work cpu
  check "it has no effect yet" is_undisturbed suspended
  pass_hours 2
  soon "the job on the suspended GPU is frozen" is_frozen suspended
  check "after it was asked to save its work" vm grep -q '"asked"' /var/lib/daymark/log/gate.log
  for name in first third cpu; do check "the job $name continues" is_undisturbed $name; done
  check "so does the frozen job's task on the other node" vm_second is_working suspended
  same "the gate has acted on one job only" 1 \
    "$(vm cat /var/lib/daymark/log/gate.log | jq -s '[.[] | select(.event == "asked" or .event == "frozen") | .job] | unique | length')"
  vm scancel --user ada
  soon "a frozen job can be cancelled, and the node is not drained" nodes_are_idle
  check "a new job cannot use the suspended GPU" cannot_open /dev/nvidia0 --gres=gpu:b:1
  check "but another" opens /dev/nvidia1 --gres=gpu:c:1
}

prepare "$2"
install_with_role
license gpu0 gpu1 gpu2
check_jobs
check_record
check_numbering
swap_and_reboot
license gpu3
check_jobs
suspend_under_work
check "uninstalling" on_both vm $install --uninstall
check "and reconfiguring" vm scontrol reconfigure
check "leaves a Slurm that runs jobs" as_user srun true
stop_if_failed
on_both vm_stop
finish
