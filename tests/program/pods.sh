#!/usr/bin/env bash
# The chips of all jobs, added up: register, gates, ranks of NCCL, and a stranger's judgement. pods.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
built=$(dirname "$(dirname "$2")")
work=$(mktemp -d)
export DAYMARK_HOME=$work/home
unset DAYMARK_CREDENTIAL DAYMARK_JOB SLURM_JOB_ID
. tests/program/checks.sh
echo 0 >"$work/clock"
clean() {
  daymark down >/dev/null 2>&1
  # shellcheck disable=SC2046 # one id a word
  kill $(jobs -p) 2>/dev/null
  wait 2>/dev/null
  rm -rf "$work"
}
trap clean EXIT
free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }
all_are() { daymark --clock-file "$work/clock" status --json | jq -e --arg state "$1" '[.chips[].state] == [$state, $state]'; }

# Two chips whose licences are for clusters of 384: they observe at first.
mkdir -p "$DAYMARK_HOME"
echo '{"validity_s": 604800, "allowance_teraops": 100000000000, "cluster_max": 384}' >"$DAYMARK_HOME/terms.json"
echo '{"validity": {"least": "1d", "most": "7d"}, "allowance_teraops": {"least": 1, "most": 100000000000}, "cluster": {"least": 1, "most": 384}}' >"$DAYMARK_HOME/rules.json"
daymark --clock-file "$work/clock" up --detach --enforce --chips simulated:2 --listen 127.0.0.1:7440 --place 1.35,103.82 --json >"$work/up" 2>"$work/err" || { cat "$work/up" "$work/err"; exit 1; }
check "they observe" until_true all_are observing

refused pod_nowhere pod list
json 2 '.error.name == "usage_wrong"' pod open --job a --chips 0
json 2 '.error.name == "usage_wrong"' pod open --job $'a\nb' --chips 1
json 2 '.error.name == "usage_wrong"' pod open --chips 1
refused pod_silent pod use "$work/nobody"
check "nothing was named by that" test ! -e "$DAYMARK_HOME/pods.json"

port=$(free_port)
serve() {
  : >"$work/serve.out" # or the wait below might read the line of the server before
  daymark --clock-file "$work/clock" pod serve --port "$port" >"$work/serve.out" 2>"$work/serve.log" &
  server=$!
  until_true grep -q socket "$work/serve.out"
}
check "the register begins" serve
refused folder_locked pod serve
json 0 '.register | endswith("pods/socket")' pod use "$DAYMARK_HOME/pods/socket"
json 0 '.chips == 500 and .together == 500 and .signed_by == 2' pod open --job trial --chips 500
json 0 '.verdict == "permitted"' gate ask --chips 900
json 0 '.verdict == "closed"' pod close --job trial
json 0 '.verdict == "closed"' pod close --job trial

# Their limits begin.
advance_clock 73h
check "they are licensed" all_are licensed
json 0 '.chips == 383 and .signed_by == 0' pod open --job slurm:1 --chips 383 --here 0
json 0 '.together == 384 and .signed_by == 1' pod open --job slurm:2 --chips 1
json 1 '.verdict == "refused" and .reason.name == "pod_sum" and .detail == "384 + 1 > 384"' pod open --job slurm:3 --chips 1
json 1 '.reason.name == "pod_other_size"' pod open --job slurm:1 --chips 8 --here 0
json 1 '.reason.name == "pod_sum"' gate ask --chips 1 --job slurm:3
json 0 '.verdict == "permitted"' gate ask --chips 383 --job slurm:1
json 0 '.chips == 384 and [.pods[].job] == ["slurm:1", "slurm:2"]' pod list
json 0 '.signed_by == 1' pod show --job slurm:2
refused pod_unknown pod show --job slurm:3
check "the denial names level and gate" grep -q "L1, gate pod" <(daymark --clock-file "$work/clock" pod open --job slurm:3 --chips 1 2>/dev/null)
check "also in Chinese" grep -q "所有作业合计" <(daymark --clock-file "$work/clock" --lang zh-Hans pod open --job slurm:3 --chips 1 2>/dev/null)

# A crash loses nothing, and stops no work before the notice period has passed.
kill -9 "$server"
{ wait "$server"; } 2>/dev/null
json 0 '.verdict == "permitted"' gate ask --job slurm:3
check "the register goes on" serve
json 0 '.chips == 384' pod list
json 0 '.verdict == "open"' pod renew --job slurm:1 --for 2d
advance_clock 25h
json 0 '[.pods[].job] == ["slurm:1"]' pod list

# Twenty jobs at once, and one place.
for i in $(seq 20); do daymark --clock-file "$work/clock" pod open --job "race:$i" --chips 1 --here 0 >"$work/race.$i" 2>/dev/null & racers[i]=$!; done
won=0
for i in $(seq 20); do wait "${racers[i]}" && won=$((won + 1)); done
check "one of twenty got the last place, not $won" test "$won" = 1
json 0 '.chips == 384' pod list

