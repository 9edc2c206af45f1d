#!/usr/bin/env bash
# Installs a release in a copy of a clean system, boots its systemd, and uses the service as the manual says.
#
# Usage: service.sh deb|rpm|tarball|upgrade CLEAN_ROOT DIRECTORY MOCK_NVML PREVIOUS_DEB
#
# script/package --try runs it as root, from the top of the source directory. DIRECTORY has the release's files.
# shellcheck disable=SC2119 # finish needs no argument
set -uo pipefail
[ -n "${SERVICE_MOUNTS:-}" ] || SERVICE_MOUNTS=own exec unshare -m --propagation private "$0" "$@"
. tests/program/checks.sh
. tests/program/systemd_container.sh
. tests/install/release_files.sh
find_release_files "$3" "$(uname -m)" || exit
mock=$4
previous=$5
work=$(mktemp -d)
root=$work/root
trap 'stop_container; rm -rf --one-file-system "$work"' EXIT
mount_unified_cgroups || exit
cp -a "$2" "$root"
cp "$deb" "$root/opt/daymark.deb"
cp "$rpm" "$root/opt/daymark.rpm"
cp "$tarball" "$root/opt/daymark.tar.gz"
options_file=$root/etc/default/daymark
program=/usr/bin/daymark

stop_if_failed() {
  [ "$failed" != 0 ] || return 0
  inside journalctl --no-pager --lines=30 --unit='daymark*'
  finish
  exit
}

# The container has no network, so packages that have dependencies are installed before it boots.
before_boot() { env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive chroot "$root" "$@"; }
apt_get=(env DEBIAN_FRONTEND=noninteractive apt-get -y -qq --no-install-recommends)
has_booted() { inside systemctl is-system-running | grep -Eq 'running|degraded'; }
# The container gets an empty PCI bus, whatever this machine has.
boot() {
  start_container multi-user.target "$(oci_mount /sys/bus/pci/devices tmpfs tmpfs)" && until_true has_booted && return
  fail "systemd does not start: $(cat "$work/log")"
  stop_if_failed
}

as_service() { # COMMAND…
  inside setpriv --reuid=daymark --regid=daymark --init-groups env -C /var/lib/daymark DAYMARK_HOME=/var/lib/daymark DAYMARK_FAKE_NVML=/etc/gpus "$@"
}
daymark() { as_service "$program" "$@"; }
answers() { daymark "${@:2}" --json | jq -ce "$1"; } # FILTER ARGUMENT…
unit_property() { inside systemctl show --value "--property=$1" daymark; }
has_group() { inside grep -E "^Groups:.*\b$(inside getent group "$1" | cut -d : -f 3)\b" "/proc/$(unit_property MainPID)/status"; }
in_host_mount_namespace() { [ "$(inside readlink /proc/1/ns/mnt)" = "$(inside readlink "/proc/$(unit_property MainPID)/ns/mnt")" ]; }
not() { ! "$@"; }
chip_ids() { answers '[.chips[] | [.name, .chip]]' status; }
has_gpus() { answers '.chips | length == 2' status && daymark status --check && daymark gate run -- true; }
has_usage_beyond() { answers ".proven and .total.chip_seconds > $1" usage report; } # SECONDS
# Usage is recorded once a minute, which is longer than one wait.
usage_grows() { until_true has_usage_beyond "$2" || true; eventually "$1" has_usage_beyond "$2"; } # WHAT SECONDS

# Installs the mock of NVIDIA's library where a driver would, with those of its libraries that the system lacks.
install_driver() {
  local library
  for library in "$mock" $(ldd "$mock" | grep -oP '=> \K/\S+'); do
    [ -e "$root/usr/lib/$(uname -m)-linux-gnu/${library##*/}" ] || cp "$library" "$root/usr/lib/$(uname -m)-linux-gnu/"
  done
  inside ldconfig
}

# Only this group can read the mock's GPUs, as with the device files of AMD and Ascend.
describe_gpus() { # GROUP
  local gpu
  for gpu in 1 2; do
    printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-$gpu" "serial 165432100000$gpu" "pci 00000000:0$gpu:00.0" "watts 400" "busy 97" "tensor 50" "clock 1700"
  done >"$root/etc/gpus.new"
  inside chmod 640 /etc/gpus.new
  inside chgrp "$1" /etc/gpus.new
  inside mv /etc/gpus.new /etc/gpus
}

main_job() {
  local fingerprint
  eventually "the service governs the GPUs" has_gpus
  stop_if_failed
  same "gate run" training "$(daymark gate run -- echo training | head -n 1)"
  usage_grows "usage is recorded" 0
  eventually "a bundle is made" daymark bundle make --chip gpu0 --out gpu0.bundle
  fingerprint=$(daymark charter show law/fleet.charter | awk 'NR == 1 { print $2 }')
  check "the bundle verifies" daymark verify bundle gpu0.bundle --trust "$fingerprint"
  same "the service runs as its user" daymark "$(inside stat -c %U "/proc/$(unit_property MainPID)")"
}

