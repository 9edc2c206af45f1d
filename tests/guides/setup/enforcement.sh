# shellcheck shell=bash
# The page attaches the kernel gate to one cgroup, which is created and removed here.
guide_cgroup=$(findmnt -n -o TARGET -t cgroup2 | head -1)/daymark-trial-$$
if [ "$(id -u)" != 0 ] || ! [ -c /dev/fuse ] || [[ $guide_cgroup == /daymark-* ]] || ! mkdir "$guide_cgroup"; then
  skip_guide "The kernel gate needs root, cgroup v2 and /dev/fuse."
fi
remove_guide_cgroup() {
  [ ! -d "$guide_cgroup" ] || find "$guide_cgroup" -depth -type d -exec rmdir {} +
}
trap remove_guide_cgroup EXIT
export DAYMARK_JOBS=$GUIDE_SCRATCH/jobs

# Find out whether this kernel accepts eBPF programs, with an installation that the page never sees.
# shellcheck source=tests/program/checks.sh
. "$GUIDE_SOURCE/tests/program/checks.sh"
probe() { DAYMARK_HOME=$GUIDE_SCRATCH/probe daymark "$@"; }
probe up --detach --gpu-source simulated:1
DAYMARK_HOME=$GUIDE_SCRATCH/probe daymark gate enforce --slice "$guide_cgroup" --devices /dev/fuse 2>"$GUIDE_SCRATCH/probe.log" &
probing=$!
attached_or_failed() { probe gate enforce --show --slice "$guide_cgroup" || ! kill -0 "$probing"; }
until_true attached_or_failed
kill "$probing" || true
wait "$probing" || true
probe down
if grep -q BPF_ "$GUIDE_SCRATCH/probe.log"; then skip_guide "This kernel does not accept eBPF programs."; fi
probe gate enforce --off --slice "$guide_cgroup"
