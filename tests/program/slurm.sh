#!/usr/bin/env bash
# Slurm's prolog and epilog on a real node: they note each job for the meter, and nothing makes them fail one. slurm.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
fakes=$(dirname "$(dirname "$2")")/fakes
work=$(mktemp -d)
slurm=$work/slurm
kit=$PWD/packaging/slurm
. tests/program/checks.sh
. tests/program/slurm_node.sh
export DAYMARK_HOME=$work/home DAYMARK_JOBS=$work/jobs
trap 'daymark down >/dev/null 2>&1; stop_slurm; umount "$work/small" 2>/dev/null; rm -rf "$work"' EXIT
is() { [ "$1" = "$2" ] || { echo "expected '$2', got '$1'"; return 1; }; }

# Without Slurm: what its environment may hold. The status is 0, always.
run() { env -i "$@"; }
jobs=$work/jobs
note() { cat "$jobs/slurm-$1" 2>/dev/null; }
check "a note for a job" run DAYMARK_JOBS="$jobs" SLURM_JOB_ID=7 SLURM_JOB_SLUID=sEKNKTV3WPV500 SLURM_JOB_USER=ada "$kit/prolog.sh"
check "holds what is known" is "$(note 7)" $'SLURM_JOB_ID=7\nSLURM_JOB_SLUID=sEKNKTV3WPV500\nSLURM_JOB_USER=ada\nDAYMARK_CHIPS_HERE=0'
check "a value of two lines" run DAYMARK_JOBS="$jobs" SLURM_JOB_ID=8 SLURM_JOB_ACCOUNT=$'a\nSLURM_JOB_USER=root' "$kit/prolog.sh"
check "stays one line" is "$(note 8)" $'SLURM_JOB_ID=8\nSLURM_JOB_ACCOUNT=a SLURM_JOB_USER=root\nDAYMARK_CHIPS_HERE=0'
check "a part of a larger job" run DAYMARK_JOBS="$jobs" SLURM_JOB_ID=8 SLURM_JOB_GPUS=0-2,7 SLURM_JOB_NUM_NODES=3 "$kit/prolog.sh"
check "tells how many GPUs work together" is "$(note 8 | tail -n 2)" $'DAYMARK_CHIPS=12\nDAYMARK_CHIPS_HERE=4'
ln -s "$kit/prolog.sh" "$work/linked"
check "a link to the prolog" run DAYMARK_JOBS="$jobs" SLURM_JOB_ID=8 SLURM_JOB_GPUS=1 "$work/linked"
check "counts too" is "$(note 8 | tail -n 1)" DAYMARK_CHIPS_HERE=1
for script in prolog epilog; do
  check "$script: no variable at all" run "$kit/$script.sh"
  check "$script: a number that is a path" run DAYMARK_JOBS="$jobs" SLURM_JOB_ID=../../x "$kit/$script.sh"
  check "$script: no folder can be there" run DAYMARK_JOBS=/dev/null/jobs SLURM_JOB_ID=9 "$kit/$script.sh"
done
ln -s "$work/elsewhere" "$jobs/.slurm-9"
check "a link in its way" run DAYMARK_JOBS="$jobs" SLURM_JOB_ID=9 "$kit/prolog.sh"
check "is not followed" [ ! -e "$work/elsewhere" ]
mkdir "$work/small"
if mount -t tmpfs -o size=4k daymark-test "$work/small" 2>/dev/null; then
  head -c 8192 /dev/zero >"$work/small/fill" 2>/dev/null
  check "a full disk" run DAYMARK_JOBS="$work/small" SLURM_JOB_ID=9 "$kit/prolog.sh"
  check "takes no half note" [ ! -e "$work/small/slurm-9" ]
fi
check "the note goes" run DAYMARK_JOBS="$jobs" SLURM_JOB_ID=7 "$kit/epilog.sh"
check "and others stay" is "$(cd "$jobs" && echo slurm-*)" "slurm-8 slurm-9"
rm "$jobs"/slurm-*

with_services || { finish "slurm: a real Slurm node needs --all"; exit; }
[ "$(id -u)" = 0 ] || { finish "slurm: only root can start a node"; exit; }
command -v slurmctld slurmd sbatch >/dev/null || { finish "slurm: needs the package slurm-wlm"; exit; }
# Slurm hands its scripts no variable but its own.
for script in prolog epilog; do
  printf '#!/bin/sh\nDAYMARK_JOBS=%s exec %s/%s.sh\n' "$jobs" "$kit" $script >"$work/$script"
  chmod +x "$work/$script"
