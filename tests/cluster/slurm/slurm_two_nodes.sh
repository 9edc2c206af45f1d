#!/usr/bin/env bash
# Slurm jobs on two enforcing nodes: their size, their GPUs' numbers, a suspension and their hours.
# Usage: slurm_two_nodes.sh SOURCE_DIR PROGRAM_DIR [default]
# With `default`, Slurm has no PrologFlags, and only the suspension and the hours are checked.
# shellcheck disable=SC2016,SC2317,SC2119 # jobs expand quoted variables, checks.sh calls functions by name, and `finish` needs no reason
set -uo pipefail
cd "$1" || exit
. tests/kubernetes/common.sh
needs slurmctld slurmd srun jq ip cc
build=$(dirname "$(dirname "$2")")
plugin=$build/packaging/slurm/spank_gate.so
[ -e "$plugin" ] || skip "the SPANK plugin was not built"
unified=$(findmnt -n -o TARGET -t cgroup2 | head -n 1)
[ -n "$unified" ] || skip "needs cgroup v2"
isolate "$@"
. tests/cluster/slurm/namespace_nodes.sh
export LC_ALL=C
flags=PrologFlags=Contain
[ "${3:-}" != default ] || flags=

run() { timeout 60 srun --quiet "$@"; }
now() { echo $((EPOCHSECONDS + $(<"$work/clock") / 1000)); }
gate_is_closed() { daymark_on "$1" gate enforce --show --json | jq -e '.gate == "closed"'; } # NODE

submit_order() { # KIND OPTION… : for the first GPU of east
  fleet order draft "$@" --chip 1650011 --reason test --out "$work/$1.order" &&
    fleet order sign "$work/$1.order" --key "$work/fleet/law/keys/regulator.key" --key "$work/fleet/law/keys/maker.key" &&
    fleet order submit "$work/$1.order" && advance_clock 0s
}

# Afterwards, the licences allow three GPUs in a job, and a suspension begins in an hour.
prepare() {
  check "the cluster starts" start_cluster 3 "$flags" || return
  ! grep -q BPF_ "$work/east/gate.output" || skip "the kernel refuses the gate's program"
  advance_clock 2h
  check "a suspension is announced" submit_order suspend --for 48h || return
  advance_clock 71h --timeout 10m
  check "the gate of east is closed" until_true gate_is_closed east && check "and that of west" until_true gate_is_closed west
}

# No job is checked at submission here, so each node must find the size itself.
check_size() {
  local report='. /run/daymark/jobs/slurm-$SLURM_JOB_ID; cat /dev/nvidiactl 2>&1 | grep -q "No such device" &&
    echo $DAYMARK_CHIPS_HERE/$DAYMARK_CHIPS'
  same "a job with unequal halves at the limit opens GPUs on both nodes" "1/3 2/3" "$(run -N 2 --gpus=3 sh -c "$report" 2>&1 | sort | xargs)"
  for request in --gpus=4 --gpus-per-node=2; do
    until_true is_idle
    same "both nodes refuse $request" 2 "$(run -N 2 $request true 2>&1 | grep -c 'daymark: 4 GPUs: The job requests more')"
  done
}

