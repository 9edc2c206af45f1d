#!/bin/sh
# Waits until the node service can start: wait-for-node.sh [FILE_THAT_MUST_EXIST]

# Earlier charts ran the service in the gate's pod, which an upgrade replaces on only a few nodes at a time.
is_service_running() {
  [ -e "$DAYMARK_HOME/process" ] && read -r process <"$DAYMARK_HOME/process" || return
  for file in "/proc/$process"/fd/*; do
    # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef.
    [ "$file" -ef "$DAYMARK_HOME/lock" ] && return
  done
}

if is_service_running; then echo "Waiting until the other node service in $DAYMARK_HOME has stopped."; fi
while is_service_running; do sleep 1; done

for file; do
  [ -e "$file" ] || echo "Waiting until the GPU Operator has validated the driver and created $file."
  until [ -e "$file" ]; do sleep 1; done
done
