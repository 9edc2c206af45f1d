#!/usr/bin/env bash
# Slurm's gate on a real node: refusals before queueing and on the node, which stays free. slurm_gate.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
daymark=$2/daymark
plugin=$(dirname "$(dirname "$2")")/packaging/slurm/spank_gate.so
work=$(mktemp -d)
slurm=$work/slurm
export slurm_nodes="east west"
export DAYMARK_HOME=$work/home
. tests/program/checks.sh
. tests/program/slurm_node.sh
trap 'daymark down >/dev/null 2>&1; stop_slurm; rm -rf "$work"' EXIT
echo 0 >"$work/clock"
node_is_idle() { [ "$(sinfo -h -o %T)" = idle ]; }
runs() { timeout 60 "$@" && until_true node_is_idle; }
refused_with() { # TEXT COMMAND… : ends with a status, says so, and leaves the node as it was
  local text=$1 status
  shift
  timeout 60 "$@" >"$work/refusal" 2>&1
  status=$?
  cat "$work/refusal"
  [ $status != 0 ] && [ $status != 124 ] && grep -qF "$text" "$work/refusal" && until_true node_is_idle
}
fails() { ! "$@"; }
logged() { grep -q "$1" "$slurm/slurmctld.log"; }

[ "$(id -u)" = 0 ] || { finish "slurm gate: only root can start a node"; exit; }
command -v slurmctld slurmd sbatch >/dev/null || { finish "slurm gate: needs the package slurm-wlm"; exit; }

