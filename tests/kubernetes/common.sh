# shellcheck shell=bash
# What the tests of the manifests share. Sourced in the source's root, with PROGRAM_DIR as $2.
PATH=$2:$PWD/build/kubernetes/bin:$PWD/build/helm/bin:$PATH:/usr/sbin
unset KUBECONFIG DAYMARK_CREDENTIAL DAYMARK_STORE http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
# shellcheck source=/dev/null
. tests/program/checks.sh

skip() { echo "skipped: $1"; finish "$(basename "$0" .sh): $1"; exit; } # REASON

needs() { # TOOL…
  local tool
  for tool; do command -v "$tool" >/dev/null || skip "$tool is missing (script/bootstrap test services)"; done
}

# Starts the script anew with a network, mounts and processes of its own: nothing of it reaches the
# machine's network, and what it started ends with it.
isolate() { # ARGUMENT… : the script's
  if [ "$$" = 1 ] && [ -n "${work:-}" ]; then
    ip link set lo up && mount -t tmpfs -o mode=700 none "$work" || exit
    return
  fi
  [ "$(id -u)" = 0 ] || skip "needs root"
  local own=(unshare --net --mount --pid --mount-proc --kill-child)
  "${own[@]}" true 2>/dev/null || skip "no namespaces may be made here"
  work=$(mktemp -d) && export work || exit
  trap 'rmdir "$work"; find /sys/fs/cgroup -depth -type d -path "*/daymark-${work##*.}*" -delete' EXIT
  setpriv --pdeathsig KILL "${own[@]}" "$0" "$@"
  exit
}

released_chart() { # DIRECTORY : unpacks the last chart that ran the gate and the node service in one pod
  mkdir "$1" && git archive ed44cd2:packaging/kubernetes/chart | tar -x -C "$1"
}

within() { # SECONDS WHAT COMMAND…
  local end=$((SECONDS + $1))
  while ((SECONDS < end)); do
    "${@:3}" >/dev/null 2>&1 && { pass; return; }
    sleep 0.2
  done
  check "${@:2}"
}

refuses() { # PATTERN COMMAND… : fails, with these words
  "${@:2}" >"$work/words" 2>&1 && { echo "it succeeded"; return 1; }
  grep -qE -- "$1" "$work/words" || { cat "$work/words"; return 1; }
}
