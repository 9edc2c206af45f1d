# shellcheck shell=bash disable=SC2154
# A Debian virtual machine for tests that need a whole node: systemd, cgroup v2 alone, Debian's kernel and real reboots. QEMU emulates
# the processor, so no hardware support is needed. Set DAYMARK_VM_ACCEL=kvm to use it where it exists. A test looks like this:
#
#   cd "$1"                                  # the top of the source directory
#   . tests/kubernetes/common.sh             # checks, `skip`, `needs` and `isolate`; $2 is the program's directory
#   . tests/cluster/vm.sh
#   vm_needs                                 # skips the test without DAYMARK_LONG=1, root or QEMU
#   vm_image unstable slurm-wlm munge        # before `isolate`, because the first call downloads the packages
#   isolate "$@"                             # the test's own network, mounts and processes, and $work
#   vm_start                                 # boots; the guest's changes to its disk last until vm_stop
#   vm_install "$2/daymark" /usr/bin/daymark
#   check "it runs" vm daymark --version     # arguments arrive unchanged; standard input is empty
#   vm_script <<<'echo 1 >/etc/example'      # a Bash script that stops at its first error
#   vm_reboot
#   soon "it is back" vm systemctl is-active example
#   vm_stop
#   finish
#
# The guest is called `node` and has the address $vm_guest. Its only neighbour is the test, at $vm_host, and it has no default route.
# It sees $vm_share, a directory in $work, at the same path. Its console is logged in $work/vm/console. Images are cached in build/vm,
# or in DAYMARK_VM_CACHE. The packages' services are enabled as Debian enables them.
#
# `vm_second COMMAND…` runs any of these functions for a second guest, `node2`, which has the next address on the same network. Its
# image needs systemd 256 or later.
vm_host=192.0.2.1
vm_guest=192.0.2.2
vm_name=vm # the current guest's network interface, and its directory in $work
declare -A vm_processes
vm_directory=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

vm_needs() {
  [ "${DAYMARK_LONG:-0}" = 1 ] || skip "runs only with script/test --long"
  [ "$(id -u)" = 0 ] || skip "needs root"
  [ "$(uname -m)" = x86_64 ] || skip "needs an x86-64 machine"
  local tool
  for tool in qemu-system-x86_64 mmdebstrap mke2fs ssh; do
    command -v $tool >/dev/null || skip "$tool is missing (script/bootstrap cluster)"
  done
}

vm_image() { # SUITE PACKAGE… : chooses the image that vm_start boots, and builds it unless it is cached
  vm_root=$("$vm_directory/root_image.sh" "${DAYMARK_VM_CACHE:-$PWD/build/vm}" "$@") || exit
}

vm_second() { # COMMAND…
  local vm_name=vm2 vm_guest=192.0.2.3
  "$@"
}

vm_connect() {
  if ! ip link show vm0 >/dev/null 2>&1; then
    ip link add vm0 address 52:54:00:00:00:01 type bridge && ip address add $vm_host/24 dev vm0 && ip link set vm0 up || return
  fi
  ip tuntap add $vm_name mode tap && ip link set $vm_name master vm0 up
}

vm_start() { # [MEGABYTES [PROCESSORS]]
  if [ "$$" != 1 ] || [ -n "$(ip route show default)" ]; then
    echo "vm_start needs the test's own network namespace. Call isolate first." >&2
    exit 1
  fi
  vm_share=$work/share
  mkdir -p "$work/$vm_name" "$vm_share"
  vm_connect || exit
  local kernel="root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 mitigations=off cgroup_no_v1=all"
  kernel+=" norandmaps" # QEMU reuses translated code only if it is at the same address
  kernel+=" systemd.default_timeout_start_sec=600 systemd.default_device_timeout_sec=600"
  if [ $vm_name != vm ]; then
    # The credential becomes a .network file, whose name sorts before that of the image's.
    kernel+=" systemd.hostname=node2 systemd.set_credential_binary=network.network.10-second:"
    kernel+=$(printf '%s\n' '[Match]' Name=eth0 '[Network]' "Address=$vm_guest/24" LinkLocalAddressing=no | base64 -w 0)
  fi
  # The default processor lacks instructions that current programs assume, and `max` is slow to emulate.
  qemu-system-x86_64 -accel "${DAYMARK_VM_ACCEL:-tcg}" -cpu Nehalem -m "${1:-2048}" -smp "${2:-1}" -nodefaults -display none \
    -kernel "$vm_root/vmlinuz" -initrd "$vm_root/initrd.img" -append "$kernel" -serial "file:$work/$vm_name/console" \
    -drive "file=$vm_root/root.img,format=raw,if=virtio,snapshot=on" -device virtio-rng-pci \
    -netdev tap,id=net,ifname=$vm_name,script=no,downscript=no -device "virtio-net-pci,netdev=net,romfile=,mac=52:54:00:00:00:0${vm_guest##*.}" \
    -virtfs "local,path=$vm_share,mount_tag=share,security_model=none" </dev/null >"$work/$vm_name/qemu" 2>&1 &
  vm_processes[$vm_name]=$!
  vm_await_boot ""
  # The entry in fstab mounts the directory again after a reboot, before any service starts.
  vm_script <<SCRIPT || exit
mkdir -p '$vm_share'
echo 'share $vm_share 9p trans=virtio,version=9p2000.L,msize=524288 0 0' >>/etc/fstab
mount '$vm_share'
SCRIPT
}

