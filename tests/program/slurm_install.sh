#!/usr/bin/env bash
# The Slurm install command, on private copies of /etc, /usr and /var/lib: slurm_install.sh SOURCE_DIR PROGRAM_DIR
# The Slurm guide runs jobs after it, and tests/cluster/slurm runs it on a newer Slurm.
set -uo pipefail
cd "$1" || exit
. tests/program/checks.sh
plugin=$(dirname "$(dirname "$2")")/packaging/slurm/spank_gate.so
[ "$(id -u)" = 0 ] || { finish "slurm install: needs root"; exit; }
command -v slurmctld slurmd srun >/dev/null || { finish "slurm install: needs the package slurm-wlm"; exit; }
[ -e "$plugin" ] || { finish "slurm install: the plugin was not built"; exit; }
if [ -z "${SLURM_INSTALL_WORK:-}" ]; then
  unshare --mount true || { finish "slurm install: needs mount namespaces"; exit; }
  work=$(mktemp -d)
  trap 'rmdir "$work"' EXIT
  SLURM_INSTALL_WORK=$work unshare --mount --propagation private "$0" "$@"
  exit
fi
work=$SLURM_INSTALL_WORK
unset SLURM_CONF CXX
mount -t tmpfs none "$work" && mount -t tmpfs none /run || exit
for directory in /etc /usr /var/lib; do
  mkdir -p "$work/upper$directory" "$work/scratch$directory"
  mount -t overlay none -o "lowerdir=$directory,upperdir=$work/upper$directory,workdir=$work/scratch$directory" $directory ||
    { finish "slurm install: needs overlay mounts"; exit; }
done
rm -rf /etc/slurm /etc/daymark/slurm /var/lib/daymark-slurm /usr/share/daymark/slurm
mkdir -p /usr/share/daymark /usr/lib/daymark /etc/slurm/plugstack.conf.d "$work/bin"
cp -r packaging/slurm /usr/share/daymark/
cp "$plugin" /usr/lib/daymark/
PATH=$work/bin:$PATH
install=/usr/share/daymark/slurm/install
conf=/etc/slurm/slurm.conf

snapshot() { (cd "$work/upper" && find etc var \( -type f -exec md5sum {} + \) -o -type d -print | sort); }
not() { ! "$@"; }
changes_nothing() { # WHAT STATUS TEXT COMMAND…
  local before
  before=$(snapshot)
  "${@:4}" >"$work/output" 2>&1
  same "$1: exit status" "$2" $?
  check "$1: says '$3', not: $(tail -n 3 "$work/output")" grep -qF -- "$3" "$work/output"
  same "$1: changes no file" "$before" "$(snapshot)"
}
# Slurm's programs report another version.
pretend_slurm() { printf '#!/bin/sh\necho slurm-wlm %s\n' "$1" | install /dev/stdin "$work/bin/slurmd"; } # VERSION
write_conf() { printf '%s\n' ClusterName=test SlurmctldHost=localhost AuthType=auth/none "$@" >$conf; }     # LINE…
slurm_reads_conf() { srun --version 2>&1 | tee /dev/stderr | not grep -v '^slurm'; }

changes_nothing "--help" 0 "--uninstall" $install --help
changes_nothing "an unknown option" 2 "--force is not an option" $install --force
changes_nothing "a bad GRES name" 2 "names separated by commas" $install --gres 'gpu npu'
changes_nothing "no slurm.conf" 1 "was not found" $install --conf /etc/slurm/none.conf
echo ConstrainDevices=yes >/etc/slurm/cgroup.conf
changes_nothing "another of Slurm's files" 1 "is not a slurm.conf" $install --conf /etc/slurm/cgroup.conf
rm /etc/slurm/cgroup.conf
write_conf GresTypes=gpu
changes_nothing "headers that do not exist" 1 "spank.h is missing" $install --headers /nowhere
changes_nothing "a mistyped GRES" 0 "gpus is not in the GresTypes" $install --gres gpus --dry-run

# A site with its own prologs, submit plugin and SPANK plugin, which had set up the last release by hand.
mkdir /etc/slurm/prolog.d
# shellcheck disable=SC2016 # the scripts expand it
for name in a b; do printf '#!/bin/sh\necho %s >>%s\nexit "${FAIL:-0}"\n' $name "$work/ran" | install /dev/stdin /etc/slurm/prolog.d/$name; done
write_conf JobSubmitPlugins=require_timelimit 'Include %c.conf'
printf ' prolog = /etc/slurm/prolog.d/* # ours' >/etc/slurm/test.conf
chmod 640 $conf
echo 'include /etc/slurm/plugstack.conf.d/*.conf' >/etc/slurm/plugstack.conf
printf '%s\n' '# ours' 'required /usr/lib/daymark/spank_gate.so strict' >/etc/slurm/plugstack.conf.d/site.conf
cp -a /etc/slurm "$work/original"

pretend_slurm 25.05.1
changes_nothing "no headers" 1 "spank.h is missing" $install
printf '#!/bin/sh\nexit 1\n' | install /dev/stdin "$work/compiler"
changes_nothing "a failing compiler" 1 "could not be built for Slurm 25.05" env CXX="$work/compiler" $install --headers /usr/include
# shellcheck disable=SC2016 # the mock expands it
printf '#!/bin/sh\nfor output; do :; done\ncp %s "$output"\n' "$plugin" | install /dev/stdin "$work/compiler"
changes_nothing "another Slurm's headers" 1 "but this machine runs 25.05" env CXX="$work/compiler" $install --headers /usr/include
rm "$work/bin/slurmd"
hash -r
mount --bind -o ro /etc/slurm /etc/slurm
changes_nothing "a file that cannot be written" 1 "Could not change /etc/slurm/" $install
umount /etc/slurm
changes_nothing "--dry-run" 0 "Would write $conf" $install --dry-run

