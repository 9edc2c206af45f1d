# The library of all shell tests. A test sets `work` to its temporary directory, sources this file, and ends with `finish`.
# shellcheck shell=bash disable=SC2154
passed=0
failed=0
pass() { passed=$((passed + 1)); }
fail() { # MESSAGE
  failed=$((failed + 1))
  echo "failed: $1"
}
check() { # WHAT COMMAND… : the command must succeed. Its output stays in $work/said.
  if "${@:2}" >"$work/said" 2>&1; then pass; else
    fail "$1: $(tail -c 900 "$work/said")"
    return 1
  fi
}
succeeds() { check "$*" "$@"; } # COMMAND…
same() { # WHAT EXPECTED ACTUAL
  if [ "$2" = "$3" ]; then pass; else fail "$1: expected '$2', got '$3'"; fi
}
finish() { # [SKIP REASON…] : prints the totals and records them for tests/count.py
  local name
  name=$(basename "$0" .sh)
  [ -z "${DAYMARK_RESULTS:-}" ] || printf '%s\n' "$passed $failed $#" "$@" >"$DAYMARK_RESULTS/$name.count"
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ]
}
with_services() { [ "${DAYMARK_SERVICES:-1}" = 1 ]; } # script/test sets it to 0 without --all
# Tests wait for a condition, never for a fixed time. The limit leaves room for a busy machine. It is below the minute after which an
# idle host asks its authority anyway, so that a lost wake-up still fails.
until_true() { # COMMAND…
  local deadline=$((SECONDS + 50))
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $deadline ] || return 1
    sleep 0.2
  done
}
eventually() { # WHAT COMMAND… : a check that waits
  if until_true "${@:2}"; then pass; else fail "$1: $("${@:2}" 2>&1 | head -c 400)"; fi
}
advance_clock() { # DURATION [OPTION…] : returns when the services have caught up. 0s only waits for them.
  daymark clock advance "$@" --clock-file "$work/clock" >"$work/advanced" 2>&1 && return
  fail "clock advance $*: $(<"$work/advanced")"
  return 1
}
answering() { # ANSWER COMMAND… : runs it at a terminal, whose output goes to $work/terminal
  echo "$1" | python3 -c 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))' "${@:2}" >"$work/terminal"
}

flip_byte() { # FILE OFFSET : writing a fixed value would change nothing in one of 256 random files
  local byte
  byte=$(od -An -tu1 -j "$2" -N1 "$1")
  printf '%b' "\\x$(printf %x $((byte ^ 1)))" | dd of="$1" bs=1 seek="$2" conv=notrunc status=none
}
json() { # STATUS FILTER COMMAND… : exit status, and one JSON document for which the filter holds
  local want=$1 filter=$2 got
  shift 2
  daymark --clock-file "$work/clock" "$@" --json >"$work/answer" 2>"$work/err"
  got=$?
  if [ "$got" = "$want" ] && jq -es "length == 1 and (.[0] | $filter)" "$work/answer" >/dev/null 2>&1; then pass; else
    fail "daymark $*: expected exit $want and $filter; got exit $got and $(head -c 300 "$work/answer")"
    head -3 "$work/err"
  fi
}
refused() { json 3 ".error.name == \"$1\"" "${@:2}"; } # ERROR COMMAND…
