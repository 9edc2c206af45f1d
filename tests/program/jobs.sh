#!/usr/bin/env bash
# Jobs under `gate run` on two hosts, and one usage report for both. jobs.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/a DAYMARK_HOST_NAME=a DAYMARK_FAKE_NVML=$work/gpus DAYMARK_JOBS=$work/none
LD_LIBRARY_PATH=$(dirname "$(dirname "$2")")/fakes
export LD_LIBRARY_PATH
unset DAYMARK_CREDENTIAL CUDA_VISIBLE_DEVICES SLURM_JOB_ID
. tests/program/checks.sh
echo 0 >"$work/clock"
dm() { daymark --clock-file "$work/clock" "$@"; }
on_b() { DAYMARK_HOME=$work/b DAYMARK_HOST_NAME=b "$@"; }
trap 'touch "$work/end"; wait; on_b daymark down >/dev/null 2>&1; daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
for gpu in a b; do printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-$gpu" "serial $gpu" "watts 400" "busy 97"; done >"$DAYMARK_FAKE_NVML"
check "host a starts" dm up --detach || exit 1
check "host b joins" on_b dm up --detach --chips simulated:1 --join "$(dm up token --json | jq -r .token)" || exit 1
check "it is admitted" dm admit --all

cat >"$work/train.sh" <<END
#!/usr/bin/env sh
echo "\$DAYMARK_GPUS \${CUDA_VISIBLE_DEVICES-}" >"$work/\$1"
while [ -n "\${2-}" ] && [ ! -e "$work/end" ]; do sleep 0.1; done
END
chmod +x "$work/train.sh"
json 0 '.gpus == ["gpu0", "gpu1"] and .job == "train.sh"' gate run --json --world 16 -- "$work/train.sh" both ""
same "a job across hosts takes every GPU here" "gpu0,gpu1 GPU-a,GPU-b" "$(cat "$work/both")"
LOCAL_RANK=1 json 0 .status==0 gate run --json --world 2 -- "$work/train.sh" rank ""
same "one rank takes its own GPU and hides no other" "gpu1 " "$(cat "$work/rank")"
CUDA_VISIBLE_DEVICES=1 json 0 '.gpus == ["gpu1"]' gate run --json -- true
CUDA_VISIBLE_DEVICES=1 json 1 '.reason.name == "device_absent"' gate run --json --chip gpu0 -- true
json 2 .error gate run --json --gpus 3 -- true
json 2 .error gate run --json --gpus 2 --world 1 -- true
same "a log that cannot be opened gives one warning" 1 "$(dm gate run --log "$work/none/log" -- true 2>&1 | grep -c 'missing from the log')"
check "its job still runs" dm gate run --log "$work/none/log" -- true
same "a full log gives one warning" 1 "$(dm gate run --log /dev/full -- true 2>&1 | grep -c 'missing from the log')"

dm gate run --job one --account physics -- "$work/train.sh" one wait >/dev/null 2>&1 &
dm gate run --job two --account physics -- "$work/train.sh" two wait >/dev/null 2>&1 &
on_b dm gate run --job three --account physics -- "$work/train.sh" three wait >/dev/null 2>&1 &
eventually "the jobs start" test -s "$work/one" -a -s "$work/two" -a -s "$work/three"
same "simultaneous jobs get different GPUs" $'gpu0 GPU-a\ngpu1 GPU-b' "$(sort "$work/one" "$work/two")"
has_jobs() { daymark usage report --by job --json | jq -e --argjson wanted "$1" '$wanted - [.lines[].job] == []'; }
advance_clock 2m --step 30s
check "the jobs are recorded by name" has_jobs '["one", "two"]'
check "and so is that of the other host" on_b has_jobs '["three"]'
touch "$work/end"
wait

json 0 .file usage export --out "$work/a.proof"
on_b json 0 .file usage export --out "$work/b.proof"
json 3 '[.missing[].chip] == ["b/gpu0"] and (.simulated | not)' usage fleet "$work/a.proof"
json 0 ".complete and .simulated and .labels.unsigned == 0 and [.proofs[].hosts] == [[\"a\"], [\"b\"], []] and
  ([.chips[].totals.joules] | add) == .total.joules and any(.lines[]; [.program, .user, .account] == [\"train.sh\", \"$(id -un)\", \"physics\"])" \
  usage fleet "$work/a.proof" "$work/b.proof" "$work/a.proof"
json 0 '[.lines[].host] == ["b"]' usage fleet --by host --chip b/gpu0 "$work/b.proof"
flip_byte "$work/b.proof" 200
json 1 '.proofs[1].refused and (.missing | length) == 1' usage fleet "$work/a.proof" "$work/b.proof" --csv "$work/u.csv" --html "$work/u.html"
same "both files name the missing GPU" 2 "$(grep -l 'no proof for b/gpu0' "$work/u.csv" "$work/u.html" | wc -l)"

rm "$work/end"
on_b dm gate run -- "$work/train.sh" last wait >"$work/drained" 2>&1 &
eventually "the last job starts" test -s "$work/last"
check "host b stops" on_b daymark down
echo $(($(cat "$work/clock") + 172800000)) >"$work/clock.new" && mv "$work/clock.new" "$work/clock"
eventually "its permit ends" grep -q stopping: "$work/drained"
touch "$work/end"
wait
check "it was not stopped" grep -q "status 0 during its drain time" "$work/drained"
on_b json 1 '.detail | contains("Daymark is not running")' gate run --json -- true

# A GPU that was removed and released keeps its hours.
check "host a stops" daymark down
sed -i '7,$d' "$DAYMARK_FAKE_NVML"
check "it starts with one GPU" dm up --detach
succeeds dm chip retire gpu1
is_listed_alone() { dm status --json | jq -e '[.chips[].name] == ["gpu0"]'; }
eventually "the retired GPU leaves the list" is_listed_alone
json 0 'any(.lines[]; .chip == "gpu1" and .joules > 0)' usage report --by chip
json 0 '.records > 0' usage open --chip gpu1 --out "$work/old.proof"
json 0 .file usage export --out "$work/a.proof"
json 0 '.total.joules > 0' usage fleet --chip a/gpu1 "$work/a.proof"
finish
