#!/usr/bin/env bash
# Checks that every name that a release made public still compiles and links against an installation: names.sh SOURCE BUILD CXX
set -euo pipefail
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
if ! {
  cmake --install "$2" --prefix "$scratch/prefix" >/dev/null &&
    cmake -S "$1/tests/released/names" -B "$scratch/build" -G Ninja -DCMAKE_CXX_COMPILER="$3" -DCMAKE_PREFIX_PATH="$scratch/prefix" &&
    cmake --build "$scratch/build"
} >"$scratch/log" 2>&1; then
  grep -E -m 20 'error|Error|undefined' "$scratch/log" || tail -20 "$scratch/log"
  exit 1
fi
echo "1 passed, 0 failed"
