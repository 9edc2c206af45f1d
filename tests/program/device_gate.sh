#!/usr/bin/env bash
# The gate before accelerators, with /dev/fuse in their place: device_gate.sh SOURCE_DIR PROGRAM_DIR
# All of it happens in a control group of this script's making; `gate_keeper` beside it stands for what decides about permits.
set -uo pipefail
# Mounts of its own, which go with it.
[ "$(id -u)" != 0 ] || [ -n "${GATE_MOUNTS:-}" ] || GATE_MOUNTS=own exec unshare -m --propagation private "$0" "$@"
cd "$1" || exit
PATH=$2:$(dirname "$(dirname "$2")")/fakes:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
echo 0 >"$work/clock"
device=/dev/fuse
number=10:229
G=
clean() {
  # shellcheck disable=SC2046 # one id a word
  kill -9 $(jobs -p) 2>/dev/null
  wait 2>/dev/null
  if [ -n "$G" ]; then
    echo 1 >"$G/cgroup.kill"
    for _ in $(seq 50); do rmdir "$G"/*/*/ "$G"/*/ "$G" 2>/dev/null; [ -d "$G" ] || break; sleep 0.1; done
  fi
  # Of version 1 the container had groups of this name.
  rmdir /sys/fs/cgroup/*/"daymark-gate-$$"/a /sys/fs/cgroup/*/"daymark-gate-$$" 2>/dev/null
  umount "$work/bpf" 2>/dev/null
  rm -rf "$work"
}
trap clean EXIT

# Anybody is told what is wrong.
json 0 '.gate and (.holders | type) == "array"' gate holders --devices 240:77
json 3 '.error.name == "enforce_device"' gate holders --devices nvidia0
json 3 '.error.name == "enforce_common_device"' gate holders --devices /dev/null
json 2 '.error.name == "usage_wrong"' gate holders --nothing

mount=$(findmnt -n -o TARGET -t cgroup2 | head -1)
if [ "$(id -u)" != 0 ] || [ -z "$mount" ] || ! [ -c $device ] || ! mkdir "$mount/daymark-gate-$$" 2>/dev/null; then
  finish "the gate needs root, control groups of version 2 and $device"
  exit
fi
G=$mount/daymark-gate-$$
mkdir -p "$G/a/step" "$G/b"
start_keeper() { # PINS GROUP
  gate_keeper keep "$1" $number "$2" >>"$work/attempts" 2>"$work/why" &
  keeper=$!
  ready() { grep -q ready "$work/attempts" || ! kill -0 $keeper 2>/dev/null; }
  until_true ready
}
end_keeper() { { kill -9 $keeper; wait $keeper; } 2>/dev/null; } # without a last word
start_keeper "" "$G"
if grep -q BPF_ "$work/why"; then
  finish "the kernel takes no programs here: $(head -c 200 "$work/why")"
  exit
fi

opens() { # GROUP [PROGRAM…] : what a process there is told
  bash -c 'echo 0 >"$1/cgroup.procs"; shift; exec "$@"' _ "$1" "${@:2}" bash -c "exec 3<>$device && echo opened" 2>&1 |
    sed 's/.*: //'
}
nobody=(setpriv --reuid 65534 --regid 65534 --clear-groups)
refused="Operation not permitted" # EPERM: the modes of files give EACCES
says() { [ "$("${@:2}")" = "$1" ] || { echo "  $("${@:2}")"; return 1; }; } # WORDS COMMAND…

check "closed is the normal state" says "$refused" opens "$G/a/step"
check "for root as for others" says "$refused" opens "$G/b" "${nobody[@]}"
check "outside of it nothing changes" says opened opens "$mount"
attempt() { grep -q "^refused $number process [0-9]* user $1 bash$" "$work/attempts"; } # USER
check "attempts are told with their user" until_true attempt 65534
check "root's, too" until_true attempt 0

gate_keeper permit "$G" 600000 "$G/a"
check "a permitted job opens it" says opened opens "$G/a/step" "${nobody[@]}"
check "another one doesn't" says "$refused" opens "$G/b" "${nobody[@]}"
end_keeper
check "the permit outlives whoever gave it" says opened opens "$G/a/step"
check "so does the refusal" says "$refused" opens "$G/b"
gate_keeper permit "$G" 1000 "$G/a"
sleep 1.2 # any longer is as good
check "it ends by itself, with no process of ours alive" says "$refused" opens "$G/a/step"

# What a job may try.
gate_keeper widen "$G/a"
check "a program of a group below widens nothing" says "$refused" opens "$G/a/step"
mknod -m 666 "$work/copy" c 10 229
as_nobody() { "${nobody[@]}" "$@" 2>"$work/why"; }
other_file() { bash -c 'echo 0 >"$1/cgroup.procs"; exec 3<>"$2"' _ "$G/b" "$work/copy" 2>/dev/null; }
check "another file of the same device is refused" eval '! other_file'
check "others than root give no permits" eval '! as_nobody gate_keeper permit "$G" 60000 "$G/a"'
check "nor open the gate" eval '! as_nobody gate_keeper open "$G" yes'
check "nor take it away" eval '! as_nobody gate_keeper remove "" "$G"'
check "nor leave their group" eval '! as_nobody bash -c "echo 0 >$mount/cgroup.procs"'
check "and it stays closed" says "$refused" opens "$G/a"

# The next one goes on.
: >"$work/attempts"
start_keeper "" "$G"
check "attempts wait for the next to ask" until_true attempt 0
gate_keeper open "$G" yes
check "open to all" says opened opens "$G/b"
passes() { grep -q "^passed $number" "$work/attempts"; }
check "who goes through is told" until_true passes
end_keeper
check "open to all outlives it, too" says opened opens "$G/b"

# Who holds it.
bash -c "echo 0 >$G/b/cgroup.procs; exec 3<>$device; echo held; exec sleep 600" >"$work/held" &
holder=$!
until_true grep -q held "$work/held"
holds() { # FILTER
  daymark gate holders --slice "$G" --devices $device --json >"$work/holders"
  jq -e ".holders[] | select(.process == $holder) | $1" "$work/holders" >/dev/null
}
check "a holder is found with group and device" holds ".devices == [\"$number\"] and (.group | endswith(\"/b\")) and .user == 0"
gate_keeper open "$G" no
check "closing it takes nothing back" kill -0 $holder
check "a holder without a permit is told" holds '.guarded and .permit_s == null'
json 1 '.gate == "closed"' gate holders --slice "$G" --devices $device
json 3 '.error.name == "enforce_group"' gate holders --slice daymark-none
gate_keeper permit "$G" 600000 "$G"
check "and one with a permit" holds '.guarded and .permit_s > 500'
json 3 '.error.name == "enforce_device" and (.error.text | contains("字符设备"))' gate holders --devices x --lang zh-Hans

# A container gets its device file in any case, and opens it with a permit.
skipped=()
if with_services && command -v runc >/dev/null && [ -x /bin/busybox ]; then
  mkdir -p "$work/c/rootfs/bin" "$work/c/rootfs/dev" "$work/c/rootfs/proc"
  cp /bin/busybox "$work/c/rootfs/bin/sh"
  cat >"$work/c/config.json" <<END
{"ociVersion":"1.0.2","process":{"terminal":false,"user":{"uid":0,"gid":0},"args":["sh","-c","exec 3<>/dev/gpu0 && echo opened"],"env":["PATH=/bin"],"cwd":"/","noNewPrivileges":true},
"root":{"path":"rootfs","readonly":true},"hostname":"c",
"mounts":[{"destination":"/proc","type":"proc","source":"proc"},{"destination":"/dev","type":"tmpfs","source":"tmpfs","options":["nosuid","mode=755"]}],
"linux":{"namespaces":[{"type":"pid"},{"type":"mount"},{"type":"ipc"},{"type":"uts"},{"type":"network"}],"cgroupsPath":"/daymark-gate-$$/a/c",
"devices":[{"path":"/dev/gpu0","type":"c","major":10,"minor":229,"fileMode":438}],
"resources":{"devices":[{"allow":false,"access":"rwm"},{"allow":true,"type":"c","major":10,"minor":229,"access":"rw"}]}}}
END
  contained() { # what its program is told
    bash -c 'echo 0 >"$1/cgroup.procs"; exec runc --root "$2/state" run -b "$2/c" "$3"' _ "$G/a" "$work" "gate-$$" 2>&1 </dev/null |
      sed 's/.*: //'
  }
  check "a permitted container opens it" says opened contained
  gate_keeper permit "$G" 0 "$G"
  check "another one starts, and is refused" says "$refused" contained
else
  skipped=("device_gate: a real container needs --all and runc")
fi
# Pinned: a group that systemd removed and made anew finds the gate as it was.
mkdir "$work/bpf"
if mount -t bpf none "$work/bpf"; then
  pins=$work/bpf/daymark
  check "it is pinned without a group" gate_keeper pin "$pins" $number
  check "for root alone" test "$(stat -c %a "$pins")" = 700
  for turn in first second; do
    mkdir "$G/p"
    : >"$work/attempts"
    start_keeper "$pins" "$G/p"
    gate_keeper permit "$G" 600000 "$G" # the group above has a gate of its own
    [ $turn = second ] || check "the pinned gate is closed" says "$refused" opens "$G/p"
    [ $turn = second ] || gate_keeper open "$G/p" yes
    check "and opens to all in the $turn group" says opened opens "$G/p"
    end_keeper
    until_true rmdir "$G/p" 2>/dev/null
  done
fi

taken=$(gate_keeper remove "" "$G")
check "it says where it was taken away" test "$taken" = "$G"
check "which opens the device to all" says opened opens "$G/b"
finish "${skipped[@]}"
