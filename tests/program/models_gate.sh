#!/usr/bin/env bash
# Code and models under the gate: what a job maps, and the signed model that a server is started with. models_gate.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home
unset DAYMARK_CREDENTIAL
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
has() { jq -es "$2" "$1"; } # FILE FILTER : over all lines

# Programs of our own: a shell that does what it is told, and one that nobody approved.
cp "$(readlink -f /bin/sh)" "$work/server"
cp "$(readlink -f /bin/sleep)" "$work/stranger"
server=$work/server
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$work/maker.pem" 2>/dev/null
openssl pkey -in "$work/maker.pem" -pubout -out "$work/maker.pub"
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 2>/dev/null | openssl pkey -pubout -out "$work/other.pub"
chmod 600 "$work/maker.pem"
mkdir "$work/llama"
echo '{}' >"$work/llama/config.json"
head -c 300000 /dev/urandom >"$work/llama/weights"
json 0 .bundle model sign "$work/llama" --key "$work/maker.pem" --out "$work/llama/model.sig"
json 0 '.verdict == "genuine" and (.statement | length == 64)' model verify "$work/llama" --bundle "$work/llama/model.sig" --key "$work/maker.pub"

# Lists: programs, what they are linked with, models by their bundles.
list=$work/programs.cbor
approve() { json 0 "$1" gate approve "${@:2}" --out "$list"; }
json 2 '.error.name == "usage_wrong"' gate approve --out "$list"
json 2 '.error.name == "usage_wrong"' gate approve --bundle "$work/llama/model.sig" --out "$list"
refused gate_program_not_found gate approve "$work/none" --out "$list"
refused file_not_opened gate approve --library "$work/none" --out "$list"
refused model_key gate approve --bundle "$work/llama/model.sig" --key "$work/other.pub" --out "$list"
check "nothing was written" test ! -e "$list"
approve '.programs == ["server", "llama"] and .libraries > 1' "$server" "$server" --with-libraries --bundle "$work/llama/model.sig" --key "$work/maker.pub"
check "sha256sum reads the libraries" sha256sum --check --quiet "$list.libraries"

# The installation observes first: lists that the user names count.
daymark --clock-file "$work/clock" up --detach --chips simulated:1 --place 1.35,103.82 --enforce --json >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
run=(gate run --json --programs "$list") # --json behind the program is an argument of its own
json 2 '.error.name == "usage_wrong"' gate run --json --mapped refuse -- "$server" -c true
json 0 '.verdict == "ran"' "${run[@]}" --mapped note --log "$work/note.log" --cache "$work/cache" -- "$server" -c "$work/stranger 1.5; :"
digest=$(sha256sum "$work/stranger" | cut -c 1-64)
check "what no list approves is noted once" has "$work/note.log" \
  "[.[] | select(.event == \"mapped\")] | map([.file, .digest, .reason]) == [[\"$work/stranger\", \"$digest\", \"gate_code_unlisted\"]]"
json 0 '.verdict == "ran"' "${run[@]}" --mapped note --log "$work/memory.log" -- "$(python3 -c 'import sys; print(sys.executable)')" -c "import ctypes, os, subprocess, time
file = ctypes.CDLL(None).memfd_create(b'hidden', 0)  # conda-forge's Python has no os.memfd_create.
os.write(file, open('$work/stranger', 'rb').read())
child = subprocess.Popen(['stranger', '50'], executable=f'/proc/self/fd/{file}', pass_fds=[file])
log = '$work/memory.log'
while child.poll() is None and not (os.path.exists(log) and '/memfd:hidden' in open(log).read()):
    time.sleep(0.1)
child.kill()"
check "a program without a file is noted" has "$work/memory.log" \
  "any(.[]; .file == \"/memfd:hidden\" and (.digest == \"$digest\" or .reason == \"gate_code_unread\"))"
check "digests are kept, for this user alone" test "$(stat -c %a "$work/cache/code.digests")" = 600
echo more >>"$list.libraries"
json 1 '.reason.name == "gate_libraries_other"' "${run[@]}" --mapped note -- "$server" -c true
approve '.libraries > 1' "$server" --with-libraries

# A job stands still for it, until a list approves it.
daymark gate run --programs "$list" --mapped refuse --log "$work/refuse.log" --pass-status -- "$server" -c "$work/stranger 3; exit 7" &
job=$!
check "it stands still" until_true has "$work/refuse.log" "any(.[]; .event == \"paused\" and .reason == \"gate_code_unlisted\" and .file == \"$work/stranger\")"
json 0 '.verdict == "ran"' gate run --json -- /bin/true
approve '.libraries > 1' "$server" "$work/stranger" --with-libraries
check "and goes on" until_true has "$work/refuse.log" 'any(.[]; .event == "resumed")'
wait $job
check "with nothing lost" test $? = 7

