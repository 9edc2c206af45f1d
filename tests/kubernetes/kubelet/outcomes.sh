# shellcheck shell=bash
# Conditions on what `workload` has printed in a pod. The caller defines `pod_log NAME [CONTAINER]`.

printed() { pod_log "$2" "${3:-main}" | grep -E -- "$1"; } # PATTERN NAME [CONTAINER]

never_printed() { # PATTERN NAME [CONTAINER] : it has printed something else
  local log
  log=$(pod_log "$2" "${3:-main}") && [ -n "$log" ] && ! grep -E -- "$1" <<<"$log"
}

opened_at_once() { printed opened "$@" && never_printed 'refused|failed' "$@"; } # NAME [CONTAINER]
gpu_file_of() { printed opened "$1" | grep -o '/dev/nvidia[0-9]*' | tail -n 1; } # NAME
lines_of() { pod_log "$1" | wc -l; }                                             # NAME

keeps_running() { # NAME : it prints three more lines
  local target=$(($(lines_of "$1") + 3)) deadline=$((SECONDS + 60))
  until [ "$(lines_of "$1")" -ge $target ]; do
    [ $SECONDS -lt $deadline ] || return 1
    sleep 0.3
  done
}

stands_still() { # NAME OTHER : it prints nothing while the other pod keeps running
  local before
  before=$(lines_of "$1")
  keeps_running "$2" && [ "$(lines_of "$1")" = "$before" ]
}