check "installing" $install
check "the packaged plugin is used" cmp "$plugin" /var/lib/daymark-slurm/spank_gate.so
check "Slurm accepts the files" slurm_reads_conf
same "slurm.conf keeps its mode" 640 "$(stat -c %a $conf)"
check "the site's submit plugin stays" grep '^JobSubmitPlugins=require_timelimit,lua ' $conf
check "the old plugin line is gone" not grep -r '^required' /etc/slurm
check "and its options are kept" grep '^optional .* strict$' /etc/daymark/slurm/plugstack.conf
check "the prolog runs" env -i SLURM_JOB_ID=7 /etc/daymark/slurm/prolog
same "after the site's, in Slurm's order" "b a" "$(xargs <"$work/ran")"
check "and records the job" test -e /run/daymark/jobs/slurm-7
env -i FAIL=3 SLURM_JOB_ID=8 /etc/daymark/slurm/prolog
same "the site's prolog can still drain the node" 3 $?
check "the epilog runs" env -i SLURM_JOB_ID=7 /etc/daymark/slurm/epilog
check "and removes the record" test ! -e /run/daymark/jobs/slurm-7
changes_nothing "installing again" 0 "Nothing to change." $install
changes_nothing "--refresh" 0 "Nothing to change." $install --refresh
echo earlier | tee -a /var/lib/daymark-slurm/{source,spank_gate.so} >/dev/null
install -D packaging/setup /usr/libexec/daymark/setup
check "an upgrade of the package" /usr/libexec/daymark/setup install
check "installs its new plugin" cmp /usr/lib/daymark/spank_gate.so /var/lib/daymark-slurm/spank_gate.so
check "--gres" $install --gres dcu,npu
changes_nothing "the GRES are remembered" 0 "Nothing to change." $install
check "the prolog runs for a GRES that does not count" env -i SLURM_JOB_ID=9 SLURM_JOB_GPUS=0 /etc/daymark/slurm/prolog
same "and records no GPU" $'SLURM_JOB_ID=9\nDAYMARK_CHIPS_HERE=0' "$(cat /run/daymark/jobs/slurm-9)"
pretend_slurm 24.11.5
check "a dry run on a newer Slurm" $install --no-plugin --dry-run
check "keeps the site's prolog in the script that the running slurmd calls" not grep -e slurm/prolog -e $conf <<<"$(<"$work/said")"
rm "$work/bin/slurmd"

# After an upgrade, Slurm cannot load the plugin. Here it is the plugin whose version changes.
printf '%s\n' 'const char plugin_name[] = "daymark_gate", plugin_type[] = "spank";' 'const unsigned plugin_version = 0x150800;' |
  cc -x c -shared -fPIC - -o /var/lib/daymark-slurm/spank_gate.so
check "Slurm still starts with a plugin of another version" srun --version
check "the drop-in replaces it" sh -c "$(sed -n 's/^ExecStartPre=-//p' /etc/systemd/system/slurmd.service.d/daymark.conf)"
check "with one that fits" cmp "$plugin" /var/lib/daymark-slurm/spank_gate.so
mv /usr/share/daymark/slurm "$work/removed"
check "without the package, the prolog drains no node" env -i SLURM_JOB_ID=10 /etc/daymark/slurm/prolog
mv "$work/removed" /usr/share/daymark/slurm

check "--uninstall" $install --uninstall
sed -i /spank_gate/d "$work/original/plugstack.conf.d/site.conf"
check "restores the site's files" diff -r "$work/original" /etc/slurm
check "removes the plugin and the drop-in" test ! -e /var/lib/daymark-slurm -a ! -e /etc/systemd/system/slurmd.service.d/daymark.conf
rm "$work/ran"
check "until Slurm is reconfigured, it can still run the prolog" env -i SLURM_JOB_ID=11 /etc/daymark/slurm/prolog
check "which is only the site's" test -e "$work/ran" -a ! -e /run/daymark/jobs/slurm-11
changes_nothing "uninstalling again" 0 "Nothing to change." $install --uninstall

write_conf 'Prolog=/bin/true Epilog=/bin/true'
changes_nothing "two settings on a line" 1 "Put it on a line of its own" $install
write_conf
echo 'function slurm_job_submit() end' >/etc/slurm/job_submit.lua
changes_nothing "a script that the site has not enabled" 1 "would also enable" $install
write_conf JobSubmitPlugins=lua ProctrackType=proctrack/linuxproc
check "installing beside the site's job_submit.lua" $install
cp "$work/said" "$work/installed"
same "keeps that script" 'function slurm_job_submit() end' "$(cat /etc/slurm/job_submit.lua)"
check "and says what to add" grep "is your own" "$work/installed"
check "a Slurm without cgroup v2 gets a warning" grep "does not use cgroup v2" "$work/installed"
check "so does one that runs the prolog only at a job's first step" grep "Set PrologFlags=Contain" "$work/installed"
echo PrologFlags=Alloc,contain >>$conf
sed -i s/linuxproc/cgroup/ $conf
check "--no-plugin" $install --no-plugin
check "has no such warning once the flag is set" not grep PrologFlags <<<"$(<"$work/said")"
check "leaves no plugin to load" test ! -e /etc/daymark/slurm/plugstack.conf
check "and Slurm does not miss it" slurm_reads_conf

mkdir -p /var/lib/spool/conf-cache
printf '%s\n' SlurmctldHost=head >/var/lib/spool/conf-cache/slurm.conf
check "installing on a node without a configuration of its own" $install --conf /var/lib/spool/conf-cache/slurm.conf
same "leaves slurmd's copy alone" SlurmctldHost=head "$(cat /var/lib/spool/conf-cache/*)"
finish
