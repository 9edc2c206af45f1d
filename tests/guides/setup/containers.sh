# shellcheck shell=bash
# Real Podman and runc, two mock NVIDIA device files, and a licence for one GPU per job.
PATH=$PATH:/usr/sbin
for tool in podman runc busybox; do command -v $tool >/dev/null || skip_guide "This guide needs $tool."; done
# shellcheck source=tests/guides/setup/enforcing-node.sh
. "$GUIDE_SOURCE/tests/guides/setup/enforcing-node.sh"
group=daymark-guide-$$
trap 'daymark down; find /sys/fs/cgroup -depth -type d -path "*/$group*" -exec rmdir {} \;' EXIT
start_enforcing
install_package_privately

devices=$GUIDE_SCRATCH/dev
mkdir "$devices"
sudo mount -t tmpfs none "$devices"
sudo cp -a /dev/{null,zero,full,random,urandom,tty} "$devices"
sudo mkdir "$devices/shm"
for gpu in 0 1; do sudo mknod "$devices/nvidia$gpu" c 195 $gpu || skip_guide "This machine does not allow device files."; done
sudo mount --move "$devices" /dev

# Podman keeps its storage and cgroups apart from those of this machine, and never pulls an image.
mkdir -p "$GUIDE_SCRATCH"/{bin,image/bin}
cat >"$GUIDE_SCRATCH/bin/podman" <<END
#!/bin/bash
[ "\$1" != run ] || set -- run --pull never --network none --cgroup-parent /$group \\
  --ulimit nofile=1024:1024 --ulimit nproc=1024:1024 "\${@:2}"
exec $(command -v podman) --root /run/podman-root --runroot /run/podman-run --storage-driver vfs --runtime runc \\
  --cgroup-manager cgroupfs --events-backend file "\$@"
END
chmod +x "$GUIDE_SCRATCH/bin/podman"
PATH=$GUIDE_SCRATCH/bin:$PATH
cp "$(command -v busybox)" "$GUIDE_SCRATCH/image/bin/"
ln -s busybox "$GUIDE_SCRATCH/image/bin/echo"
tar -C "$GUIDE_SCRATCH/image" -c . | sudo podman import -q - localhost/busybox:latest
sudo podman --hooks-dir "$GUIDE_SCRATCH/image" info >/dev/null || skip_guide "Podman does not run on this machine."
