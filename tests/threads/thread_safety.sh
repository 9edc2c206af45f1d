#!/usr/bin/env bash
# Checks that the build's warning options make clang reject locking mistakes.
#   thread_safety.sh SOURCE_DIR COMPILER OPTIONS_FILE
set -uo pipefail
cd "$1" || exit
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
mapfile -t warnings < <(grep -e ^-W "$3")

check "each locking mistake is a compile error, and correct locking is not" \
  "$2" -std=c++20 -fsyntax-only "${warnings[@]}" -Xclang -verify -Xclang -verify-ignore-unexpected=note -Isrc/host \
  -x c++ tests/threads/locking_mistakes.inc
# shellcheck disable=SC2119 # Nothing is skipped.
finish
