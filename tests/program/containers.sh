#!/usr/bin/env bash
# Containers with accelerators begin with a permit: real runc and podman ask the chips of an installation. containers.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH:/usr/sbin
program=$(command -v daymark)
work=$(mktemp -d)
export DAYMARK_HOME=$work/home
. tests/program/checks.sh
group=daymark-containers-$$
echo 0 >"$work/clock"
ended() {
  daymark down >/dev/null 2>&1
  find /sys/fs/cgroup -depth -type d -path "*/$group*" -exec rmdir {} \; 2>/dev/null
  rm -rf "$work"
}
trap ended EXIT
says() { # PATTERN COMMAND… : exit status 0, and these words
  "${@:2}" >"$work/words" 2>&1 || { cat "$work/words"; return 1; }
  grep -qE -- "$1" "$work/words" || { cat "$work/words"; return 1; }
}
refuses() { # PATTERN COMMAND… : another status, and these words
  "${@:2}" >"$work/words" 2>&1 && { echo "it started"; return 1; }
  grep -qE -- "$1" "$work/words" || { cat "$work/words"; return 1; }
}

# A container that is only a file: what the hook makes of it, without any runtime.
hook() { # CONFIG [OPTION…]
  printf '%s' "$1" >"$work/config.json"
  daymark gate hook "${@:2}" <<<"{\"bundle\":\"$work\"}"
}
gpu() { printf '{"linux":{"resources":{"devices":[{"allow":false},{"allow":true,"type":"c","major":10,"minor":%s}]}}}' "$1"; }
check "no accelerator, no installation" says "no permit needed: the container has no GPU" hook '{}'
check "an accelerator where nothing is governed" says "without a permit: .*Daymark does not manage any GPUs" hook "$(gpu 229)" --device 10:229
check "the same, strictly" refuses "^daymark: 1 GPU for a container: .*Daymark does not manage any GPUs.*gate container" hook "$(gpu 229)" --device 10:229 --strict
for broken in '' '{' '[]' '{"linux":{"resources":{"devices":[7]}}}' '{"linux":{},"linux":{}}' "$(printf '[%.0s' {1..90000})"; do
  check "a config.json of ${broken:0:30}" says "without a permit: $work/config.json: " hook "$broken"
done
check "the same, strictly" refuses "config.json: " hook '{' --strict
for state in '' '{}' '[' '{"bundle":"/nowhere"}'; do
  check "a state of '$state'" says "without a permit" daymark gate hook <<<"$state"
done
check "a device that is not here" says "no permit needed: the container has no GPU" hook '{}' --device /dev/nowhere
json 2 '.error.name == "usage_wrong"' gate cdi --out "$work/none.json"
check "nothing is written then" test ! -e "$work/none.json"

# The machine has two accelerators, and governs one.
up() { daymark --clock-file "$work/clock" up --detach "$@"; }
up --chips simulated:1 --place 1.35,103.82 --enforce >"$work/up" 2>&1 || { cat "$work/up"; exit 1; }
is() { daymark --clock-file "$work/clock" status --json 2>/dev/null | jq -e --arg state "$1" '.chips[0].state == $state'; }
check "the chip observes" until_true is observing
both=(--device 10:229 --device 10:237)
wide='{"annotations":{"team":"node"},"linux":{"resources":{"devices":[{"allow":true}]}}}'
while_hung() { # COMMAND… : the governor is there and does not answer
  local process status
  process=$(pgrep -f "host run.*$DAYMARK_HOME") && kill -STOP "$process" || return
  "$@"
  status=$?
  kill -CONT "$process"
  return "$status"
}
check "observing refuses nothing" says "permitted: 2 GPUs" hook "$wide" "${both[@]}"
check "also while the governor hangs" while_hung says "permitted: 2 GPUs" hook "$wide" "${both[@]}"
mkdir "$work/cdi"
json 0 '(.devices | length) == 2 and .beside == []' gate cdi "${both[@]}" --out "$work/cdi/daymark.json"

why=
[ "$(id -u)" = 0 ] || why="containers: needs root"
for tool in runc podman busybox; do command -v "$tool" >/dev/null || why="containers: $tool is missing (script/bootstrap test services)"; done
[ -n "$why" ] || unshare -m true 2>/dev/null || why="containers: no mount namespace may be made here"
if [ -n "$why" ]; then finish "$why"; exit; fi