vm_reboot() {
  local boot
  boot=$(vm cat /proc/sys/kernel/random/boot_id) || exit
  vm systemctl reboot 2>/dev/null # the connection may end before the command does
  vm_await_boot "$boot"
}

vm_stop() {
  vm_ssh -O exit 2>/dev/null
  kill "${vm_processes[$vm_name]}" && wait "${vm_processes[$vm_name]}"
  ip link delete $vm_name
}

vm() { vm_pipe "$@" </dev/null; }      # COMMAND… : runs it as root in the guest, and returns its status
vm_pipe() { vm_ssh -- "${*@Q}"; }      # COMMAND… : the same with the caller's standard input
vm_script() { vm bash --norc -euo pipefail -c "$(cat)"; } # runs the script on standard input

soon() { # WHAT COMMAND… : a check that waits. Asking more often would take the processor from the guest.
  local deadline=$((SECONDS + 600))
  until "${@:2}" >/dev/null 2>&1 || [ $SECONDS -ge $deadline ]; do sleep 5; done
  check "$@"
}

vm_copy() { # SOURCE DESTINATION : copies a file, or a directory's contents, to the guest's disk, which is faster to read than $vm_share
  local staged status
  staged=$(mktemp -d "$vm_share/copy.XXXXXX") && cp -RLT --preserve=mode "$1" "$staged/it" || return
  # shellcheck disable=SC2016 # the guest expands it
  vm sh -c 'mkdir -p "$(dirname "$2")" && cp -RT --remove-destination --preserve=mode "$1" "$2"' sh "$staged/it" "$2"
  status=$?
  rm -rf "$staged"
  return $status
}

vm_install() { # PROGRAM DESTINATION : copies a program or library of this machine, our libstdc++, and the shared libraries that the guest lacks
  local name path present
  vm_copy "$1" "$2" && present=$(vm ldconfig -p) || return
  while read -r name _ path _; do
    [[ $name != libstdc++.* && $present == *[[:space:]]"$name "* ]] || vm_copy "$path" "/usr/local/lib/$name" || return
  done < <(ldd "$1" | grep ' => /')
  vm ldconfig
}

# All commands share one connection, because the key exchange takes seconds under emulation.
vm_ssh() { # ARGUMENT…
  ssh -F /dev/null -i "$vm_root/key" -o BatchMode=yes -o IdentitiesOnly=yes -o IdentityAgent=none -o LogLevel=ERROR \
    -o "UserKnownHostsFile=$vm_root/known_hosts" -o ConnectTimeout=60 -o ServerAliveInterval=10 -o ServerAliveCountMax=12 \
    -o HostKeyAlias=192.0.2.2 -o ControlMaster=auto -o "ControlPath=$work/$vm_name/ssh" -o ControlPersist=yes root@$vm_guest "$@"
}

vm_await_boot() { # PREVIOUS_BOOT_ID
  local deadline=$((SECONDS + 900)) boot
  until boot=$(vm cat /proc/sys/kernel/random/boot_id 2>/dev/null) && [ "$boot" != "$1" ]; do
    if [ $SECONDS -ge $deadline ] || ! kill -0 "${vm_processes[$vm_name]}" 2>/dev/null; then
      echo "The virtual machine did not start." >&2
      tail -n 40 "$work/$vm_name"/{qemu,console} >&2
      exit 1
    fi
    vm_ssh -O exit 2>/dev/null
    sleep 2
  done
}