# The service starts on a machine that has neither a driver nor its group.
start_before_driver() {
  same "the mode of the options file" 600 "$(stat -c %a "$options_file")"
  same "installing starts nothing" inactive "$(unit_property ActiveState)"
  printf '%s\n' DAYMARK_FAKE_NVML=/etc/gpus 'DAYMARK_OPTIONS="--metrics 127.0.0.1:9400"' >>"$options_file"
  check "the service starts" inside systemctl enable --now daymark
  eventually "the service runs without a driver, and simulates nothing" answers '.chips == []' status
  inside groupadd --system HwHiAiUser
  describe_gpus HwHiAiUser
  install_driver
  eventually "the service joins the driver's new group" has_group HwHiAiUser
  check "the service joins the groups that existed" has_group video
}

serves_metrics() {
  inside bash -c 'exec 3<>/dev/tcp/127.0.0.1/9400 && printf "GET /metrics HTTP/1.0\r\nHost: localhost\r\n\r\n" >&3 && cat <&3' | grep '^DCGM_FI_DEV_POWER_USAGE'
}

check_sandbox() {
  check "the service has a sandbox" not in_host_mount_namespace
  inside sh -c 'cd /sys/bus/pci/devices && mkdir 0000:c1:00.0 && echo 0x19e5 >0000:c1:00.0/vendor && echo 0x020000 >0000:c1:00.0/class'
  inside sh -c 'systemctl daemon-reload && systemctl restart daymark'
  same "Huawei's network cards do not change that" strict "$(unit_property ProtectSystem)"
  inside sh -c 'echo 0x120000 >/sys/bus/pci/devices/0000:c1:00.0/class && systemctl daemon-reload && systemctl restart daymark'
  eventually "the service is back" has_gpus
  check "beside an Ascend NPU, the service stays in the host's mount namespace" in_host_mount_namespace
}

# NVIDIA's device files are missing after a boot until root, or a setuid program, creates them.
check_reboot() {
  local before
  before=$(chip_ids)
  printf '#!/bin/sh\ntouch /dev/nvidiactl\n' | install /dev/stdin "$root/usr/bin/nvidia-smi"
  stop_container
  boot
  eventually "the service starts at boot" has_gpus
  same "the GPUs after a power cut" "$before" "$(chip_ids)"
  check "NVIDIA's device files are created" inside test -e /dev/nvidiactl
}

# The command has quotes and a variable, as in the unit's example.
check_watcher() {
  cat >"$root/etc/default/daymark-watch" <<'END'
DAYMARK_WATCH_COMMAND='echo "$DAYMARK_EVENT_SUMMARY" >>/var/lib/daymark/mail'
OPTIONS="--every 1s"
END
  check "the watcher starts" inside systemctl enable --now daymark-watch
  check "a suspension is signed" daymark order draft suspend --chip gpu0 --for 1h --reason "Export review" --propose
  eventually "the watcher reports it" grep "is in the log.*Export review" "$root/var/lib/daymark/mail"
}

check_reinstall() { # COMMAND…
  local before
  before=$(unit_property InvocationID)
  check "installing again" inside "$@"
  check "installing again restarts the service" test "$(unit_property InvocationID)" != "$before"
  eventually "the service is back" has_gpus
  check "the options are kept" grep ^DAYMARK_OPTIONS "$options_file"
  same "the service stays enabled" enabled "$(unit_property UnitFileState)"
}

check_removal() { # COMMAND…
  mkdir -p "$root/etc/systemd/system/gpu.slice.d"
  touch "$root/etc/systemd/system/gpu.slice.d/daymark-gate.conf"
  check "removal is refused while a slice needs the gate" not inside "$@"
  rm "$root/etc/systemd/system/gpu.slice.d/daymark-gate.conf"
  check "removal" inside "$@"
  same "removal stops the service" inactive "$(unit_property ActiveState)"
  same "removal stops the watcher of groups" inactive "$(inside systemctl is-active daymark-groups)"
  same "removal stops the watcher" inactive "$(inside systemctl is-active daymark-watch)"
  check "removal disables the service" test ! -L "$root/etc/systemd/system/multi-user.target.wants/daymark.service"
  check "removal keeps the data" test -s "$root/var/lib/daymark/law/fleet.charter"
}

use_service() {
  start_before_driver
  main_job
  eventually "the options file reaches the service" serves_metrics
}

