# shellcheck shell=dash
# Functions for both the initrd and the root file system.
export PATH=/usr/bin:/bin:/sbin

# Prints on the screen and the serial console. Text from outside cannot move the cursor.
say() { # TEXT…
  local text="$*"
  # shellcheck disable=SC3060 # BusyBox has this substitution.
  printf '<2>%.900s\n' "${text//[[:cntrl:]]/?}" >/dev/kmsg
}

say_lines() {
  local line
  while IFS= read -r line || [ -n "$line" ]; do say "$line"; done
}

show_output() ( # COMMAND… : returns its status
  # shellcheck disable=SC3040 # BusyBox has this option.
  set -o pipefail
  "$@" 2>&1 | say_lines
)

# Never returns. The machine stays on, so that the screen can be read.
stop() { # TEXT…
  say "$@"
  say "The audit image has stopped. You can remove it and restart the machine."
  while :; do sleep 3600; done
}

# The kernel ignores the partition table of a CD, so this reads it directly. Whatever the medium contains, od prints only a number.
read_partition() { # DEVICE NUMBER SKIP_BYTES BYTES
  local sector
  sector=$(od -An -tu4 -j $((438 + 16 * $2)) -N 4 "$1") || return
  dd if="$1" bs=1M iflag=skip_bytes,count_bytes,fullblock skip=$((sector * 512 + $3)) count="$4"
}