done
start_slurm "Prolog=$work/prolog" "Epilog=$work/epilog" PrologFlags=Alloc JobCompType=jobcomp/filetxt "JobCompLoc=$work/completed" || {
  tail -n 5 "$slurm"/*.log
  finish "slurm: no node starts here"
  exit
}
submit() { # ARGUMENT… : a job that ends when $work/go is there; prints its number
  sbatch --parsable --output /dev/null "$@" --wrap "until [ -e $work/go ]; do sleep 0.1; done"
}
state() { scontrol show job "$1" | grep -o 'JobState=[A-Z]*'; }
ended() { [[ $(state "$1") == JobState=COMPLETED ]]; }
node_idle() { is "$(sinfo -h -o %T)" idle; }

job=$(submit --gres=gpu:2 --account physics)
check "a job begins with its note" until_true [ -e "$jobs/slurm-$job" ]
wanted="SLURM_JOB_ID=$job
SLURM_JOB_USER=$(id -un)
SLURM_JOB_ACCOUNT=physics
SLURM_JOB_PARTITION=main
SLURM_JOB_GPUS=0,1
DAYMARK_DEVICES=$slurm/gpu0,$slurm/gpu1
DAYMARK_CHIPS=2
DAYMARK_CHIPS_HERE=2
DAYMARK_NODE_GPUS=$slurm/gpu0,$slurm/gpu1
DAYMARK_PROLOG=alloc"
check "which says whose it is and what it holds" is "$(note "$job")" "$wanted"
echo 0 >"$work/clock"
printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-a" "watts 74" gpu "name NVIDIA H20" "uuid GPU-b" "watts 74" >"$work/gpus"
check "a meter starts" env "LD_LIBRARY_PATH=$fakes" "DAYMARK_FAKE_NVML=$work/gpus" daymark --clock-file "$work/clock" up --detach
advance_clock 3m --step 1m
counted() {
  daymark usage report --by job,user,account --json | jq -e --arg job "slurm:$job" --arg user "$(id -un)" \
    '.lines | any(.job == $job and .user == $user and .account == "physics")'
}
check "its hours count for the job" counted
touch "$work/go"
check "the job succeeds" until_true ended "$job"
check "its note goes" until_true [ ! -e "$jobs/slurm-$job" ]
check "the node is free" until_true node_idle

# A statement agrees with Slurm's own accounting. Slurm counts whole seconds, and starts the prolog and the epilog a little later.
# The GPUs are free for a minute in between, because the meter records no holder for less than ten seconds.
declare -A gpus_of=()
run_job() { gpus_of[$(sbatch --parsable --output /dev/null --account "$1" --gres="gpu:$2" --wrap "sleep $3")]=$2; } # ACCOUNT GPUS SECONDS
await_jobs() {
  for job in "${!gpus_of[@]}"; do check "job $job succeeds" until_true ended "$job"; done
  until_true node_idle
  advance_clock 0s
  advance_clock 1m
}
await_jobs
run_job biology 2 12
await_jobs
run_job climate 1 24
run_job biology 1 12
await_jobs
daymark usage statement --from "$(date -u -d yesterday +%F)" --to "$(date -u -d tomorrow +%F)" --by job,user,account,partition --out "$work/statement" \
  --json >"$work/statement.json"
accounted() { sed -nE "/^JobId=$job /s/.* $1=([^ (]*).*/\1/p" "$work/completed"; } # FIELD
for job in "${!gpus_of[@]}"; do
  elapsed=$(($(date -d "$(accounted EndTime)" +%s) - $(date -d "$(accounted StartTime)" +%s)))
  check "job $job has Slurm's $elapsed s on each GPU" jq -e --arg job "slurm:$job" --argjson elapsed "$elapsed" --argjson gpus "${gpus_of[$job]}" \
    --arg names "$(accounted UserId) $(accounted Account) $(accounted Partition)" '[.lines[] | select(.job == $job)]
    | map([.user, .account, .partition] | join(" ")) == [$names] and (.[0].gpu_seconds / $gpus - $elapsed | . > -6 and . < 6)' "$work/statement.json" ||
    cat "$work/completed" "$work/statement.csv"
done

rm -rf "$jobs"
: >"$jobs"
job=$(submit --gres=gpu:1)
check "where no note can be written, a job succeeds all the same" until_true ended "$job"
check "and the node stays" until_true node_idle
finish
