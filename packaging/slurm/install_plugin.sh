# shellcheck shell=bash disable=SC2154,SC2034
# Part of `install`: provides a SPANK plugin that this machine's Slurm can load. Slurm loads only plugins that were compiled for its
# own release, such as 24.11.

# Sets `slurmd` (empty on a machine without it), `slurm_prefix` and `release`.
find_slurm() {
  local program remembered=$state/slurm-prefix
  # systemd's PATH lacks a Slurm that is installed in /opt.
  [ ! -e "$remembered" ] || PATH=$PATH:$(<"$remembered")/sbin:$(<"$remembered")/bin
  slurmd=$(command -v slurmd || true)
  program=$(command -v slurmd slurmctld sinfo | head -n 1) || true
  [ -n "$program" ] || fail "Slurm was not found. Install it, or add its bin and sbin directories to PATH."
  slurm_prefix=${program%/*/*}
  release=$("$program" -V | sed -n 's/^[^ ]* \([0-9]*\.[0-9]*\)\..*/\1/p') || true
  [ -n "$release" ] || fail "$program -V did not print Slurm's version."
}

release_of_plugin() { # FILE
  local number
  number=$(grep -aos 'built for Slurm 0x[0-9a-fA-F]*' "$1") || return 0
  number=$((${number##* }))
  printf '%d.%02d' $((number >> 16)) $((number >> 8 & 255))
}

# Lets srun load the file, which also finds a wrong architecture or a missing library. srun prints its version without a controller.
slurm_loads() { # FILE
  command -v srun >/dev/null || return 0
  echo "required $1" >"$work/plugstack.conf"
  printf '%s\n' ClusterName=check SlurmctldHost=localhost AuthType=auth/none "PlugStackConfig=$work/plugstack.conf" >"$work/slurm.conf"
  SLURM_CONF=$work/slurm.conf timeout 60 srun --version >"$work/load.log" 2>&1
}

fits() { [ "$(release_of_plugin "$1")" = "$release" ] && slurm_loads "$1"; } # FILE

build_plugin() { # OUTPUT
  local compiler built
  compiler=$(command -v "${CXX:-g++}" c++ clang++ | head -n 1) || true
  [ -n "$compiler" ] || fail "The plugin must be built for Slurm $release, but there is no C++ compiler. Install g++ or gcc-c++."
  [ -e "$headers/slurm/spank.h" ] || fail "The plugin must be built for Slurm $release, but $headers/slurm/spank.h is missing." \
    "Install libslurm-dev or slurm-devel, or use --headers."
  say "Building the plugin for Slurm $release."
  "$compiler" -std=c++17 -O1 -fPIC -shared -s -I "$headers" "$scripts/spank_gate.cc" -o "$1" >&2 ||
    fail "The plugin could not be built for Slurm $release."
  built=$(release_of_plugin "$1")
  [ "$built" = "$release" ] || fail "The headers in $headers are those of Slurm $built, but this machine runs $release. Use --headers."
  slurm_loads "$1" || fail "Slurm $release cannot load the plugin: $(tail -n 3 "$work/load.log")."
}

plan_plugin() {
  local installed=$state/spank_gate.so packaged=$prefix/lib/daymark/spank_gate.so candidate=$work/spank_gate.so source
  [ -z "$headers" ] || realpath -m "$headers" | plan_file "$state/headers"
  [ -n "$headers" ] || headers=$(cat "$state/headers" 2>/dev/null || echo "$slurm_prefix/include")
  echo "$slurm_prefix" | plan_file "$state/slurm-prefix"
  source=$(sha256sum <"$scripts/spank_gate.cc")
  if [ "$source" = "$(cat "$state/source" 2>/dev/null)" ] && fits "$installed"; then return; fi
  { cp "$packaged" "$candidate" 2>/dev/null && fits "$candidate"; } || build_plugin "$candidate"
  plan_file "$installed" <"$candidate"
  echo "$source" | plan_file "$state/source"
}
