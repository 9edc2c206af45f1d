#!/usr/bin/env bash
# Builds a stranger's project against the build that is installed into an empty folder, and with `fetch` against the sources of the
# repository: install.sh SOURCE BUILD CXX [fetch]
set -euo pipefail
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
fail() { echo "$*"; exit 1; }
if [ "${4:-}" = fetch ]; then
  if [ "${DAYMARK_LONG:-0}" != 1 ]; then
    [ -z "${DAYMARK_RESULTS:-}" ] || printf '0 0 1\nfetch: builds the libraries once more; script/test --long\n' >"$DAYMARK_RESULTS/fetch.count"
    exit 0
  fi
  # No folder of the checkout is used, only what it has committed.
  how=(-DDAYMARK_REPOSITORY="file://$1" -DDAYMARK_TAG="$(git -C "$1" rev-parse HEAD)" -DCMAKE_UNITY_BUILD=ON)
else
  cmake --install "$2" --prefix "$scratch/prefix" >"$scratch/log"
  how=(-DCMAKE_PREFIX_PATH="$scratch/prefix")
fi
cp -r "$1/tests/install" "$scratch/project"
cmake -S "$scratch/project" -B "$scratch/build" -G Ninja -DCMAKE_CXX_COMPILER="$3" "${how[@]}" >>"$scratch/log" 2>&1 || fail "$(tail -20 "$scratch/log")"
cmake --build "$scratch/build" >>"$scratch/log" 2>&1 || fail "$(tail -20 "$scratch/log")"
bundle=$1/examples/bundles/chip-2.bundle
fingerprint=$(cat "$1/examples/bundles/fingerprint.txt")
said=$("$scratch/build/consumer" "$bundle" "$fingerprint" nowhere) || fail "the C++ program: $said"
[ "$said" = "verified, no place" ] || fail "the C++ program said: $said"
"$scratch/build/consumer_c" "$bundle" "$fingerprint" >/dev/null || fail "the C program does not verify"
! "$scratch/build/consumer_c" "$bundle" "${fingerprint//[0-9]/a}" >/dev/null || fail "the C program trusts any charter"
if [ "${4:-}" != fetch ]; then
  "$scratch/prefix/bin/daymark" catalog show cm384 >/dev/null
  ! find "$scratch/prefix/include" -name '*_testing.h' | grep . || fail "a test helper is installed"
  [ ! -e "$scratch/prefix/include/daymark/net/http/transport_internal.h" ] || fail "a private header is installed"
  ! grep -rl "$1" "$scratch/prefix/lib" --include='*.cmake' || fail "the package names the source folder"
fi
echo "1 passed, 0 failed"
