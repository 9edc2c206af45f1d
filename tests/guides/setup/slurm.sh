# shellcheck shell=bash
# A real Slurm node with two mock GPUs, on which Daymark enforces a licence for one GPU per job.
command -v slurmctld slurmd srun >/dev/null || skip_guide "This guide needs the package slurm-wlm."
plugin=$GUIDE_BUILD/packaging/slurm/spank_gate.so
[ -e "$plugin" ] || skip_guide "The SPANK plugin was not built. It needs libslurm-dev and a build without sanitizers."
# shellcheck source=tests/guides/setup/enforcing-node.sh
. "$GUIDE_SOURCE/tests/guides/setup/enforcing-node.sh"
# shellcheck source=tests/program/slurm_node.sh
. "$GUIDE_SOURCE/tests/program/slurm_node.sh"
slurm=$GUIDE_SCRATCH/slurm
trap 'stop_slurm; daymark down' EXIT
start_enforcing
install_package_privately
sudo cp "$plugin" /usr/lib/daymark/
mkdir "$slurm"
sudo mount --bind "$slurm" /etc/slurm
# Slurm resolves no IPv4 address while 127.0.0.1 is the only one, as in the page's own network namespace.
[ /proc/self/ns/net -ef /proc/1/ns/net ] || getent ahostsv4 localhost || python3 -c '
import fcntl, socket, struct
set_address = 0x8916  # SIOCSIFADDR
fcntl.ioctl(socket.socket(), set_address, struct.pack("16sH2x4s16x", b"lo:1", socket.AF_INET, socket.inet_aton("127.0.0.2")))'
slurmctld() { privately slurmctld "$@"; }
slurmd() { privately slurmd "$@"; }
srun() { privately srun "$@"; }
# The node also has 16 NPUs, to show that they count.
for device in gpu{0,1} davinci{0..15}; do mknod -m 666 "$slurm/$device" c 1 5; done
printf '%s\n' "Name=gpu File=$slurm/gpu[0-1]" "Name=npu File=$slurm/davinci[0-15]" >"$slurm/gres.conf"
slurm_gres=gpu:2,npu:16
# shellcheck disable=SC2119 # The install command adds the lines to slurm.conf.
start_slurm || { tail "$slurm"/*.log; false; }