# The hook as it is installed, for this installation.
mkdir -p "$work"/{root,run,tmp,hooks,image/bin,bundle}
jq --arg program "$program" --arg home "DAYMARK_HOME=$DAYMARK_HOME" --arg both "${both[*]}" \
  '.hook |= (.path = $program | .env = [$home] | .args += ($both / " "))' packaging/containers/daymark.json >"$work/hooks/daymark.json"
cp "$(command -v busybox)" "$work/image/bin/busybox"
ln -s busybox "$work/image/bin/true"
if ! mknod "$work/gpu0" c 10 229 || ! mknod "$work/gpu1" c 10 237; then finish "containers: no device file may be made here"; exit; fi
engine() { # podman with everything of its own: storage, devices, groups
  # shellcheck disable=SC2016 # the inner shell's own
  unshare -m --propagation private bash -c 'mount -t tmpfs none /run && mkdir /run/cdi && mount --bind "$0/cdi" /run/cdi &&
    exec podman --root "$0/root" --runroot "$0/run" --tmpdir "$0/tmp" --storage-driver vfs --runtime runc --cgroup-manager cgroupfs \
      --events-backend file "$@"' "$work" "$@"
}
# shellcheck disable=SC2120 # called with options through `check`
pod() { # OPTION… : a container that does nothing
  engine --hooks-dir "$work/hooks" run --rm --network none --cgroup-parent "/$group" --ulimit nofile=1024:1024 --ulimit nproc=1024:1024 \
    "$@" localhost/busybox:1 /bin/true
}
bundle() { # STAGE RULES : the same by runc alone
  jq -n --arg group "/$group/runc" --arg image "$work/image" --arg stage "$1" --argjson rules "$2" --slurpfile kit "$work/hooks/daymark.json" '
    {ociVersion: "1.0.2", process: {user: {uid: 0, gid: 0}, args: ["/bin/true"], cwd: "/"}, root: {path: $image, readonly: true},
     mounts: [{destination: "/proc", type: "proc", source: "proc"}], hooks: {($stage): [$kit[0].hook]},
     linux: {cgroupsPath: $group, namespaces: ([("pid", "mount", "ipc", "uts", "network") | {type: .}]), resources: {devices: $rules}}}' \
    >"$work/bundle/config.json"
  runc --root "$work/runc" run -b "$work/bundle" "daymark-$$"
}
tar -C "$work/image" -c . | engine import -q - localhost/busybox:1 >"$work/image.log" 2>&1
# shellcheck disable=SC2119
if ! pod >"$work/plain" 2>&1; then
  grep -q "daymark:" "$work/plain" && fail "a container without GPUs was affected"
  finish "containers: podman starts none here: $(tail -n 1 "$work/plain")"
  exit
fi
none='[{"allow": false, "access": "rwm"}]'
one='[{"allow": false, "access": "rwm"}, {"allow": true, "type": "c", "major": 10, "minor": 229, "access": "rw"}]'
all='[{"allow": true, "access": "rwm"}]'
all_start() {
  check "a container without devices" pod
  check "a device" pod --device "$work/gpu0:/dev/gpu0"
  check "a bundle without devices" bundle createRuntime "$none"
  check "a bundle with a device" bundle createRuntime "$one"
}
more() { # [CHECK…] : two accelerators, by each way there is
  check "two devices" "$@" pod --device "$work/gpu0:/dev/gpu0" --device "$work/gpu1:/dev/gpu1"
  check "two devices by CDI" "$@" pod --device daymark/accelerator=all
  check "a rule for devices" "$@" pod --device-cgroup-rule "c 10:* rw"
  check "a privileged container" "$@" pod --privileged
  check "two bound files" "$@" pod -v "$work/gpu0:/dev/gpu0" -v "$work/gpu1:/dev/gpu1"
  for stage in createRuntime prestart createContainer; do check "a bundle's $stage" "$@" bundle "$stage" "$all"; done
}

all_start
more

# Then the licence limits to one chip.
advance_clock 73h
check "the chip is licensed" is licensed
all_start
more refuses "daymark: 2 GPUs for a container: gpu0: The job requests more GPUs than the licence allows.*gate container; can be bypassed by"
check "an excepted annotation" says "no permit needed: the container has no GPU" hook "$wide" "${both[@]}" --except team=node
check "a governor that hangs stays closed" while_hung refuses "did not respond before the timeout" hook "$(gpu 229)" "${both[@]}"
finish
