#!/usr/bin/env bash
# Answers that help: groups, slips, completion, man pages, and files that are something else. help.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DAYMARK_HOME=$work/none
. tests/program/checks.sh
echo 0 >"$work/clock"
says() { # STATUS PATTERN COMMAND… : one line on stderr that holds the pattern
  local want=$1 pattern=$2 got
  shift 2
  daymark "$@" >"$work/answer" 2>"$work/err"
  got=$?
  if [ "$got" = "$want" ] && grep -qE "$pattern" "$work/err"; then pass; else
    fail "daymark $*: exit $got, expected $want: $(head -c 300 "$work/err")"
  fi
}

daymark --help >"$work/help"
succeeds test "$(awk '/^  / { print $1 }' "$work/help" | head -n 4 | xargs)" = "usage audit locate gpu"
succeeds test "$(grep -c '^Subcommands:' "$work/help")" = 0 # Every command is in a group.
says 2 '^daymark: A command is missing or unknown. Did you mean .daymark status.' statsu
says 2 'Did you mean .daymark charter check.' charter chek
says 2 'See .daymark --help' frobnicate
says 2 '^daymark: --out is required. See .daymark order draft --help' order draft suspend
says 2 '^daymark: 缺少 --out。用法见 .daymark order draft --help' --lang zh-Hans order draft suspend
says 2 'pause is not one of suspend,' order draft pause --out x
says 2 '^daymark: --out needs a value' order draft suspend --out

daymark keygen owner --out "$work" >/dev/null
says 3 'this is a public key; the secret one' witness serve --key "$work/owner.pub" --dir "$work/w" --log x
says 3 'this is a public key' charter show "$work/owner.pub"
echo '{"name": "x", "parties": []}' >"$work/fleet.json"
says 3 'this is the source of a charter' charter show "$work/fleet.json"
says 2 'as in 12h, not 12' fleet timing --renewal 12
says 2 'daymark up' chip list
says 2 'daymark up' status
says 0 'no authority has served from' authority grant --dir "$work/nowhere" --role monitor --out "$work/credential"
says 0 'does not exist yet' --clock-file "$work/missing" authority grant --dir "$work/nowhere" --role monitor --out "$work/another"

# An option's former spelling is accepted, but only the plain one is shown.
daymark up --help >"$work/help"
succeeds grep -q '^  --metrics TEXT' "$work/help"
succeeds test "$(grep -c -e --figures "$work/help")" = 0
says 2 '^daymark: --metrics needs a value' up --figures

daymark completion >"$work/completion"
succeeds bash -n "$work/completion"
completed() { # WORD… : what the last one may become
  bash -c '. "$1"; shift; COMP_WORDS=(daymark "$@"); COMP_CWORD=$#; _daymark; echo "${COMPREPLY[*]}"' _ "$work/completion" "$@"
}
succeeds test "$(completed charter am)" = amend
succeeds test "$(completed gate run --pass)" = --pass-status

daymark man --out "$work/man" >/dev/null
succeeds test -s "$work/man/daymark-charter-new.1"
succeeds grep -q '^\.B \\-\\-enforce' "$work/man/daymark-up.1"
finish
