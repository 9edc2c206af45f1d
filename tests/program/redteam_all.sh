#!/usr/bin/env bash
# Every attack of the threat model, on small fleets. redteam_all.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
echo 0 >"$work/clock"

json 2 '.error.name == "usage_wrong"' redteam
json 2 '.error.name == "usage_wrong"' redteam --html "$work/page.html"
json 2 '.error.name == "usage_wrong"' redteam --all law
json 2 '.error.name == "usage_wrong"' redteam --all --chips 3
refused file_not_written redteam --all --html "$work/nowhere/page.html"
echo 'my own notes' >"$work/notes.md"
refused file_exists redteam --all --markdown "$work/notes.md"

# Stopped on the way, it leaves the page of before.
echo old >"$work/page.html"
timeout -s INT 2 daymark redteam --all --chips 200 --html "$work/page.html" >/dev/null 2>&1
succeeds grep -qx old "$work/page.html"

json 0 '.as_promised and ([.attacks[] | select(.passed.count > 0)] | all(.may_pass)) and (.honest_cost | length) == 4' \
  redteam --all --chips 200 --html "$work/page.html" --markdown "$work/page.md"
succeeds grep -q '</html>' "$work/page.html"
succeeds test "$(grep -cE 'https?://|<script' "$work/page.html")" = 0

# The Markdown tables list the same attacks as the JSON output.
rows() { sed -nE 's/^\| (.*) \| \[([a-z-]+)\]\(threat-model.md#.*/\2 \1/p' "$1" | sort; }
jq -r '.attacks[] | .threat + " " + .attack' "$work/answer" | sort >"$work/printed"
rows "$work/page.md" >"$work/written"
succeeds test -s "$work/printed"
succeeds diff "$work/printed" "$work/written"

# Every threat in the output is a row of the threat model, and every row is either simulated or listed as not simulated.
jq -r '.attacks[], .not_played[] | .threat' "$work/answer" | sort -u >"$work/covered"
sed -nE 's/^\| <a id="([a-z-]+)">.*/\1/p' docs/design/threat-model.md | sort >"$work/documented"
succeeds diff "$work/covered" "$work/documented"
finish
