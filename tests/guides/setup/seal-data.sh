# shellcheck shell=bash
# `daymark gate unseal -- PROGRAM` keeps the data in a mount and PID namespace.
if [ "$(id -u)" = 0 ]; then namespaces=(--mount --pid); else namespaces=(--map-root-user --mount --pid); fi
unshare "${namespaces[@]}" --fork true || skip_guide "This machine does not allow mount and PID namespaces."
