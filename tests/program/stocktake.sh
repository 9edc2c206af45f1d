#!/usr/bin/env bash
# A stocktake from the papers to the judgement, over hosts without a GPU: some sign, for one a TPM vouches, a beacon times them.
#   stocktake.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
out=$work
slurm=$work/slurm
. script/demo-parts.sh
. tests/program/checks.sh
. tests/program/slurm_node.sh
end() { # demo-parts.sh ends what it began, and then this
  local status=$?
  [ ! -d "$slurm" ] || stop_slurm
  stop_all "$status"
}
trap end EXIT
unset DAYMARK_HALL DAYMARK_STOCKTAKE
fakes=$(dirname "$(dirname "$2")")/fakes
export DAYMARK_TPM=none DAYMARK_HOME=$work/home LD_LIBRARY_PATH=$fakes
echo 0 >"$work/clock"
port=$(free_base)

# Hosts whose GPUs are text files. Those of a simulated maker sign in confidential mode.
host() { # NAME MODE, then SERIAL or SERIAL=DEVICE of each GPU
  local one
  {
    printf '%s\n' "driver 570.86.15" "confidential $2"
    for one in "${@:3}"; do
      printf '%s\n' gpu "name NVIDIA H20" "serial ${one%%=*}" "uuid GPU-${one%%=*}" "pci 00000000:3B:00.0" "vbios 96.00.88.00.11" \
        "maker $work/maker GPU-${one##*=}"
    done
  } >"$work/$1.gpus"
}
at() { export DAYMARK_FAKE_NVML=$work/$1.gpus; } # HOST: the commands below run there
host signer on 1650001 1650002
host vouched off 1650003
host bare off 1650004
host thief on 1650005=1650001 # one that answered elsewhere, with another label
printf '%s\n' "Order 4711,," "Pos,Serial No.,Model" 1,1650001,H20 2,1650002,H20 3,1650003,H20 4,1650004,H20 5,1650005,H20 6,1650006,H20 >"$work/papers.csv"

daymark keygen jurong --out "$work/keys" --json >/dev/null
spawn jurong daymark --clock-file "$work/clock" beacon serve --key "$work/keys/jurong.key" --place 1.35,103.82 --listen "127.0.0.1:$((port + 10))"
# A busy machine delays the round trips, which makes a host seem far away. A radius of 0 leaves distance out of the verdicts.
json 0 '.accelerators == 6' stocktake new --list "$work/papers.csv" --title Spring --window 1h --hall North=1.35,103.82,0 --hall South=1.30,103.80,0 \
  --beacon "$work/keys/jurong.pub=1.35,103.82,127.0.0.1:$((port + 10))" --out "$work/hall.challenge"
answer=(stocktake answer "$work/hall.challenge")
wait_for grep -q . "$work/jurong.log"

# What each answer says it is worth, and why it is not worth more.
at signer
json 0 '.hall == "North" and ([.accelerators[].level] == ["L3", "L3"]) and (.beacons[0] | .km_most > 0 and (.km_most / .round_trip_ms | round) == 150 and .problem == null)' \
  "${answer[@]}" --host signer --hall north
check "it stands beside the challenge" [ -s "$work/hall.signer.answer" ]
at bare
json 0 '.accelerators[0] | .level == "L0" and .problem.name == "device_unsupported" and (.advice | any(contains("confidential mode")))' \
  "${answer[@]}" --host bare --hall South --out "$work/%N.answer"
check "named as Slurm names it" [ -s "$work/bare.answer" ]
at thief
mkdir "$work/answers"
json 0 '.accelerators[0].level == "L3"' "${answer[@]}" --host thief --hall South --out "$work/answers"
check "written into the folder" [ -s "$work/answers/hall.thief.answer" ]
tpm=()
if command -v swtpm >/dev/null; then
  mkdir "$work/tpm"
  swtpm_setup --tpm2 --tpmstate "$work/tpm" --pcr-banks sha256 >/dev/null 2>&1
  spawn tpm swtpm socket --tpm2 --tpmstate "dir=$work/tpm" --server "type=unixio,path=$work/t.sock" --ctrl "type=unixio,path=$work/t.sock.ctrl" \
    --flags not-need-init,startup-clear
  wait_for test -S "$work/t.sock.ctrl"
  tpm=(--tpm "swtpm:path=$work/t.sock" --tpm-key-out "$work/tpm.pub")
fi
at vouched
json 0 ".accelerators[0].level == \"$([ ${#tpm[@]} = 0 ] && echo L0 || echo L2)\"" "${answer[@]}" --host vouched --hall North "${tpm[@]}"