# A site's own script, which calls ours. Slurm reads it again when it has changed.
mkdir "$slurm"
calls=0
submit_script() { # SETTINGS [submit|nothing] : what it sets, and whether it asks
  cat >"$slurm/job_submit.lua" <<END
daymark = { home = "$DAYMARK_HOME", seconds = 20, holds = 0, $1 }
dofile("$PWD/packaging/slurm/job_submit.lua")
function slurm_job_submit(job, partitions, user)
  if "${2:-}" == "nothing" or job.name == "unasked" then return slurm.SUCCESS end
  return daymark.submit(job, partitions, user)
end
return slurm.SUCCESS
END
  calls=$((calls + 1))
  touch -d "+$calls seconds" "$slurm/job_submit.lua"
}
program="command = { \"$daymark\" }"
submit_script "$program"
for device in gpu{0,1} davinci{0..15}; do mknod -m 666 "$slurm/$device" c 1 5; done
printf '%s\n' "Name=gpu File=$slurm/gpu[0-1]" "Name=npu File=$slurm/davinci[0-15]" >"$slurm/gres.conf"
slurm_gres=gpu:2,npu:16 start_slurm JobSubmitPlugins=lua || {
  tail -n 5 "$slurm"/*.log
  finish "slurm gate: no node starts here"
  exit
}
on_node() { # OPTION… : the plugin's
  echo "optional $plugin command=$daymark home=$DAYMARK_HOME jobs=$work/jobs scripts=$PWD/packaging/slurm seconds=20 $*" >"$slurm/plugstack.conf"
}

# GPUs of a job, in every way that jobs name them.
cat >"$work/asked" <<'END'
#!/bin/sh
while [ "$1" != --chips ]; do shift; done
echo "$2" >>"$0.chips"
echo '{"verdict":"permitted"}'
END
chmod +x "$work/asked"
submit_script "command = { \"$work/asked\" }"
counts() { # GPUS OPTION… : 0 where nobody is asked
  local wanted=$1 got
  shift
  rm -f "$work/asked.chips"
  scancel "$(sbatch --parsable --hold --output /dev/null "$@" --wrap true 2>/dev/null)" 2>/dev/null
  got=$(cat "$work/asked.chips" 2>/dev/null || echo 0)
  [ "$got" = "$wanted" ] || { echo "$got"; return 1; }
}
while read -r gpus options; do
  # shellcheck disable=SC2086 # words
  check "$gpus GPUs by $options" counts "$gpus" $options
done <<'END'
0 --ntasks=2
0 --gres=gpu:0
1 --gres=gpu
2 --gres=gpu:2
2 --gres=gpu:h20:2
3 --gres=gpu:h20:2,gpu:a100:1
6 --gres=gpu:2 --nodes=3
6 --gres=gpu:2 --ntasks=6 --ntasks-per-node=2
16 --gpus=16 --nodes=2
5 --gpus=h20:2,a100:3
8 --gpus-per-node=4 --nodes=2
8 --gpus-per-task=2 --ntasks=4
8 --gpus-per-socket=2 --sockets-per-node=2 --nodes=2
3 --ntasks-per-gpu=2 --ntasks=6
2 --gres=gpu:2 --array=1-9
16 --gres=npu:8 --nodes=2
3 --gres=npu:910b:2,gpu
0 --gres=dcu:4
END
submit_script "command = { \"$work/asked\" }, gres = \"dcu\""
check "a GRES that the site names counts" counts 4 --gres=dcu:4
check "and the others don't" counts 0 --gres=gpu:2,npu:2

submit_script "command = { \"$work/asked\" }, holds = 60"
check "GPUs are asked about" counts 4 --gpus=4
check "an answer serves others who want no more" counts 0 --gpus=3
check "but nobody who wants more" counts 5 --gpus=5

# Chips that only observe refuse nothing, whether their governors live or not.
has_plugin=0
[ -e "$plugin" ] && has_plugin=1
up() { daymark --clock-file "$work/clock" up --detach --json "$@" >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }; }
submit_script "$program"
[ $has_plugin = 0 ] || on_node
up --chips simulated:2 --place 1.35,103.82
check "chips that observe permit a job" runs srun --gres=gpu:2 true
daymark down >/dev/null
check "and when they are silent" runs srun --gres=gpu:2 true
check "somebody was asked" fails logged "could not check"

# A licence for one chip at a time.
echo '{"validity_s": 604800, "allowance_teraops": 100000000000, "cluster_max": 1}' >"$DAYMARK_HOME/terms.json"
up --enforce
all_are() { daymark --clock-file "$work/clock" status --json 2>/dev/null | jq -e --arg state "$1" 'all(.chips[]; .state == $state)' >/dev/null; }
advance_clock 36h
check "licences are coming" all_are observing
advance_clock 37h
check "the chips are licensed" all_are licensed
check "a job within the licence runs" runs srun --gres=gpu:1 true
many="more GPUs than the licence allows in one cluster"
for submit in srun "sbatch --output /dev/null" salloc; do
  # shellcheck disable=SC2086 # words
  check "$submit: a job beyond it is refused" refused_with "$many" $submit --gres=gpu:2 "$work/asked"
  check "$submit: and told how much that is worth" grep -q "error: daymark: 2 GPUs: .*(L1, gate slurm; can be bypassed by" "$work/refusal"
done
submit_script "$program, language = \"zh-Hans\""
check "in another language" refused_with "许可允许的单一集群规模" srun --gres=gpu:2 true
submit_script "$program"
check "no such job was queued" [ -z "$(squeue --noheader --states all --name asked)" ]
check "NPUs count" refused_with "daymark: 16 GPUs: " srun --gres=npu:16 true
check "parts of one job count together" refused_with "$many" srun --gres=gpu:1 true : --gres=gpu:1 true
odd=$'a\'b"; touch '"$work/odd"$'\n$(touch '"$work/odd"')`touch '"$work/odd"'`'
check "a name stays a name" refused_with "$many" srun --job-name "$odd" --account "$odd" --comment "$odd" --gres=gpu:2 true
check "and runs nothing" [ ! -e "$work/odd" ]
job=$(sbatch --parsable --hold --output /dev/null --gres=gpu:1 --wrap true)
check "a queued job gets no more either" refused_with "Access/permission denied" scontrol update "jobid=$job" gres=gpu:2
check "but another name" scontrol update "jobid=$job" name=other
scancel "$job"

[ $has_plugin = 1 ] || { finish "slurm gate: the plugin was not built: libslurm-dev, and no sanitizer"; exit; }
# On the node, where nobody was asked before.
submit_script "$program" nothing
check "a job within the licence starts" runs srun --gres=gpu:1 true
check "a job without GPUs asks nobody" runs srun true
check "GPUs of all nodes count" refused_with "daymark: 2 GPUs: " srun --nodes=2 --gres=gpu:1 touch "$work/ran"
check "srun: tasks beyond it are refused" refused_with "$many" srun --ntasks=2 --overcommit --gres=gpu:2 touch "$work/ran"
check "said once" [ "$(grep -c "$many" "$work/refusal")" = 1 ]
check "variables change nothing" refused_with "$many" env SLURM_GPUS_ON_NODE=0 SLURM_STEP_GPUS= \
  srun --export=ALL,SLURM_GPUS_ON_NODE=0,SLURM_JOB_GPUS=,SLURM_STEP_GPUS=,SLURM_JOB_NUM_NODES=0 --gres=gpu:2 touch "$work/ran"
check "sbatch: a script is refused" refused_with "" sbatch --wait --output "$work/output" --export=ALL,SLURM_GPUS_ON_NODE=0 --gres=gpu:2 --wrap "touch $work/ran"
check "and told why" grep -q "$many.*(L1, gate slurm" "$work/output"
check "salloc: its steps are refused" refused_with "$many" salloc --gres=gpu:2 srun touch "$work/ran"
check "an NPU within the licence starts" runs srun --gres=npu:1 true
check "more NPUs than Daymark governs are refused, whatever the variables say" refused_with "daymark: 16 GPUs: " \
  srun --export=ALL,SLURM_GPUS_ON_NODE=0,SLURMD_NODENAME=none,SLURM_JOB_ID=1,DAYMARK_CHIPS_HERE=0 --gres=npu:16 touch "$work/ran"
sed -i s/^optional/required/ "$slurm/plugstack.conf"
check "the line of earlier releases still works" refused_with "$many" srun --gres=gpu:2 touch "$work/ran"
check "none of them ran" [ ! -e "$work/ran" ]

# A mock of the kernel gate's socket, which answers after the time that it is given.
gate_answers() { # SECONDS
  rm -f "$work/answered" "$work/jobs/gate.sock"
  python3 -c '
import pathlib, socket, sys, time
server = socket.socket(socket.AF_UNIX)
server.settimeout(60)
server.bind(sys.argv[1])
server.listen()
connection, _ = server.accept()
time.sleep(float(sys.argv[2]))
pathlib.Path(sys.argv[3]).touch()' "$work/jobs/gate.sock" "$1" "$work/answered" &
  gate=$!
  until_true test -S "$work/jobs/gate.sock"
}
on_node
gate_answers 1
check "a job without GPUs does not wait for the kernel gate" runs srun test ! -e "$work/answered"
check "every task of a GPU job does" runs srun --ntasks=2 --overcommit --gres=gpu:1 test -e "$work/answered"
wait $gate
check "a socket without a gate stops no job" runs srun --gres=gpu:1 true
on_node seconds=2
gate_answers 55
check "a gate that hangs delays a job only until the timeout" runs srun --gres=gpu:1 test ! -e "$work/answered"
check "and is logged" grep "the kernel gate did not answer" "$slurm"/slurmd.*.log
kill $gate

printf '%s\n' '#HTTP_PROXY=http://commented' 'HTTPS_PROXY="http://proxy.example:3128"' 'no_proxy=head' DAYMARK_OPTIONS=--enforce >"$work/defaults"
printf '#!/bin/sh\nenv | grep -i -e proxy -e options | sort >%s\n' "$work/variables" | install /dev/stdin "$work/printer"
on_node "command=$work/printer" "proxy_file=$work/defaults"
runs env HTTP_PROXY=http://from-the-user srun --gres=gpu:1 true 2>/dev/null
same "the check gets the services' proxy" $'HTTPS_PROXY=http://proxy.example:3128\nno_proxy=head' "$(LC_ALL=C sort "$work/variables")"
on_node

# Chips with a licence stay closed when their governors are dead.
daymark down >/dev/null
check "silent chips that were licensed permit nothing" refused_with "(L1, gate slurm" srun --gres=gpu:1 true
submit_script "$program"
check "nor before queueing" refused_with "(L1, gate slurm" srun --gres=gpu:1 true

# Nobody is there to ask: work goes on, unless the site is strict.
DAYMARK_HOME=$work/nowhere on_node
submit_script "command = { \"$work/nowhere\" }"
check "without Daymark jobs run" runs srun --gres=gpu:2 true
check "slurmctld's log says so" logged "could not check slurm:new:true with 2 GPUs, so it is accepted"
check "and slurmd's" grep -q "with 2 GPUs here starts unchecked: .*no installation" "$slurm"/slurmd.*.log
submit_script "command = { \"$work/nowhere\" }, strict = true"
check "where the site is strict, none is queued" refused_with "Could not check whether" srun --gres=gpu:2 true
submit_script "$program" nothing
DAYMARK_HOME=$work/nowhere on_node strict
check "and none starts" refused_with "Could not check whether" srun --gres=gpu:2 true

# Nobody waits for long.
printf '#!/bin/sh\nexec sleep 300\n' >"$work/asked"
submit_script "command = { \"$work/asked\" }, seconds = 1"
on_node "command=$work/asked" seconds=1
began=$SECONDS
check "a question without an answer ends" runs srun --gres=gpu:1 true
check "soon" [ $((SECONDS - began)) -lt 30 ]
check "and leaves no process" [ -z "$(pgrep -f "$work/asked")" ]
finish
