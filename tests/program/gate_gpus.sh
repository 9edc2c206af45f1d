#!/usr/bin/env bash
# Which GPUs a job and an administrator can open on an enforcing host: gate_gpus.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2016,SC2317,SC2154 # inner shells expand variables, checks.sh calls functions, and make_node sets `slice`
set -uo pipefail
cd "$1" || exit
. tests/kubernetes/common.sh
. tests/program/gate_node.sh
isolate "$@"
make_node "$2"
job=slurmstepd.scope/job_
log=$DAYMARK_HOME/log/gate.log

check_dry_run() {
  # A descriptor with O_PATH needs no driver.
  inside ${job}1 python3 -c 'import os, signal, sys
files = [os.open(f"/dev/nvidia{name}", os.O_PATH) for name in ("ctl", 0, 2)]
print(os.getpid(), flush=True)
signal.pause()' >"$work/holder" 2>&1 &
  until_true test -s "$work/holder"
  json 1 '.confined == 1 and .workloads[0].other_gpus == [{file: "/dev/nvidia0", gpu: "gpu1"}]' gate enforce --dry-run --slice "$slice"
  license_gpus
  json 1 '.holders[0].permit_s == null' gate holders --slice "$slice"
  kill "$(<"$work/holder")" && wait $!
  json 0 '.confined == 0' gate enforce --dry-run --slice "$slice"
}

check_jobs() {
  opens "a job opens only its own GPU" ${job}1 "2 ctl"
  # Ascend's library skips a file that fails this test, but gives up if it then cannot open one.
  check "access(2) hides the others" inside ${job}1 python3 -c 'import os; assert not os.access("/dev/nvidia0", os.F_OK)'
  start_job 2 /dev/nvidia0,/dev/nvidia1
  stop_gate
  opens "a new child cgroup has the permit while the service is down" ${job}2/step_0/user/task_0 "0 1 ctl"
  start_gate
  find "$slice/${job}2" -depth -type d -delete
  mkdir "$slice/train.service"
  eventually "a service is permitted" job_is service:train.service permitted
  opens "and opens the GPU that the gate chose" train.service "0 ctl"
  opens "a session opens none" session.scope ""
}

check_suspension() {
  local keys=$DAYMARK_HOME/law/keys
  inside train.service python3 -uc 'import os, signal; print(os.open("/dev/nvidia0", os.O_PATH)); signal.pause()' >"$work/held" 2>/dev/null &
  eventually "the service holds its GPU" test -s "$work/held"
  succeeds timed order draft suspend --chip gpu1 --for 12h --reason test --out "$work/order"
  succeeds timed order sign "$work/order" --key "$keys/regulator.key" --key "$keys/maker.key"
  succeeds timed order submit "$work/order"
  eventually "the suspension is announced" gpus 'any(.announced != [])'
  set_clock $((146 * 60))
  eventually "the service on that GPU is killed, although another is free" grep -x "populated 0" "$slice/train.service/cgroup.events"
  eventually "the job keeps its permit" job_is slurm:1 permitted
  opens "but cannot open the suspended GPU" ${job}1 "2 ctl"
  check "only the session's attempts are logged" jq -es \
    '[.[] | select(.event == "attempt") | [.program, (.cgroup | sub(".*/"; ""))]] | unique == [["cat", "session.scope"]]' "$log"
}

check_admin() {
  local tool
  admin() { inside session.scope env --default-signal=HUP SUDO_USER=ada PATH="$work:$PATH" daymark gate admin "$@"; }
  for tool in nvidia-smi amd-smi npu-smi; do
    printf '%s\n' '#!/bin/bash' "$(declare -f openable)" 'openable; eval "$2"' | install /dev/stdin "$work/$tool"
    same "$tool opens every GPU" "0 1 2 ctl" "$(admin $tool --json)"
    check "and is logged" grep "\"event\":\"admin\".*ada ran $work/$tool --json" "$log"
  done
  admin -- nvidia-smi -e 'exit 9' >/dev/null
  same "the exit status is the tool's" 9 $?
  admin nvidia-smi -e "echo \$PPID >$work/admin; exec sleep 1000" >/dev/null &
  until_true test -s "$work/admin"
  opens "meanwhile the rest of the session opens nothing" session.scope ""
  kill -HUP "$(<"$work/admin")" && wait $!
  same "no cgroup is left" "" "$(find "$slice/session.scope" -mindepth 1 -type d)"
  check "another program is refused" refuses "gate open" admin bash
  mv "$log" "$log.old" && mkdir "$log"
  check "nothing runs without the log" refuses gate.log admin nvidia-smi
}

check_unsuitable_hosts() {
  after() { unshare --mount bash -c "$1"' && exec daymark "$@"' - --clock-file "$work/clock" "${@:2}"; } # SCRIPT ARGUMENT…
  local option=systemd.unified_cgroup_hierarchy=1
  check "without cgroup v2, the gate names the boot option" refuses $option after "umount -l -a -t cgroup2" gate enforce
  check "and so does doctor" grep $option <(after "umount -l -a -t cgroup2" doctor)
  same "but only then" 0 "$(timed doctor | grep -c $option)"
  DAYMARK_GATE_BTF=1 check "an older kernel without BTF is explained" refuses CONFIG_DEBUG_INFO_BTF \
    after "{ mount -t tmpfs none /sys/kernel/btf || true; }" gate enforce --slice "$slice"
}

echo '{"drain": "1s", "kill_after": "1s", "services": {"train.service": 1}}' >"$DAYMARK_HOME/gate.json"
succeeds timed up --detach --enforce
start_gate
start_job 1 /dev/nvidia2
opens "an open gate hides no GPU" ${job}1 "0 1 2 ctl"
check_dry_run
check_jobs
check_suspension
stop_gate
check_admin
check_unsuitable_hosts
[ "$failed" = 0 ] || cat "$work/gate.log"
# shellcheck disable=SC2119 # nothing was skipped
finish
