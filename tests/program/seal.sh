#!/usr/bin/env bash
# Data that open for a governed chip alone: sealed, asked for, released by a policy, opened, and gone when their time is over.
#   seal.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
echo 0 >"$work/clock"
mkdir "$work/tmp"
export TMPDIR=$work/tmp
clean_up() {
  umount -l "$work/small" 2>/dev/null
  daymark down >/dev/null 2>&1
  rm -rf "$work"
}
trap clean_up EXIT
says() { # STATUS PATTERN COMMAND… : one line on stderr that holds the pattern
  local want=$1 pattern=$2 got
  shift 2
  daymark --clock-file "$work/clock" "$@" >"$work/answer" 2>"$work/err"
  got=$?
  if [ "$got" = "$want" ] && [ "$(grep -vc 'simulation:' "$work/err")" = 1 ] && grep -qE "$pattern" "$work/err"; then pass; else
    fail "daymark $*: exit $got, expected $want: $(head -c 300 "$work/err")"
  fi
}
dm() { daymark --clock-file "$work/clock" "$@"; }
policy() { # FILE MEMBERS…
  printf '{"charter": "%s", "lasts": "8h"%s}\n' "$fingerprint" "${2:+, $2}" >"$work/$1"
}

dm up --detach --chips simulated:2 --place 1.35,103.82 --json >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }
fingerprint=$(jq -r .fingerprint "$work/up")
succeeds tests/await-short-round-trips.sh --clock-file "$work/clock"
mkdir -p "$work/data/deep"
echo secret >"$work/data/a.txt"
head -c 3000000 /dev/urandom >"$work/data/deep/b.bin"
printf '#!/bin/sh\ncat "$DAYMARK_DATA/a.txt"\n' >"$work/data/run.sh"
chmod +x "$work/data/run.sh"

# What does not fit is said before anything is written.
policy here.json '"zone": {"near": "1.35,103.82", "within_km": 500}'
json 0 '.files == 3 and (.id | length) == 64' seal "$work/data" --policy "$work/here.json" --out "$work/data.sealed"
check "the key is the owner's alone" test "$(stat -c %a "$work/data.key")" = 600
json 0 '.files == 1' seal "$work/data/a.txt" --policy "$work/here.json" --out "$work/other.sealed"
json 3 '.error.name == "file_exists"' seal "$work/data" --policy "$work/here.json" --out "$work/data.sealed"
json 3 '.error.name == "sealing_inside"' seal "$work/data" --policy "$work/here.json" --out "$work/data/x.sealed"
json 3 '.error.name == "file_not_read"' seal "$work/none" --policy "$work/here.json"
echo '{"lasts": "8h"}' >"$work/anybody.json"
json 3 '.error.name == "release_anybody"' seal "$work/data" --policy "$work/anybody.json" --out "$work/x.sealed"
policy typo.json '"license": true'
json 3 '.error.text | test("policy.license")' seal "$work/data" --policy "$work/typo.json" --out "$work/x.sealed"
policy nowhere.json '"zone": {"countries": ["QQ"]}'
json 3 '.error.name == "country_unknown"' seal "$work/data" --policy "$work/nowhere.json" --out "$work/x.sealed"
json 2 '.error.text | test("--policy")' seal "$work/data"
json 2 '.error.name == "usage_wrong"' unseal "$work/data.sealed"
check "nothing is left of them" test ! -e "$work/x.sealed" -a ! -e "$work/x.key" -a -z "$(find "$work" -maxdepth 1 -name '*part*')"

# Asked, released, opened, once.
asked() { dm unseal --request "$work/data.sealed" --out "$work/$1.request"; }
check "the chip learns the time" until_true asked first
json 0 '.meets' unseal --request "$work/data.sealed" --out "$work/first.request" --chip gpu0
json 0 '.released and .trial and .number == 1' seal release "$work/first.request" --key "$work/data.key" --out "$work/first.grant"
json 1 '.reason.name == "release_again" and .number == 2' seal release "$work/first.request" --key "$work/data.key" --out "$work/second.grant"
check "no second grant" test ! -e "$work/second.grant"
says 3 'released to a different GPU' unseal "$work/data.sealed" --grant "$work/first.grant" --out "$work/open" --chip gpu1
json 0 '.files == 3' unseal "$work/data.sealed" --grant "$work/first.grant" --out "$work/open"
check "the data are the same" diff -r "$work/data" "$work/open"
check "they are this user's alone" test "$(stat -c %a "$work/open")" = 700
says 3 'already' unseal "$work/data.sealed" --grant "$work/first.grant" --out "$work/open" --chip gpu0
says 3 'private key for this request was not found' unseal "$work/data.sealed" --grant "$work/first.grant" --out "$work/again" --chip gpu0