# Prints the files that a vendor's runtime would use. It numbers the GPUs that it can open in the order of their PCI addresses.
install /dev/stdin "$work/runtime" <<'END'
#!/bin/bash
for file in nvidia{2,0,1}; do [[ $(cat /dev/$file 2>&1) != *"No such device"* ]] || files+=($file); done
for index in ${CUDA_VISIBLE_DEVICES//,/ }; do used+=${used:+,}${files[index]:-none}; done
[ "$ROCR_VISIBLE_DEVICES $GPU_DEVICE_ORDINAL" = "$CUDA_VISIBLE_DEVICES $CUDA_VISIBLE_DEVICES" ] || used=inconsistent
echo "$used"
END

uses() { # NODE FILES SRUN_OPTION…
  same "$1, ${*:3}" "$2" "$(run --nodelist "$1" --overcommit --label "${@:3}" "$work/runtime" 2>&1 | sort | cut -d ' ' -f 2- | xargs)"
}

check_numbering() {
  local node other
  until_true is_idle
  other=$(sbatch --parsable --output /dev/null -N 2 --gres=gpu:1 --wrap "touch $work/occupied; sleep 600")
  eventually "another job has the first GPU of each node" test -e "$work/occupied"
  for node in east west; do
    uses $node nvidia0 --gres=gpu:1
    uses $node "nvidia0 nvidia1" --ntasks=2 --gpus-per-task=1
    sbatch --quiet --output "$work/$node/batch" --nodelist $node --gres=gpu:2 --wrap "$work/runtime; srun $work/runtime; echo end"
    until_true grep -q end "$work/$node/batch"
    same "$node, a batch script and its step" "nvidia0,nvidia1 nvidia0,nvidia1 end" "$(xargs <"$work/$node/batch")"
  done
  uses east "nvidia1 nvidia0" --ntasks=2 --gres=gpu:2 --gpu-bind=map_gpu:2,1
  check "Daymark alone confines a job on east" refuses "Operation not permitted" run --nodelist east --gres=gpu:1 cat /dev/nvidia2
  check "the gate is opened" daymark_on east gate open --for 10m --reason test
  uses east nvidia0,nvidia1 --gres=gpu:2
  check "and closed again" daymark_on east gate open --end
  scancel "$other"
}

# The job runs nothing on west before and after its step. A node's /run is $work/NODE.
install /dev/stdin "$work/job" <<'END'
#!/bin/bash
pause() { touch "/run/$1"; while [ -e "/run/$1" ]; do sleep 0.1; done; }
pause before
srun bash -c 'trap "echo >>/run/signals" USR1; until [ -e /run/stop ]; do cat /dev/nvidia2 2>>/run/progress; sleep 0.1; done' || exit
pause after
END

works() { rm -f "$work/$1/progress" && until_true grep "No such device" "$work/$1/progress"; } # NODE
is_frozen() { grep -x "frozen 1" "$(cgroups_of "$1")"/system.slice/*/"job_$job"/step_0/user/cgroup.events; } # NODE
events_on() { jq -r --arg job "slurm:$job" 'select(.job == $job) | .event' "$work/$1/home/log/gate.log" | grep -vx refused | xargs; } # NODE
# After a job or a step has begun or ended, the meter needs a sample before the clock jumps.
pass_time() { advance_clock 11s && advance_clock "$1"; } # DURATION

check_suspension() {
  until_true is_idle
  job=$(sbatch --parsable --output "$work/output" --account physics -N 2 --gpus=3 "$work/job")
  check "a job starts on both nodes" until_true test -e "$work/east/before" || return
  began=$(now)
  pass_time 20m
  rm "$work/east/before"
  known_on_west=$([ -z "$flags" ] && now || echo "$began")
  check "it works on east" works east || return
  check "and on west" works west
  advance_clock 45m
  eventually "the task with the suspended GPU is asked to save its work" test -e "$work/east/signals"
  advance_clock 2m
  eventually "and is then frozen" is_frozen east
  advance_clock 30m
  check "the task on the other node continues" works west
  same "Slurm keeps the job" RUNNING "$(squeue -h -j "$job" -o %T)"
  check "the GPU is resumed" submit_order resume
  check "the frozen task works again" works east
  touch "$work"/{east,west}/stop
  eventually "the step succeeds" test -e "$work/east/after"
  pass_time 15m
  rm "$work/east/after"
  eventually "the job ends, and no node is drained" is_idle
  ended=$(now)
  pass_time 70m
  same "the gate of east stopped and resumed it once" "permitted ended asked frozen permitted thawed gone" "$(events_on east)"
  same "the gate of west never stopped it" "permitted gone" "$(events_on west)"
  same "and its task got no signal" "" "$(find "$work/west" -name signals)"
}

# Each of the job's GPUs is allocated from its start to its end, including the time in which it was frozen.
check_statement() {
  fleet usage statement --from "$(date -u -d "@$began" +%F)" --to "$(date -u -d "@$ended" +%F)" --account physics --by job,gpu \
    --out "$work/physics" --json >"$work/statement"
  same "the statement has the job's three GPUs" "east/gpu0 east/gpu1 west/gpu0" \
    "$(jq -r --arg job "slurm:$job" '.lines[] | select(.job == $job) | .gpu' "$work/statement" | sort | xargs)"
  check "each has its seconds" jq -e --argjson truth "{\"east\": $((ended - began)), \"west\": $((ended - known_on_west))}" \
    '[.lines[] | .gpu_seconds - $truth[.gpu[:4]]] | debug | length == 3 and all(fabs <= 20)' "$work/statement"
  local warnings=$((known_on_west != began))
  same "it says whether time is missing" $warnings "$(jq .summary "$work/statement" | grep -c PrologFlags)"
  same "and so does the node's report" $warnings "$(daymark_on west usage report 2>&1 | grep -c PrologFlags)"
}

if prepare; then
  [ -z "$flags" ] || { check_size; check_numbering; }
  check_suspension && check_statement
fi
finish
