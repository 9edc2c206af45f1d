#!/usr/bin/env bash
# No command overwrites a secret key or its own input. outputs.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
source=$(realpath "$1")
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DAYMARK_HOME=$work/home
. "$source/tests/program/checks.sh"
cd "$work" || exit
echo 0 >clock
keeps() { # FILE REASON COMMAND… : the command is refused, and the file is unchanged
  cp "$1" before
  json 3 ".error | .name == \"file_exists\" and (.text | contains(\"$2\"))" "${@:3}"
  check "daymark ${*:3} keeps $1" cmp before "$1" || cp before "$1"
}

# Every option whose help says that it writes. A new one that is not guarded fails here: add it to output_guard.cc.
daymark keygen owner >/dev/null
daymark man --out man >/dev/null
python3 - man >writers <<'PY'
import pathlib, re, sys
WRITES = re.compile(r"\b(write|append|save)\b|\bfile to create\b", re.I)
# These name a directory, an input or no file.
OTHERS = {"gpu show --proofs", "audit compare --before", "simulate log-load --batch", "audit compute check --stocktake", "up --hosts", "usage reconcile --node"}
for page in sorted(pathlib.Path(sys.argv[1]).glob("daymark-*.1")):
    text = page.read_text().replace("\\-", "-").split(".SH COMMANDS")[0]
    words = [word for word in re.search(r"^\.SH SYNOPSIS\n\.B daymark (.*)", text, re.M)[1].split() if word[0].isalpha()]
    for name, value, about in re.findall(r"^\.TP\n\.B (\S+)(.*)\n(.*)", text, re.M):
        is_option = name.startswith("-")
        if (value or not is_option) and WRITES.search(about) and " ".join([*words, name]) not in OTHERS:
            print(*words, *[name] * is_option)
PY
check "the options are found" test "$(wc -l <writers)" -ge 80
while read -ra words <&3; do keeps owner.key "secret key" "${words[@]}" owner.key; done 3<writers

# Every kind of secret, under every name.
chart=(fleet timing --svg)
ln -s owner.key symbolic && ln owner.key hard
for name in symbolic hard "$work/man/../owner.key"; do keeps owner.key "secret key" "${chart[@]}" "$name"; done
daymark authority grant --dir authority --role monitor --out credential >/dev/null 2>&1
openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out key.pem
printf '\x84\x76daymark-sealing-key-v1' >sealing.key
for name in credential key.pem sealing.key; do keeps "$name" "secret key" "${chart[@]}" "$name"; done
cp owner.key proof.entry
keeps proof.entry "secret key" log proof 00 --out proof

# Inputs, under every name.
cp /bin/true program
check "a job's log is not its program" grep -q "reads it" <(daymark gate run --log program -- ./program 2>&1)
printf 'serial,model\n1650123456789,H100\n' >list.csv
ln -s list.csv symbolic.csv && ln list.csv hard.csv
for name in list.csv ./list.csv symbolic.csv hard.csv; do
  keeps list.csv "reads it" fleet import list.csv --csv "$name"
  keeps list.csv "reads it" fleet import --csv list.csv "$name"
done
# shellcheck disable=SC2094 # The test names its standard input as the output on purpose.
keeps list.csv "reads it" fleet import - --csv list.csv <list.csv
keeps list.csv "reads it" chip attest --submodule gpu=list.csv --out list.csv
keeps clock "reads it" "${chart[@]}" clock
cp list.csv hall.list
keeps hall.list "reads it" stocktake new --list hall.list --out hall.challenge --replace
mkdir -p home/chips/gpu0 model
echo records >home/chips/gpu0/usage.records
keeps home/chips/gpu0/usage.records installation usage export --out home/chips/gpu0/usage.records
echo weights >model/weights
keeps model/weights "reads it" model sign model --key key.pem --out model/weights
keeps model/weights "reads it" model sign model --key key.pem --out model.sig --cache model/weights

# Earlier output is replaced, also in an input directory or if an argument has the same name.
for _ in 1 2; do
  succeeds daymark "${chart[@]}" home/chart.svg
  succeeds daymark fleet import list.csv --csv out.csv
  succeeds daymark model sign model --key key.pem --out model/model.sig --cache cache
  succeeds daymark maker ca --key owner.key --name root --out root
done
succeeds daymark "${chart[@]}" /dev/null
# shellcheck disable=SC2119
finish
