#!/usr/bin/env bash
# Permits of jobs, kept in the kernel, with /dev/fuse in an accelerator's place: gate_enforce.sh SOURCE_DIR PROGRAM_DIR
# All jobs are in a control group of this script's making.
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_JOBS=$work/jobs
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
device=/dev/fuse
G=
enforcing=
clean() {
  [ -z "$enforcing" ] || kill -9 "$enforcing" 2>/dev/null
  daymark down >/dev/null 2>&1
  if [ -n "$G" ]; then
    echo 1 >"$G/cgroup.kill"
    for _ in $(seq 50); do find "$G" -depth -type d -exec rmdir {} + 2>/dev/null; [ -d "$G" ] || break; sleep 0.1; done
  fi
  rm -rf "$work"
}
trap clean EXIT

# Anybody is told what is wrong, before anything is touched.
gate=(gate enforce)
json 2 '.error.text | test("daymark up")' "${gate[@]}" --slice none.slice
json 2 .error "${gate[@]}" --off --show

mount=$(findmnt -n -o TARGET -t cgroup2 | head -1)
if [ "$(id -u)" != 0 ] || [ -z "$mount" ] || ! [ -c $device ] || ! mkdir "$mount/daymark-jobs-$$" 2>/dev/null; then
  finish "the gate needs root, control groups of version 2 and $device"
  exit
fi
G=$mount/daymark-jobs-$$
mkdir -p "$DAYMARK_JOBS" "$G/slurmstepd.scope" "$G/session.scope"
job() { echo "$G/slurmstepd.scope/job_$1"; }
note() { # NUMBER GPUS… : what Slurm's prolog leaves
  printf '%s\n' "SLURM_JOB_ID=$1" "SLURM_JOB_GPUS=$2" SLURM_JOB_USER=ada ${3:+"DAYMARK_CHIPS=$3"} >"$DAYMARK_JOBS/slurm-$1"
}
# As a user of the machine; the shell says why it can't.
opens() { # GROUP
  # shellcheck disable=SC2016 # the inner shells' own
  bash -c 'echo $$ >"$1/cgroup.procs"; exec setpriv --reuid 65534 --clear-groups bash -c "exec 3<$2"' _ "$1" $device 2>"$work/why"
}
# shellcheck disable=SC2317 # called by name
refuses() { ! opens "$1" && grep -q "Operation not permitted" "$work/why"; }

daymark --clock-file "$work/clock" up --detach --json --chips simulated:2 >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
json 3 '.error.name == "enforce_group"' "${gate[@]}" --slice none.slice
json 3 '.error.name == "enforce_device"' "${gate[@]}" --slice "$G" --devices nvidia0
echo '{"frezee": true}' >"$DAYMARK_HOME/gate.json"
json 3 '(.error.name == "permits_settings") and (.error.text | test("frezee. is not a known field"))' "${gate[@]}" --slice "$G"
json 3 '.error.name == "file_not_opened"' "${gate[@]}" --slice "$G" --settings "$work/none.json"
json 1 '.gate == "none"' "${gate[@]}" --show --slice "$G"

echo '{"permit": "12s", "drain": "1s", "always": ["typo"]}' >"$DAYMARK_HOME/gate.json"
begin() {
  daymark --clock-file "$work/clock" "${gate[@]}" --slice "$G" --devices 10:229 2>>"$work/log" &
  enforcing=$!
}
shown() { daymark --clock-file "$work/clock" "${gate[@]}" --show --slice "$G" --json 2>/dev/null | jq -e "$1" >/dev/null; }
begin
began_or_ended() { shown .gate || ! kill -0 "$enforcing" 2>/dev/null; }
until_true began_or_ended
if grep -q "BPF_.*The kernel refused" "$work/log"; then
  finish "the kernel takes no programs here: $(grep -m 1 BPF_ "$work/log" | head -c 200)"
  exit
fi

# By default chips only observe, and the gate refuses nothing.
check "it begins open" until_true shown '.gate == "open" and .devices == ["10:229"]'
check "nobody is refused" opens "$G/session.scope"
json 3 '.error.name == "permits_running"' "${gate[@]}" --slice "$G" --devices 10:229
json 3 '.error.name == "permits_running"' "${gate[@]}" --off --slice "$G"

# Chips that are to limit do so after their notice, and the gate closes by itself.
daymark down >/dev/null
check "it stays open while nobody answers" opens "$G/session.scope"
daymark --clock-file "$work/clock" up --enforce --detach --json >"$work/enforced" 2>/dev/null
note 7 0
mkdir "$(job 7)"
permitted() { shown "[.jobs[] | select(.state == \"permitted\") | .job] | index(\"slurm:$1\") != null"; }
check "a job has its permit before" until_true permitted 7

