#!/usr/bin/env bash
# Tests script/install-compilers in a clean Debian that has micromamba, and leaves the compilers installed.
# It changes the system, so other-systems.sh runs it in a root file system of its own.
# shellcheck disable=SC2119 # finish needs no argument
set -uo pipefail
cd "$(dirname "$0")/../.." || exit
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh

system_state() { find /opt /usr/local/bin /etc/ld.so.conf.d -maxdepth 1 | sort && /sbin/ldconfig -p; }
as_nobody() { setpriv --reuid nobody --regid nogroup --clear-groups "$@"; } # COMMAND…
versions() { { as_nobody g++ -dumpversion && as_nobody cmake --version && as_nobody node --version; } | grep -oE '[0-9][0-9.]+' | cut -d . -f 1 | xargs; }
clean=$(system_state)

as_nobody script/install-compilers 2>"$work/err"
same "without root" "3 1" "$? $(grep -c 'needs root' "$work/err")"
PATH=/usr/bin script/install-compilers 2>"$work/err"
same "without micromamba" "3 1" "$? $(grep -c 'needs micromamba' "$work/err")"

echo "the user's own" >/usr/local/bin/node
ln -s /usr/bin/gcc-14 /usr/local/bin/gcc
script/install-compilers 2>"$work/err"
same "other commands are in the way" "3 1" "$? $(grep -c 'replace /usr/local/bin/gcc /usr/local/bin/node' "$work/err")"
succeeds script/install-compilers --remove
same "other commands are kept" "the user's own /usr/bin/gcc-14" "$(cat /usr/local/bin/node) $(readlink /usr/local/bin/gcc)"
rm /usr/local/bin/{gcc,node}
same "a refusal changes nothing" "$clean" "$(system_state)"

succeeds bash -c 'umask 077 && script/install-compilers'
same "every user can run them" "16 4 26" "$(versions)"
same "the libraries that replace the system's" "libgcc_s.so.1 libstdc++.so.6" \
  "$(/sbin/ldconfig -p | awk '/daymark-compilers/ { print $1 }' | sort | xargs)"

# Without micromamba in PATH, the second run cannot have deleted and recreated the environments.
rm /usr/local/bin/cmake
succeeds env PATH=/usr/bin script/install-compilers
same "a second run restores a command" "16 4 26" "$(versions)"

succeeds script/install-compilers --remove
same "nothing is left after --remove" "$clean" "$(system_state)"
succeeds apt-get check
succeeds script/install-compilers
finish
