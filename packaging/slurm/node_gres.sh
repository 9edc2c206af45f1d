#!/bin/sh
# Prints this node's GRES as slurmd sees them, after it has merged slurm.conf, gres.conf and what AutoDetect finds. It needs root,
# SLURM_CONF and SLURMD_NODENAME. The first line identifies the running slurmd, and Slurm's records follow:
#
#   # PID START_TIME DIRECTORY_OF_SCONTROL
#   NAME COUNT [FILES [MIG_PROFILE]]
#   # mixed                              if the GPUs are of several types
#   # prolog alloc|step                  without PrologFlags=Contain: whether the prolog runs at a job's start or at its first step
PATH=/usr/bin:/bin
set -u

# Prints the slurmd among this script's ancestors. slurmstepd has none, so it gets the first one on the machine.
find_slurmd() {
  process=$PPID
  while [ "${process:-0}" -gt 1 ]; do
    if grep -qx slurmd "/proc/$process/comm"; then
      echo "$process"
      return
    fi
    process=$(awk '$1 == "PPid:" { print $2 }' "/proc/$process/status")
  done
  grep -sl '^[0-9]* (slurmd) [^Z]' /proc/[0-9]*/stat | cut -d / -f 3 | sort -n | head -n 1
}

# With cgroup v2, `slurmd -G` moves itself to another cgroup, and can reset limits such as MemSpecLimit. It gets a configuration
# without that plugin. Before 24.05 a plugin is mandatory, but the one for cgroup v1 changes nothing when it starts.
without_cgroups() {
  version=$("$program" -V | sed -n 's/^[^ ]* \([0-9]*\)\..*/\1/p')
  plugin=disabled
  [ "${version:-0}" -ge 24 ] || plugin=cgroup/v1
  ln -s "${SLURM_CONF%/*}"/* "$scratch/"
  rm -f "$scratch/cgroup.conf"
  echo "CgroupPlugin=$plugin" >"$scratch/cgroup.conf"
  SLURM_CONF=$scratch/${SLURM_CONF##*/}
}

# If the controller does not answer, the local file is the best guess, although the setting may be in a file that it includes.
describe_prolog() {
  flags=$({ timeout -s KILL 3 "${program%/*/*}/bin/scontrol" show config || sed 's/#.*//' "$SLURM_CONF"; } | grep -iw PrologFlags)
  case $(echo "$flags" | tr '[:upper:]' '[:lower:]') in
    *contain* | *x11* | *runinjob*) ;;
    *alloc*) echo '# prolog alloc' ;;
    *) echo '# prolog step' ;;
  esac
}

slurmd=$(find_slurmd)
program=$(readlink "/proc/${slurmd:-none}/exe") || exit
program=${program% (deleted)}
scratch=$(mktemp -d) || exit
trap 'rm -rf "$scratch"' EXIT
without_cgroups
# The program behaves as slurmd only under that name, and Debian's file is called slurmd-wlm.
mkdir "$scratch/.bin" && ln -s "$program" "$scratch/.bin/slurmd"

# AutoDetect must see every GPU, so leave the job's cgroup if this runs in one (the plugin, or PrologFlags=RunInJob).
if ! cmp -s "/proc/$$/cgroup" "/proc/$slurmd/cgroup"; then
  home=$(sed -n 's/^0:://p; s/^[0-9]*:devices:/\/devices/p' "/proc/$slurmd/cgroup" | head -n 1)
  echo $$ 2>/dev/null >"/sys/fs/cgroup$home/cgroup.procs"
fi

# A dynamic node has its GRES on slurmd's command line.
dynamic=$(tr '\0' '\n' <"/proc/$slurmd/cmdline" | sed -n '/^--conf$/ { n; p; }; s/^--conf=//p')
if timeout -s KILL 20 "$scratch/.bin/slurmd" -G -N "$SLURMD_NODENAME" ${dynamic:+-Z --conf "$dynamic"} >"$scratch/.output" 2>&1; then
  echo "# $slurmd $(cut -d ' ' -f 22 "/proc/$slurmd/stat") ${program%/*/*}/bin"
  sed -n 's/.*Gres Name=gpu Type=\([^ ,]*[1-8]g\.[0-9][0-9]*gb\)[^ ]* Count=\([0-9]*\) .*File=\([^ ]*\) .*/gpu \2 \3 \1/p; t
    s/.*Gres Name=\([^ ]*\) .* Count=\([0-9]*\) .*File=\([^ ]*\) .*/\1 \2 \3/p; t
    s/.*Gres Name=\([^ ]*\) .* Count=\([1-9][0-9]*\) .*/\1 \2/p' "$scratch/.output"
  [ "$(grep -o 'Gres Name=gpu Type=[^ ]*' "$scratch/.output" | sort -u | wc -l)" -le 1 ] || echo '# mixed'
  describe_prolog
else
  logger -t daymark-prolog "slurmd -G failed, so the device files of jobs are unknown: $(tail -n 1 "$scratch/.output")"
  exit 1
fi