# Files that are something else, or damaged.
says 3 'this is sealed data' seal release "$work/data.sealed" --key "$work/data.key"
says 3 'Other users can access' seal release "$work/first.request" --key "$work/first.request"
says 3 'this is sealed data' unseal "$work/data.sealed" --grant "$work/data.sealed" --out "$work/again"
says 3 'this is the key of sealed data' unseal --request "$work/data.key" --out "$work/x.request"
chmod 644 "$work/data.key"
json 3 '.error.name == "secret_exposed"' seal release "$work/first.request" --key "$work/data.key"
chmod 600 "$work/data.key"

# Refusals name the clause, and are noted.
release() { # STATUS FILTER REQUEST POLICY
  json "$1" "$2" seal release "$work/$3.request" --key "$work/data.key" --policy "$work/$4.json" --out "$work/$3.grant"
}
asked late >/dev/null 2>&1
policy licensed.json '"licence": true'
release 1 '.clause == "policy.licence" and (.detail | test("observing"))' late licensed
policy abroad.json '"zone": {"countries": ["ZA"]}'
release 1 '.clause == "policy.zone" and .reason.name == "release_zone"' late abroad
policy bound.json '"level": "L2"'
release 1 '.clause == "policy.level"' late bound
advance_clock 11m
release 1 '.clause == "policy.request_age"' late here
json 0 '[.entries[].released] == [true, false, false, false, false, false]' seal log "$work/data.key"
json 0 '.result == "verified"' verify releases "$work/data.releases" --sealed "$work/data.sealed" --grant "$work/first.grant"
json 3 '.result == "consistent"' verify "$work/data.releases"
head -c -1 "$work/data.releases" >"$work/cut.releases"
json 1 '.result == "refused"' verify releases "$work/cut.releases"

# A program has them in memory, until it ends or the release does.
grant() { # NAME
  until_true asked "$1"
  dm seal release "$work/$1.request" --key "$work/data.key" --out "$work/$1.grant" >/dev/null 2>&1
}
unsealed() { dm unseal "$work/data.sealed" --grant "$work/$1.grant" --chip gpu0 "${@:2}"; }
grant run
if ! unsealed run --keep-key --pass-status -- true >"$work/said" 2>&1 && grep -q 'in-memory directory for the data' "$work/said"; then
  finish "memory: this system allows no namespaces"
  exit
fi
check "a program reads them" test "$(unsealed run --keep-key --pass-status -- sh -c 'cat "$DAYMARK_DATA/a.txt"' 2>/dev/null)" = secret
check "an argument {} names their directory" grep -qx a.txt <(unsealed run --keep-key --pass-status -- ls '{}' 2>/dev/null)
unsealed run --keep-key --pass-status -- sh -c 'exit 7' 2>/dev/null
check "its status comes back" test $? = 7
check "a script runs" test "$(unsealed run --keep-key --pass-status -- "$work/data/run.sh" 2>/dev/null)" = secret
unsealed run --keep-key -- sh -c "echo \$DAYMARK_DATA >$work/place; sleep 3$$ & exit 0" >/dev/null 2>&1
check "nobody else sees them" test ! -e "$(cat "$work/place")"
none_sleeps() { ! pgrep -f "^sleep 3$$\$"; }
check "what it left running is ended" until_true none_sleeps

