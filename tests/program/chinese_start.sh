#!/usr/bin/env bash
# With --lang, up, down, status, why and console print no English. chinese_start.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/fleet LC_ALL=C.UTF-8
export DAYMARK_HOST_NAME=gpu1 # english_words allows this name
unset DAYMARK_CREDENTIAL BROWSER DISPLAY WAYLAND_DISPLAY
. tests/program/checks.sh
trap 'daymark down --dir "$work/host" >/dev/null 2>&1; daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT

# Prints the English words of its input, leaving out commands, paths, options, IDs, times and the allowed names.
# shellcheck disable=SC2016 # the backquotes are literal
english_words() {
  sed -E 's/`[^`]*`//g; /^ +(daymark|export) /d; s#[[:alnum:]:._-]*/[!-~]*##g; s/--[a-z-]+//g; s/[0-9a-f]{12,}//g; s/T[0-9:.]+Z//g' |
    LC_ALL=C grep -oE '[A-Za-z]+' |
    grep -vxE 'daymark|Daymark|gpu|ID|L|root|s|m|h|d|maker|regulator|detect|simulated|replay|N|FILE|POST|console|html'
}
chinese() { # STATUS ARGUMENT… : a pattern for the exit status; stdout and stderr must be Chinese
  local want=$1 got words
  shift
  daymark --lang "$language" "$@" >"$work/said" 2>&1
  got=$?
  words=$(english_words <"$work/said" | xargs)
  if [[ $got =~ $want ]] && [ -z "$words" ] && grep -qP '\p{Han}' "$work/said"; then pass; else
    fail "daymark --lang $language $*: expected exit $want and no English; got exit $got and: $words"
    cat "$work/said"
  fi
}
in_both() { for language in zh-Hant zh-Hans; do chinese "$@"; done; } # leaves the language at zh-Hans

# Before the first start. The console's errors differ according to whether its page has been built.
in_both 2 status
in_both 2 why gpu0
in_both 3 down
in_both 3 up token
in_both 3 console
in_both 2 up --chips many
in_both 2 up --listen 0.0.0.0:7100
in_both 2 up --join x --as guest
in_both 2 up --chips
in_both 2 up --every 1秒
eventually "a wrong option leaves no installation" test ! -e "$DAYMARK_HOME/law"
in_both 3 up --join daymark-join-AAAA --chips simulated:1

chinese 0 up --detach --chips simulated:2
same "up suggests the console only if it is built" "$(find build/console/console.html 2>/dev/null | wc -l)" "$(grep -cx '  daymark console' "$work/said")"
in_both 3 up
in_both 0 status
# Chinese characters are two columns wide, and the last column must begin at the same place in every row.
starts=$(sed -E 's/^(.*  )[^ ].*/\1/;3q' "$work/said" | while IFS= read -r line; do wc -L <<<"$line"; done | sort -u | wc -l)
eventually "the table's columns line up" test "$starts" = 1
in_both 0 status --chip gpu1
in_both 0 doctor
in_both 2 why gpu7
in_both '2|3' console

order=$work/suspend.order
daymark order draft suspend --chip gpu0 --for 7d --reason 复核 --out "$order" >/dev/null
daymark order sign "$order" --key "$DAYMARK_HOME/law/keys/maker.key" --key "$DAYMARK_HOME/law/keys/regulator.key" >/dev/null
daymark order submit "$order" >/dev/null
eventually "status names the next restriction" sh -c "daymark --lang en status | grep -q 'suspension takes effect in [0-9]'"
in_both 0 status
in_both 0 why gpu0

in_both 0 up token
token=$(grep -o 'daymark-join-.*' "$work/said")
DAYMARK_HOME=$work/host chinese 0 up --detach --join "$token" --chips simulated:1
DAYMARK_HOME=$work/host in_both 0 status
DAYMARK_HOME=$work/host in_both 3 up token
DAYMARK_HOME=$work/second in_both 3 up --join "$token" --chips simulated:1
chinese 0 down --dir "$work/host"

chinese 0 down
in_both 0 down
in_both 0 status
in_both 3 why gpu0
in_both 3 up token
in_both 3 up --chips simulated:3
DAYMARK_HOME=$work/second in_both 3 up --join "$token" --chips simulated:1
finish