try_deb() {
  local watcher
  check "installing the .deb" before_boot "${apt_get[@]}" install /opt/daymark.deb || return
  boot
  check "systemd accepts the units" inside sh -c 'cd /usr/lib/systemd/system && ! systemd-analyze verify --man=no daymark* 2>&1 | grep .'
  use_service
  check_sandbox
  check_watcher
  check_reboot
  eventually "the watcher starts at boot" inside systemctl is-active daymark-watch
  watcher=$(inside systemctl show --property=InvocationID daymark-watch)
  check_reinstall dpkg --install /opt/daymark.deb
  check "installing again restarts the watcher" test "$(inside systemctl show --property=InvocationID daymark-watch)" != "$watcher"
  echo DAYMARK_OPTIONS=--no-such-option >>"$options_file"
  inside systemctl restart daymark
  eventually "a wrong option is not retried" inside systemctl is-failed daymark
  sed -i '$d' "$options_file"
  inside systemctl restart daymark
  eventually "the service is back" has_gpus
  check_removal dpkg --remove daymark
}

# Debian's rpm does not know which packages are installed, so it can't check the requirements.
try_rpm() {
  check "installing rpm" before_boot "${apt_get[@]}" install rpm || return
  boot
  check "installing the .rpm" inside rpm --install --force-debian --nodeps /opt/daymark.rpm || return
  check "the installed files are intact" inside rpm --verify --nodeps daymark
  use_service
  check_reinstall rpm --reinstall --force-debian --nodeps /opt/daymark.rpm
  check_removal rpm --erase --force-debian --nodeps daymark
  check "removal leaves no files" test ! -e "$root/usr/share/daymark" -a ! -e "$root/usr/libexec/daymark"
}

try_tarball() {
  local install='tar -x -f /opt/daymark.tar.gz -C /usr/local --strip-components=1 && /usr/local/libexec/daymark/setup install'
  program=/usr/local/bin/daymark
  boot
  check "the tarball runs from any directory" inside sh -c 'cd /srv && tar -x -f /opt/daymark.tar.gz && daymark-*/bin/daymark catalog show cm384'
  check "installing the tarball" inside sh -c "$install" || return
  use_service
  check_sandbox
  check_reinstall sh -c "$install"
  check_removal /usr/local/libexec/daymark/setup remove
}

# Version 0.1.0 had no options file, so its users wrote a drop-in, which they may still have. The test needs the settings of both files.
configure_previous() {
  local drop_in=$root/etc/systemd/system/daymark.service.d/override.conf
  mkdir -p "${drop_in%/*}"
  printf '%s\n' '[Service]' ExecStart= 'ExecStart=/usr/bin/daymark up --figures 127.0.0.1:9400' >"$drop_in"
  if [ -e "$options_file" ]; then
    echo DAYMARK_FAKE_NVML=/etc/gpus >>"$options_file"
  else
    echo Environment=DAYMARK_FAKE_NVML=/etc/gpus >>"$drop_in"
  fi
}

try_upgrade() {
  local chips recorded size version invocation
  version=$(dpkg-deb --field "$deb" Version)
  check "the previous package has a version below $version" dpkg --compare-versions "$(dpkg-deb --field "$previous" Version)" lt "$version" || return
  cp "$previous" "$root/opt/previous.deb"
  check "installing the last release" before_boot "${apt_get[@]}" install /opt/previous.deb || return
  configure_previous
  boot
  describe_gpus daymark
  install_driver
  inside systemctl enable --now daymark >/dev/null
  eventually "the last release governs the GPUs" has_gpus
  stop_if_failed
  usage_grows "the last release records usage" 0
  chips=$(chip_ids)
  recorded=$(answers .total.chip_seconds usage report)
  cp "$root/var/lib/daymark/chips/gpu0/usage.records" "$work/records"
  size=$(stat -c %s "$work/records")
  invocation=$(unit_property InvocationID)

  # If the packaged options file has changed, dpkg asks whether to keep the edited one. This is its default answer.
  check "upgrading" inside "${apt_get[@]}" -o Dpkg::Options::=--force-confold install /opt/daymark.deb || return
  same "the installed version" "$version" "$(inside dpkg-query --show daymark | cut -f 2)"
  check "upgrading restarts the service" test "$(unit_property InvocationID)" != "$invocation"
  same "the service runs the new program" "$program" "$(inside readlink "/proc/$(unit_property MainPID)/exe")"
  check "removing the libraries of the last release" inside "${apt_get[@]}" autoremove
  install_driver
  inside systemctl restart daymark
  main_job
  same "the GPUs keep their IDs" "$chips" "$(chip_ids)"
  check "the earlier records are unchanged" cmp -n "$size" "$work/records" "$root/var/lib/daymark/chips/gpu0/usage.records"
  usage_grows "the usage continues from the earlier total" "$recorded"
  check "the drop-in still applies" inside grep -aq -e --figures "/proc/$(unit_property MainPID)/cmdline"
  eventually "the metrics are still served" serves_metrics
}

"try_$1"
stop_if_failed
finish
