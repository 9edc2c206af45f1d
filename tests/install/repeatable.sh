#!/usr/bin/env bash
# Packages a build a second time and checks that the result is the same: repeatable.sh DIRECTORY ARCHITECTURE BUILD
# script/package --dev runs it from the top of the source directory.
# shellcheck disable=SC2119 # finish needs no argument
set -euo pipefail
. tests/program/checks.sh
. tests/install/release_files.sh
find_release_files "$1" "$2"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/again"
set +e

# The formats are made in parallel. If they share files through hard links, tar sometimes fails with "file changed as we read it".
# With --check-links, tar reports such files on every run, whatever the timing.
check "the second packaging failed" env TAR_OPTIONS=--check-links packaging/assemble "$3" "$2" "$work/again"
same "tar's first warning" "" "$(grep -m 1 '^tar:' "$work/said")"
for file in "$tarball" "$deb" "$rpm" "$sbom"; do
  check "the second ${file##*/} differs from the first" cmp "$file" "$work/again/${file##*/}"
done
finish
