#!/usr/bin/env bash
# The rehearsal of a governed supernode with two nodes: its answers, its files, its proof in other hands, and what it leaves alone. supernode.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export TMPDIR=$work/tmp
mkdir "$TMPDIR"
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
clean() { [ -z "$(ls -A "$TMPDIR")" ]; }
echo 0 >"$work/clock"

# The story: every promise is kept, and told.
json 0 '.verdict == "kept" and .chips == 16 and (.steps | length) == 12 and all(.steps[]; .verdict == "kept")' \
  demo --supernode --nodes 2 --out "$work/out"
proof=$work/out/supernode.proof
check "a page that fetches nothing" bash -c "! grep -E '<script|https?:' '$work/out/supernode.html'"
check "nothing else is left" clean
plain() { daymark demo --nodes 2 --out "$work/out" >"$work/plain"; }
check "the same without the word, over its own files" plain
check "a line for each step, and two for the files" test "$(wc -l <"$work/plain")" = 14
check "the command that it names holds" bash -c "$(sed -n 's/^To verify the proof, run: //p' "$work/plain")"
trust=$(sed -n 's/^To verify the proof, run: .*--trust //p' "$work/plain")

# The proof in other hands.
json 0 '.verdict == "verified" and .chips == 17 and .cluster_max == 16 and .pods.most_chips == 16 and .moments[-2].states.suspended == 8' \
  verify supernode "$proof" --trust "$trust"
json 3 '.verdict == "consistent"' verify supernode "$proof"
json 1 '.reason.name == "bundle_trust"' verify supernode "$proof" --trust "$(printf '0%.0s' {1..64})"
{ head -c 90000 "$proof"; printf 'zzzz'; tail -c +90005 "$proof"; } >"$work/altered"
json 1 '.verdict == "refused"' verify supernode "$work/altered" --trust "$trust"
json 1 '.verdict == "refused"' verify supernode "$work/clock" --trust "$trust"
json 2 '.error.name == "usage_wrong"' verify supernode "$proof" --trust 12
refused file_not_opened verify supernode "$work/none"

# Wrong use, and folders that it can't have.
for nodes in 0 1 49 -3 many; do json 2 '.error.name == "usage_wrong"' demo --nodes "$nodes" --out "$work/out"; done
echo "somebody's notes" >"$work/out/supernode.html"
refused supernode_folder demo --nodes 2 --out "$work/out"
check "they are left alone" grep -q "somebody's notes" "$work/out/supernode.html"
touch "$work/file"
refused file_not_written demo --nodes 2 --out "$work/file"
refused file_not_written demo --nodes 2 --out /dev/null/x
TMPDIR=$work/none refused file_not_written demo --nodes 2 --out "$work/new"
check "no folder was made for nothing" test ! -e "$work/new"

# Stopped in the middle, by hand or because nobody reads any more.
check "the first line is enough" test "$(daymark demo --nodes 2 --out "$work/new" 2>/dev/null | head -1 | wc -l)" = 1
check "nothing is left of it" clean
daymark demo --out "$work/new" >"$work/told" 2>"$work/err" &
begun() { for _ in $(seq 200); do clean || return 0; sleep 0.1; done; return 1; }
check "it begins" begun
sleep 1
kill -INT $!
wait $!
check "one sentence, exit 3" test "$? $(wc -l <"$work/err")" = "3 1"
check "nothing is left behind" clean
check "no folder either" test ! -e "$work/new"
finish
