# shellcheck shell=bash
# Shared by the setup scripts of the Slurm, container and Kubernetes guides.
# shellcheck source=tests/program/checks.sh
. "$GUIDE_SOURCE/tests/program/checks.sh"

# Starts an installation with two simulated GPUs, whose licence allows one GPU per job and is in effect.
start_enforcing() {
  local clock=$GUIDE_SCRATCH/clock
  export DAYMARK_HOME=$GUIDE_SCRATCH/daymark
  mkdir "$DAYMARK_HOME"
  echo '{"validity_s": 604800, "allowance_teraops": 100000000000, "cluster_max": 1}' >"$DAYMARK_HOME/terms.json"
  echo 0 >"$clock"
  daymark --clock-file "$clock" up --detach --enforce --gpu-source simulated:2 || return
  daymark simulate clock advance 73h --clock-file "$clock" || return
  all_gpus '.state == "licensed"'
}
all_gpus() { # FILTER
  local gpu
  for gpu in gpu0 gpu1; do daymark status --gpu $gpu --json | jq -e "$1" || return; done
}

# Lays out the files of the Debian package in a mount namespace with private copies of /etc, /usr, /var/lib and /run. The page's
# `sudo` runs commands there, so that its installation steps run as written without changing this machine.
install_package_privately() {
  local layers=$GUIDE_SCRATCH/layers
  [ "$(id -u)" = 0 ] || skip_guide "This guide needs root."
  unshare --mount true || skip_guide "This machine does not allow mount namespaces."
  unshare --mount --propagation private sleep infinity >/dev/null 2>&1 &
  private_machine=$!
  until_true grep -qx sleep "/proc/$private_machine/comm" || return
  mkdir "$layers"
  sudo mount -t tmpfs none "$layers" || return
  local directory
  for directory in /etc /usr /var/lib; do
    sudo mkdir -p "$layers$directory"/{upper,work}
    sudo mount -t overlay none -o "lowerdir=$directory,upperdir=$layers$directory/upper,workdir=$layers$directory/work" $directory ||
      skip_guide "This machine does not allow overlay mounts."
  done
  sudo mount -t tmpfs none /run || return
  sudo mkdir -p /usr/share/daymark /usr/lib/daymark /usr/share/containers/oci/hooks.d
  sudo cp -r "$GUIDE_SOURCE/packaging/slurm" "$GUIDE_SOURCE/packaging/kubernetes" /usr/share/daymark/
  sudo cp "$GUIDE_SOURCE/packaging/containers/daymark.json" /usr/share/containers/oci/hooks.d/
  sudo ln -sf "$(command -v daymark)" /usr/bin/daymark
  sudo mkdir -p /var/lib/daymark
  sudo mount --bind "$DAYMARK_HOME" /var/lib/daymark
}
privately() { nsenter --target "$private_machine" --mount --wd="$PWD" "$@"; }
sudo() { privately "$@"; }