# The judgement: here at three levels, missing, and one key in two places.
judge=(stocktake judge "$work/hall.challenge" "$work"/*.answer --rehearsal-root "$work/maker.root.pem")
standing() { echo "([.accelerators[] | select(.serial == \"$1\") | .standing] | unique == [\"$2\"])"; }
level() { echo "([.accelerators[] | select(.serial == \"$1\") | .level] | unique == [\"$2\"])"; }
known=()
if [ ${#tpm[@]} != 0 ]; then
  known=(--tpm-key "$work/tpm.pub")
  json 1 "$(standing 1650003 unsigned) and $(level 1650003 L1) and any(.hosts[]; .tpm_certificate.name == \"stocktake_ek_missing\")" "${judge[@]}" "${known[@]}"
  json 1 "$(standing 1650003 unsigned)" "${judge[@]}"
fi
json 1 "$(standing 1650001 present) and $(level 1650001 L3) and $(standing 1650002 present) and $(standing 1650004 unsigned) and $(level 1650004 L0)
  and $(standing 1650005 missing) and $(standing 1650006 missing)" "${judge[@]}" "${known[@]}"
json 1 "$(standing 1650001 twice) and $(standing 1650002 present)" "${judge[@]}" "$work/answers"

# One GPU that fails in the middle, and a beacon that is gone, are named; the answer is written all the same.
host broken on 1650001 1650002 1650003
sed -i '/uuid GPU-1650002/a fails 15' "$work/broken.gpus"
echo "fails 15 maker" >>"$work/broken.gpus"
kill "${pid_of[jurong]}"
wait "${pid_of[jurong]}" 2>/dev/null
unset 'pid_of[jurong]'
at broken
json 0 '([.accelerators[] | [.serial, .level]] == [["1650001", "L3"], ["1650003", "L0"]]) and .left_out[0].name == "device_lost"
  and .accelerators[1].problem.name == "device_lost" and .beacons[0].problem != null' "${answer[@]}" --out "$work/answers/broken"
at signer
cp "$work/hall.signer.answer" "$work/measured"
json 0 '.beacons[0].problem != null' "${answer[@]}" --host signer --hall north
check "the measured answer is kept" cmp "$work/measured" "$work/hall.signer.answer.1"
mv "$work/hall.signer.answer.1" "$work/hall.signer.answer"
at broken
piped() { daymark stocktake answer - --out - <"$work/hall.challenge" >"$work/piped" && [ -s "$work/piped" ]; }
check "through a pipe, as by ssh" piped

# What is refused, with nothing written.
answer+=(--out "$work/none")
refused inspection_hall "${answer[@]}" --hall West
refused tpm_unreachable "${answer[@]}" --tpm "swtpm:path=$work/nowhere"
refused tpm_tcti "${answer[@]}" --tpm libother.so
refused stocktake_form stocktake answer "$work/papers.csv" --out "$work/none"
refused file_not_opened stocktake answer "$work/nothing.challenge"
json 2 '.error.name == "usage_wrong"' stocktake answer "$work/hall.challenge" --out -
json 2 .error stocktake answer
echo 7200000 >"$work/clock"
refused inspection_late "${answer[@]}"
json 0 .file "${answer[@]}" --anyway
rm "$work/none"
echo -60000 >"$work/clock"
refused inspection_early "${answer[@]}"
echo 0 >"$work/clock"
: >"$work/empty.gpus"
at empty
refused inspection_empty "${answer[@]}"
check "nothing was written" [ ! -e "$work/none" ]

# The service of a machine answers what appears in a folder: once, whatever else lies there.
at bare
export DAYMARK_STOCKTAKE=$work/asked
daymark --clock-file "$work/clock" up --detach >/dev/null 2>"$work/err" || cat "$work/err"
mkdir "$work/asked"
echo "half a chall" >"$work/asked/bad.challenge"
cp "$work/hall.challenge" "$work/asked/"
first=$work/asked/hall.$(uname -n).answer
check "a challenge that appears is answered" until_true [ -e "$first" ]
before=$(stat -c %y "$first")
kill -9 "$(pgrep -P "$(cat "$DAYMARK_HOME/process")" -f "host run")"
cp "$work/hall.challenge" "$work/asked/next.challenge"
check "and the next one after kill -9" until_true [ -e "$work/asked/next.$(uname -n).answer" ]
check "the first one once" [ "$(stat -c %y "$first")" = "$before" ]
check "the bad one is named" until_true grep -q 'bad.challenge: ' "$DAYMARK_HOME/log/host.log"
daymark down >/dev/null

# Over many nodes by Slurm: each writes an answer of its own name.
with_services || { finish "stocktake: a real Slurm node needs --all"; exit; }
[ "$(id -u)" = 0 ] || { finish "stocktake: only root can start a node of Slurm"; exit; }
command -v slurmctld slurmd srun >/dev/null || { finish "stocktake: needs the package slurm-wlm"; exit; }
start_slurm || { finish "stocktake: no node of Slurm starts here"; exit; }
mkdir "$work/shared"
cp "$work/hall.challenge" "$work/shared/"
check "srun" srun --ntasks-per-node 1 daymark stocktake answer "$work/shared/hall.challenge"
check "an answer for each node" ls "$work/shared/hall.$(uname -n).answer"
check "by the script" packaging/slurm/stocktake.sh "$work/shared/hall.challenge" --out "$work/answers/%N.slurm"
check "an answer in the folder" ls "$work/answers/$(uname -n).slurm"
finish
