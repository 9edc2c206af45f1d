#!/usr/bin/env bash
# Runs a command with an empty TMPDIR, which is removed afterwards: with-tmpfs.sh COMMAND…
#
# A test of a fleet spends up to two thirds of its time in fsync. The directory is therefore a tmpfs if this user may mount one and
# 6 GiB of memory are available. DISK_TMPDIR names the original directory, for the tests that need a disk.
set -euo pipefail
# shellcheck source=script/common.sh
. "$(dirname "$0")/../script/common.sh"
export DISK_TMPDIR=${DISK_TMPDIR:-${TMPDIR:-/tmp}}
TMPDIR=$(mktemp -d -p "$DISK_TMPDIR" XXXX) # The name is short, because the path of a socket has at most 107 bytes.
trap 'rm -rf "$TMPDIR"' EXIT
chmod 1777 "$TMPDIR"
export TMPDIR TEST_TMPDIR=$TMPDIR/

# shellcheck disable=SC2016 # The inner shell expands them.
on_tmpfs() { unshare --mount sh -c 'mount -t tmpfs tmpfs "$TMPDIR" && exec "$@"' sh "$@"; } # COMMAND…

if [ "$(memory_kib MemAvailable)" -ge $((6 << 20)) ] && on_tmpfs true 2>/dev/null; then on_tmpfs "$@"; else "$@"; fi