# Another host, by HTTP.
credential=$DAYMARK_HOME/pods/hosts.credential
check "its credential is secret" test "$(stat -c %a "$credential")" = 600
other() { DAYMARK_HOME=$work/other "$@"; }
other refused net_status pod use "http://127.0.0.1:$port"
other json 0 '.register | startswith("http")' pod use "http://127.0.0.1:$port" --credential "$credential"
other json 0 '.chips == 384' pod list
other json 1 '.reason.name == "pod_sum"' gate ask --chips 1 --here 0
other json 1 '.reason.name == "pod_sum"' pod open --job far --chips 1
daymark authority grant --dir "$DAYMARK_HOME/pods" --role monitor --out "$work/reader" >/dev/null 2>&1
other json 0 '.register | startswith("http")' pod use "http://127.0.0.1:$port" --credential "$work/reader"
other refused pod_reader pod close --job slurm:1
other json 0 '.register == null' pod use none

# What strangers make of it.
json 0 '.entries == 6' pod log --out "$work/first.pods"
json 0 '.verdict == "closed"' pod close --job slurm:1
json 0 '.entries == 7' pod log --names --out "$work/site.pods"
key=$DAYMARK_HOME/pods/register.pub
json 0 '.result == "verified" and .most_chips == 500 and .noted == 1 and .findings == []' verify "$work/site.pods" --signer "$key" --before "$work/first.pods"
json 0 '[.pods[].job] | contains(["slurm:1", "slurm:2"])' verify "$work/site.pods" --signer "$key"
json 3 '.result == "consistent" and ([.pods[].job] | unique == [null])' verify "$work/first.pods"
json 1 '.result == "refused" and [.findings[].name] == ["pod_exceeded"]' verify pods "$work/site.pods" --cluster 384
json 1 '.reason.name == "pod_other_log"' verify pods "$work/first.pods" --before "$work/site.pods"
json 1 '.reason.name == "pod_signer"' verify pods "$work/site.pods" --signer "$DAYMARK_HOME/law/keys/owner.pub"
cp "$work/site.pods" "$work/altered.pods" && flip_byte "$work/altered.pods" 400
json 1 '.result == "refused"' verify pods "$work/altered.pods"
json 1 '.reason.name == "pod_form"' verify pods "$work/clock"
refused file_not_opened verify pods "$work/none"
refused log_missing pod log --dir "$work/none" --out "$work/x"

# Communicators, loaded as NCCL loads its tuner.
plugin=$built/plugins/nccl/libnccl-tuner-daymark.so
export DAYMARK_RANKS=$work/ranks
nccl() { "$built/plugins/nccl/nccl_host" "$plugin" "$@" </dev/null 2>"$work/nccl.err" | tr '\n' ' '; } # VERSION RANKS… : prints the results
is() { [ "$1" = "$2" ] || { echo "expected '$2', got '$1'"; cat "$work/nccl.err"; return 1; }; }
for version in 2 3 4 5 6; do check "version $version, and nobody counts" is "$(nccl $version 8 9999)" "0 0 "; done
check "it is said once" test "$(grep -c "not counted" "$work/nccl.err")" = 1
daymark --clock-file "$work/clock" pod ranks >"$work/ranks.out" 2>"$work/ranks.log" &
check "the door opens" until_true grep -q "listening for rank counts" "$work/ranks.out"
json 0 '.chips == 1' pod list
for version in 2 3 4 5 6; do
  check "version $version: beyond the licence" is "$(DAYMARK_JOB=big nccl $version 383 384)" "0 5 "
  check "says why" grep -q "384 ranks is refused: big: .*gate nccl" "$work/nccl.err"
  check "version $version: a refused first communicator can be aborted" is "$(DAYMARK_JOB=big nccl $version 384 8)" "5 0 "
done
check "NCCL up to 2.20 finds no tuner" is "$(DAYMARK_JOB=big nccl 1 384)" ""
only_one() { daymark --clock-file "$work/clock" pod list --json | jq -e '.chips == 1'; }
check "processes that ended are forgotten" until_true only_one
# Many small communicators of one job: 47 processes of 8 ranks each, then one too many.
mkfifo "$work/hold"
exec 9<>"$work/hold"
for i in $(seq 47); do DAYMARK_JOB=parts "$built/plugins/nccl/nccl_host" "$plugin" 5 '8*8' <"$work/hold" >"$work/split.$i" 2>/dev/null 9>&- & done
all_formed() { [ "$(cat "$work"/split.* | wc -l)" = $((47 * 8)) ]; }
check "47 times 8 ranks form" until_true all_formed
check "none was refused" test "$(cat "$work"/split.* | sort -u)" = 0
json 0 '.chips == 377 and (.pods[] | select(.job == "parts") | .chips == 376 and .opened_by == "its ranks")' pod list
check "the next eight don't" is "$(DAYMARK_JOB=parts nccl 5 '8*8')" "0 0 0 0 0 0 0 5 "
check "ranks that no chip backs keep no other job out" is "$(DAYMARK_JOB=other nccl 5 8)" "0 "
exec 9>&-
check "they are forgotten" until_true only_one
json 0 '.running == false' down
finish