# The dry run sees the licence that is still in its notice period, and processes outside jobs.
note 6 1 3
mkdir "$(job 6)"
# shellcheck disable=SC2016 # the inner shell's own
bash -c 'echo $$ >"$0/cgroup.procs"; exec sleep 1000 3<"$1"' "$G/session.scope" $device &
holder=$!
until_true test -e /proc/$holder/fd/3
json 1 "any(.warnings[]; test(\"typo\")) and [.workloads[] | select(.verdict != \"unguarded\") | [.verdict, (.workload | sub(\".*/\"; \"\")), .reason.name, .processes[].process]] ==
  [[\"frozen\", \"slurm:6\", \"gov_cluster\"], [\"refused\", \"session.scope\", null, $holder], [\"permitted\", \"slurm:7\", null]]" \
  "${gate[@]}" --dry-run --slice "$G" --devices 10:229
kill $holder
rmdir "$(job 6)"
all_are() { daymark --clock-file "$work/clock" status --json 2>/dev/null | jq -e --arg state "$1" '[.chips[].state] | unique == [$state]' >/dev/null; }
advance_clock 36h
check "they still observe" all_are observing
advance_clock 37h
check "they limit" all_are licensed
check "it is closed" shown '.gate == "closed"'
check "the job opens its accelerator" until_true opens "$(job 7)"
check "others are refused" refuses "$G/session.scope"
wait_for_gate() { python3 -c 'import socket, sys; s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]); s.recv(1)' "$DAYMARK_JOBS/gate.sock"; }
note 8 1
mkdir "$(job 8)"
check "the scheduler can wait for the gate" wait_for_gate
check "and the new job opens its accelerator at the first attempt" opens "$(job 8)"
note 5 1 && echo SLURM_JOB_SLUID=sEKNKTV3WPV500 >>"$DAYMARK_JOBS/slurm-5"
mkdir "$G/slurmstepd.scope/sEKNKTV3WPV500"
check "a job of Slurm 26.05 is found by its SLUID" until_true permitted 5
rmdir "$G/slurmstepd.scope/sEKNKTV3WPV500"
note 4 ""
mkdir "$(job 4)" "$(job 3)" && wait_for_gate
check "a job without GPUs is refused" refuses "$(job 4)"
check "and so is one that the prolog has not recorded" refuses "$(job 3)"
inside() { # NUMBER COMMAND… : in a job's control group, as root
  # shellcheck disable=SC2016 # the inner shell's own
  bash -c 'echo $$ >"$0/cgroup.procs"; exec "$@"' "$(job "$1")" "${@:2}"
}
inside 7 daymark --clock-file "$work/clock" gate run --pass-status -- /bin/sh -c 'exit 7' 2>/dev/null
check "a program that asks for itself runs under its job's permit" test $? = 7
note 9 0,1 3
mkdir "$(job 9)"
check "one beyond the licence does not" refuses "$(job 9)"

# Who was refused is in the chips' ledgers, with process and user.
counted() {
  advance_clock 1m
  daymark usage report --by job --json 2>/dev/null >"$work/usage"
  jq -e '.proven and ([.refused[] | select(.device == "10:229" and .user == "nobody" and .process > 1 and .times == 1)] | length >= 2)' "$work/usage" >/dev/null
}
check "the report names the refused" until_true counted
check "by their groups" jq -e '[.refused[].group] | any(endswith("/session.scope"))' "$work/usage"
check "and has no hours of theirs" jq -e '[.lines[].job] | all(startswith("refused") | not) and contains(["slurm:7"])' "$work/usage"
check "for people, too" bash -c 'daymark usage report | grep -q "^Refused attempts to open a GPU: [0-9]"'

# A permit that ends: the work is asked to save, and halted until there is one again.
bash -c 'trap "touch $0/saved" USR1; while :; do date +%s%N >$0/beat; sleep 0.05; done' "$work" &
echo $! >"$(job 7)/cgroup.procs"
bash -c 'sleep 1000' &
deaf=$!
echo $deaf >"$(job 7)/cgroup.procs"
check "the work listens" until_true test -e "$work/beat"
daymark down >/dev/null
frozen() { grep -q "frozen 1" "$(job 7)/cgroup.events"; }
check "without a governor its permit ends, and it is halted" until_true frozen
check "after it was asked to save" test -e "$work/saved"
check "which ended nobody that does not listen" kill -0 $deaf
check "and others are refused still" refuses "$G/session.scope"
check "a job without GPUs is not frozen" grep -q "frozen 0" "$(job 4)/cgroup.events"

# Root opens the gate in an emergency, while no other part of Daymark is running.
thawed() { grep -q "frozen 0" "$(job 7)/cgroup.events"; }
shows() { daymark --clock-file "$work/clock" "${@:2}" --json >"$work/shown"; jq -e "$1" "$work/shown"; } # FILTER ARGUMENT…
eventually "the status reports frozen jobs" shows 'any(.problems[]; .text | test("has frozen"))' status
json 3 '.error.name == "net_unreachable"' "${gate[@]}" --dry-run --slice "$G" --devices 10:229
json 2 .error gate open --slice "$G"
json 2 '.error.text | test("24h")' gate open --for 2d --slice "$G"
json 0 .recorded gate open --for 2s --slice "$G"
check "a frozen job continues" until_true thawed
check "the kernel ends the opening" until_true refuses "$G/session.scope"
check "and the job is frozen again" until_true frozen
json 0 .recorded gate open --for 1h --reason "no <governor>" --slice "$G"
check "everyone can open the device" opens "$G/session.scope"
json 0 '.verdict == "permitted"' gate ask --chips 99
daymark --clock-file "$work/clock" up --detach --json >/dev/null 2>&1
eventually "the status and the authority show it" shows '[.problems[] | select(.check == "gate")] | length == 2' status
eventually "the authority keeps the reason" shows 'tostring | contains("no <governor>")' chip show gpu1
in_ledgers() {
  advance_clock 1m
  shows '.proven and ([.gate_openings[] | select(.reason == "no <governor>") | .chip] | sort == ["gpu0", "gpu1"])' usage report
}
eventually "each GPU's ledger has it" in_ledgers
json 0 .ended gate open --end --slice "$G"
check "the gate is closed again" refuses "$G/session.scope"
eventually "and nothing is reported any more" shows '[.problems[] | select(.check == "gate")] == []' status
check "it goes on with its next permit" until_true permitted 7
check "and is not frozen" until_true thawed
check "each step is in the log" jq -es '[.[] | select(.job == "slurm:7") | .event] | contains(["permitted", "ended", "asked", "frozen", "thawed"])' "$DAYMARK_HOME/log/gate.log"

# All are killed at once: the kernel closes when the last permit is over.
check "it opens" until_true opens "$(job 8)"
kill -9 $enforcing "$(cat "$DAYMARK_HOME/process")"
{ wait $enforcing; } 2>/dev/null
enforcing=
sleep 12.2
check "nobody is left to renew" refuses "$(job 8)"
touch -d '2 minutes ago' "$DAYMARK_HOME/gate/state.json"
check "the status says so" shows 'any(.problems[]; .text | test("gate enforce. is not running"))' status

# A restart of everything does nothing to work whose permit outlasts it.
echo '{"permit": "5m", "drain": "1s"}' >"$DAYMARK_HOME/gate.json"
restart() {
  daymark down >/dev/null 2>&1
  begin
  daymark --clock-file "$work/clock" up --detach --json >/dev/null 2>&1
}
end_gate() {
  kill -9 "$enforcing"
  { wait "$enforcing"; } 2>/dev/null
  enforcing=
}
restart
check "it has a long permit" until_true opens "$(job 7)"
rm "$work/beat"
check "and works" until_true test -e "$work/beat"
rm "$work/saved"
end_gate
restart
check "it goes on after a restart" until_true permitted 7
check "untouched" test ! -e "$work/saved"
end_gate

daymark --clock-file "$work/clock" "${gate[@]}" --observe --slice "$G" --devices 10:229 2>>"$work/log" &
enforcing=$!
check "--observe opens the gate although the GPUs are licensed" until_true opens "$G/session.scope"
end_gate

json 0 .recorded gate open --for 1h --slice "$G"
json 0 '.gate == "none" and (.taken_off | length) == 1' "${gate[@]}" --off --slice "$G"
check "without the gate it is open" opens "$G/session.scope"
eventually "its opening has ended with it" shows '[.problems[] | select(.check == "gate")] == []' status
json 0 '.ended == false' gate open --end --slice "$G"
json 1 '.gate == "none"' "${gate[@]}" --show --slice "$G"

# The kubelet creates its slice after the gate has started. In a cgroup namespace, the default slices are below this test's cgroup.
mkdir -p "$G/node/system.slice" "$work/cgroups"
echo '{}' >"$DAYMARK_HOME/gate.json"
# shellcheck disable=SC2016 # the inner shells' own
bash -c 'echo $$ >"$0/cgroup.procs"; exec unshare --cgroup --mount "$@"' "$G/node" \
  bash -c 'umount -l -a -t cgroup2 && mount -t cgroup2 none "$0" && exec "$@"' "$work/cgroups" \
  daymark --clock-file "$work/clock" "${gate[@]}" --devices 10:229 2>>"$work/log" &
enforcing=$!
check "a default slice is guarded" until_true refuses "$G/node/system.slice"
until_true wait_for_gate
mkdir "$G/node/kubepods.slice" && wait_for_gate
check "and so is one that appears later" refuses "$G/node/kubepods.slice"
end_gate
finish
