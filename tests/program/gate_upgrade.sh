#!/usr/bin/env bash
# Upgrades an enforcing host from the last release while jobs run: gate_upgrade.sh SOURCE_DIR PROGRAM_DIR
# shellcheck disable=SC2317,SC2154 # checks.sh calls functions by name, and make_node sets `slice`
set -uo pipefail
cd "$1" || exit
. tests/kubernetes/common.sh
. tests/program/gate_node.sh
[ -n "${DAYMARK_RELEASE:-}" ] || skip "runs only with script/test --long"
isolate "$@"
make_node "$2"
job=slurmstepd.scope/job_

keep_opening() {
  trap 'echo signalled' USR1
  while :; do openable; done
}
is_renewed() { gate_shows "[.jobs[].until] as \$now | (\$now - $before | length) == 2"; }

echo '{"drain": "1s", "services": {"train.service": 1}}' >"$DAYMARK_HOME/gate.json"
PATH=${DAYMARK_RELEASE%/*}:$PATH
succeeds timed up --detach --enforce
start_gate
license_gpus
start_job 1 /dev/nvidia2
mkdir "$slice/train.service"
eventually "the service is permitted" job_is service:train.service permitted
for cgroup in ${job}1/step_0 train.service; do inside "$cgroup" keep_opening >>"$work/opened" & done
until_true test -s "$work/opened"

stop_gate
succeeds daymark down
PATH=$2:$PATH
start_gate
succeeds timed up --detach
start_job 2 /dev/nvidia1
opens "a new job opens only its own GPU" ${job}2 "1 ctl"
rmdir "$slice/${job}2"
before=$(gate_shows '[.jobs[].until]')
set_clock $((73 * 60 + 40))
eventually "the running jobs' permits are renewed" is_renewed
opens "and still open every GPU" ${job}1 "0 1 2 ctl"
same "those jobs were never refused or signalled" "0 1 2 ctl" "$(sort -u "$work/opened")"
same "or frozen" 0 "$(grep -cE '"(ended|frozen)"' "$DAYMARK_HOME/log/gate.log")"
# shellcheck disable=SC2119 # nothing was skipped
finish
