#!/usr/bin/env bash
# Builds the disk of a virtual machine for vm.sh from Debian's packages, unless it is cached, and prints its directory. It needs root.
#
# Usage: tests/cluster/root_image.sh CACHE SUITE [PACKAGE…]
#
# The directory has root.img, the kernel with its initrd, and the SSH keys. Its name depends on the arguments and on this script. Remove
# it to get newer packages. DAYMARK_VM_KERNEL names another suite from which to take the kernel, such as bullseye for Linux 5.10.
set -euo pipefail
cache=$1 suite=$2 kernel_suite=${DAYMARK_VM_KERNEL:-$2}
packages=("linux-image-amd64/$kernel_suite" initramfs-tools systemd systemd-sysv udev dbus kmod openssh-server iproute2 procps "${@:3}")
image=$cache/$suite-$({ echo "${packages[*]}" && cat "$0"; } | sha256sum | cut -c 1-12)
mkdir -p "$cache"
exec 9>"$image.lock" && flock 9
[ ! -d "$image" ] || { echo "$image"; exit; }

echo "Building a virtual machine with Debian $suite, which takes a few minutes." >&2
part=$image.part root=$image.part/root
rm -rf --one-file-system "$part" && mkdir -m 700 "$part"
# shellcheck disable=SC2016 # apt-get expands it
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Release: bookworm' | sed -n 1p)
sources=("deb $mirror $suite main")
[ "$kernel_suite" = "$suite" ] || sources+=("deb $mirror $kernel_suite main")
# mmdebstrap does not read this machine's apt settings, which a mirror of snapshots needs.
mirror_options=()
while read -r option; do mirror_options+=(--aptopt="$option"); done < <(apt-config dump Acquire::Check-Valid-Until Acquire::Check-Date)
# The initrd gets only the modules for the disk, because unpacking all of them takes long under emulation.
# shellcheck disable=SC2016 # mmdebstrap gives its hooks the root directory
unshare --mount mmdebstrap --mode=root --variant=apt --include="${packages[*]}" --dpkgopt=force-unsafe-io \
  --keyring=/usr/share/keyrings/debian-archive-keyring.gpg --aptopt='APT::Sandbox::User "root"' "${mirror_options[@]}" \
  --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
  --essential-hook='mkdir -p "$1/etc/initramfs-tools/conf.d" "$1/usr/share/initramfs-tools/modules.d"' \
  --essential-hook='printf "%s\n" MODULES=list COMPRESS=gzip RESUME=none >"$1/etc/initramfs-tools/conf.d/vm"' \
  --essential-hook='printf "%s\n" virtio_pci virtio_blk crc32c ext4 9pnet_virtio 9p >"$1/usr/share/initramfs-tools/modules.d/vm"' \
  "$suite" "$root" "${sources[@]}" >"$image.log" 2>&1 9>&- ||
  { tail -n 20 "$image.log" >&2; echo "The image could not be built. The whole output is in $image.log." >&2; exit 1; }

echo node >"$root/etc/hostname"
printf '%s\n' '127.0.0.1 localhost' '192.0.2.1 test' '192.0.2.2 node' >"$root/etc/hosts"
: >"$root/etc/resolv.conf"
: >"$root/etc/fstab"
tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
printf '%s\n' '[Match]' Name=eth0 '[Network]' Address=192.0.2.2/24 LinkLocalAddressing=no >"$root/etc/systemd/network/eth0.network"
{
  chroot "$root" systemctl enable systemd-networkd.service
  chroot "$root" systemctl mask systemd-networkd-wait-online.service getty.target timers.target e2scrub_reap.service
} >>"$image.log" 2>&1

ssh-keygen -q -t ed25519 -N '' -C '' -f "$part/key"
install -D -m 600 "$part/key.pub" "$root/root/.ssh/authorized_keys"
echo "192.0.2.2 $(cat "$root/etc/ssh/ssh_host_ed25519_key.pub")" >"$part/known_hosts"
printf '%s\n' 'MaxSessions 100' 'LoginGraceTime 0' 'PasswordAuthentication no' >"$root/etc/ssh/sshd_config.d/vm.conf"

cp "$root"/boot/vmlinuz-* "$part/vmlinuz"
cp "$root"/boot/initrd.img-* "$part/initrd.img"
mke2fs -q -t ext4 -d "$root" "$part/root.img" 12G >>"$image.log"
rm -rf --one-file-system "$root"
mv "$part" "$image"
echo "$image"
