#!/usr/bin/env bash
# Runs a command in the source directory of a root file system that other-systems.sh made.
#
# Usage: tests/systems/enter.sh ROOT USER COMMAND…
#
# Its mounts and processes end with the command. It uses pivot_root, because the tests create user namespaces, which Linux
# refuses after chroot.
set -euo pipefail
[ $# -ge 3 ] || { echo "Usage: tests/systems/enter.sh ROOT USER COMMAND…" >&2; exit 2; }
[ $$ = 1 ] || exec unshare --mount --propagation private --pid --kill-child "$0" "$@"
root=$(realpath "$1")
mount --bind "$root" "$root"
cd "$root"
mount -t proc proc proc
mount --rbind /sys sys
mount --rbind /dev dev
pivot_root . mnt
hash -r
umount --lazy /mnt
cd /srv/daymark
mapfile -t proxies < <(env | grep -iE '^(https?|no)_proxy=')
# This shell stays as process 1, which reaps orphans.
setpriv --reuid "$2" --regid "$2" --init-groups --reset-env env LANG=C.UTF-8 "${proxies[@]}" "${@:3}" || exit