# A server starts with a signed model alone.
signed=(--model "$work/llama" --bundle "$work/llama/model.sig")
json 2 '.error.name == "usage_wrong"' "${run[@]}" "${signed[@]}" -- "$server" -c true
json 2 '.error.name == "usage_wrong"' "${run[@]}" --model "$work/llama" --key "$work/maker.pub" -- "$server" -c true
json 1 '.reason.name == "model_key"' "${run[@]}" "${signed[@]}" --key "$work/other.pub" -- "$server" -c true
signed+=(--key "$work/maker.pub")
json 0 '.model.files == 2 and .model.name == "llama"' "${run[@]}" "${signed[@]}" -- "$server" -c "cat $work/llama/config.json >$work/served"
check "it was served" grep -q '{}' "$work/served"
if [ "$(jq .model.read_only "$work/answer")" = true ]; then
  json 1 '.status != 0' "${run[@]}" "${signed[@]}" -- "$server" -c "echo x >$work/llama/config.json"
fi
check "others write as before" touch "$work/llama/new"
json 1 '.reason.name == "model_unlisted"' "${run[@]}" "${signed[@]}" -- "$server" -c true
rm "$work/llama/new"

# It stands still when somebody changes the model under it.
daymark gate run --programs "$list" "${signed[@]}" --log "$work/model.log" --pass-status -- "$server" -c "while [ ! -e $work/end ]; do sleep 0.1; done; exit 5; : $work/llama" &
job=$!
check "the server starts" until_true has "$work/model.log" 'any(.[]; .event == "started")'
cp "$work/llama/weights" "$work/weights"
echo more >>"$work/llama/weights"
check "it stands still with a changed model" until_true has "$work/model.log" 'any(.[]; .event == "paused" and .reason == "model_changed" and .file == "weights")'
cat "$work/weights" >"$work/llama/weights"
check "and goes on with the signed one" until_true has "$work/model.log" 'any(.[]; .event == "resumed")'
touch "$work/end"
wait $job
check "to its end" test $? = 5

# Once a policy binds, the chip asks for program and model.
state_is() { daymark --clock-file "$work/clock" status --chip gpu0 --json 2>/dev/null | jq -e "$1"; }
approve '.programs == ["server", "llama"]' "$server" --with-libraries --bundle "$work/llama/model.sig" --key "$work/maker.pub"
json 0 '.order | length == 64' order draft policy --programs "$list" --out "$work/p.order"
keys=$DAYMARK_HOME/law/keys
json 0 '.signatures == 2' order sign "$work/p.order" --key "$keys/owner.key" --key "$keys/regulator.key"
json 0 .logged_at order submit "$work/p.order"
check "the chip knows of it" until_true state_is '.announced[0].kind == "policy"'
advance_clock 36h
advance_clock 40h
check "it binds" state_is '.announced == [] and .state == "licensed"'
json 0 '.model.name == "llama"' "${run[@]}" "${signed[@]}" -- "$server" -c true
json 1 '.reason.name == "gov_program"' "${run[@]}" "${signed[@]}" -- /bin/true
cp "$list" "$work/policy.cbor"
cp "$list.libraries" "$work/policy.cbor.libraries"
approve '.programs == ["server", "stranger"]' "$server" "$work/stranger"
json 1 '.reason.name == "gov_program"' "${run[@]}" -- "$work/stranger" 0
json 0 '.verdict == "ran"' gate run --json --programs "$list" --programs "$work/policy.cbor" --mapped note --log "$work/own.log" -- "$server" -c "$work/stranger 1.5"
check "a list of one's own approves nothing" has "$work/own.log" "any(.[]; .event == \"mapped\" and .file == \"$work/stranger\")"
echo '{ }' >"$work/llama/config.json"
json 0 .bundle model sign "$work/llama" --key "$work/maker.pem" --out "$work/llama/model.sig"
json 1 '.reason.name == "gate_model_unlisted"' gate run --json --programs "$work/policy.cbor" "${signed[@]}" -- "$server" -c true
daymark --clock-file "$work/clock" gate run --programs "$work/policy.cbor" "${signed[@]}" -- "$server" -c true >"$work/answer" 2>/dev/null
check "the refusal says what it is worth" grep -q "gate model; can be bypassed by" "$work/answer"
finish