# Where owner and host can talk, one command does it all.
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
daymark --clock-file "$work/clock" seal serve --key "$work/data.key" --port "$port" --json >"$work/served" 2>"$work/serve.log" &
server=$!
check "the owner listens" until_true test -s "$work/served"
by_owner=(unseal "$work/data.sealed" --owner "http://127.0.0.1:$port" --chip gpu0)
credential=(--owner-credential "$(jq -r .credential "$work/served")")
ask_owner() { rm -rf "$work/asked" && dm "${by_owner[@]}" "${credential[@]}" --out "$work/asked"; }
check "it releases" until_true ask_owner
check "the same data" diff -r "$work/data" "$work/asked"
says 3 '401' "${by_owner[@]}" --out "$work/again"
json 3 '.error.name == "sealing_other" and (.error.text | test("request"))' unseal "$work/other.sealed" "${by_owner[@]:2}" "${credential[@]}" --out "$work/again"
check "no key is left of it" test "$(find "$DAYMARK_HOME/unsealing" -newer "$work/served" | grep -c open)" = 0
kill "$server"
wait "$server"
json 0 '[.entries[] | select(.released)] | length > 2' seal log "$work/data.key"

# The end: asked, then ended.
unsealed run --keep-key --notice 1m -- sh -c "trap 'echo saved >$work/saved; exit 3' TERM; echo >$work/started; while :; do sleep 0.1; done" >"$work/ended" 2>&1 &
check "a long one starts" until_true test -e "$work/started"
advance_clock 479m
wait $!
check "it could save" test -s "$work/saved"
grant last
rm -f "$work/started"
unsealed last --keep-key --json -- sh -c "trap '' TERM; echo >$work/started; while :; do sleep 0.1; done" >"$work/ended" 2>/dev/null &
check "a stubborn one starts" until_true test -e "$work/started"
advance_clock 481m
wait $!
check "it was ended" test $? = 1
check "by the release" jq -e '.reason.name == "grant_ended"' "$work/ended"
says 3 'The grant has expired' unseal "$work/data.sealed" --grant "$work/last.grant" --out "$work/again" --chip gpu0
says 3 'private key for this request was not found' unseal "$work/data.sealed" --grant "$work/last.grant" --out "$work/again" --chip gpu0

# Killed at any moment, nothing plain is left; and a grant that opened nothing still opens.
head -c 300000000 /dev/zero >"$work/data/large"
daymark seal "$work/data" --policy "$work/here.json" --out "$work/large.sealed" >/dev/null
until_true dm unseal --request "$work/large.sealed" --out "$work/large.request" --chip gpu0
dm seal release "$work/large.request" --key "$work/large.key" >/dev/null 2>&1
no_part() { ! ls "$work" | grep -q 'plain.*part'; }
large=(--clock-file "$work/clock" unseal "$work/large.sealed" --grant "$work/large.grant" --chip gpu0)
for signal in INT KILL; do
  daymark "${large[@]}" --out "$work/plain" >/dev/null 2>&1 &
  while no_part; do :; done
  kill -$signal $!
  wait $! 2>/dev/null
  check "nothing is left after SIG$signal" until_true no_part
  check "nor under its name" test ! -e "$work/plain"
done
rm -f "$work/started"
daymark "${large[@]}" --keep-key -- sh -c "echo >$work/started; exec sleep 301" >/dev/null 2>&1 &
until_true test -e "$work/started"
kill -9 $!
none_sleeps_on() { ! pgrep -f '^sleep 301$'; }
check "the program ends with whoever holds its data" until_true none_sleeps_on
cp "$work/large.sealed" "$work/broken.sealed"
flip_byte "$work/broken.sealed" 200000000
says 3 'corrupt, truncated' unseal "$work/broken.sealed" --grant "$work/large.grant" --chip gpu0 --out "$work/plain"
mkdir "$work/small"
if mount -t tmpfs -o size=1m daymark-test "$work/small" 2>/dev/null; then
  says 3 'No space left' unseal "$work/large.sealed" --grant "$work/large.grant" --chip gpu0 --out "$work/small/plain"
  check "a full disk keeps nothing" test -z "$(ls "$work/small")"
fi
says 3 'No space left.*--room' unseal "$work/large.sealed" --grant "$work/large.grant" --chip gpu0 --keep-key --room 1m -- true
json 0 '.files == 4' unseal "$work/large.sealed" --grant "$work/large.grant" --chip gpu0 --out "$work/plain"
finish
