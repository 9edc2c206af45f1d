#!/usr/bin/env bash
# Runs in the virtual machine of node.sh, and makes it a one-node Slurm cluster with three mock GPUs and 16 mock NPUs.
#
#   machine.sh set-up                configures and starts Slurm, and runs `devices` at every boot
#   machine.sh plug SERIAL:MINOR…    describes the GPUs, in the order of their PCI addresses, from the next boot on
#   machine.sh devices               provides what NVIDIA's kernel module would. Without a driver, opening a file fails with ENXIO.
set -euo pipefail

uuid() { printf 'GPU-00000000-0000-0000-0000-%012d' "$1"; } # SERIAL

devices() {
  local slot=0 gpu npu
  mountpoint -q /proc/driver || mount -t tmpfs -o mode=755 none /proc/driver
  : >/etc/gpus
  for gpu in $(</etc/plugged); do
    slot=$((slot + 1))
    mkdir -p "/proc/driver/nvidia/gpus/0000:0$slot:00.0"
    printf '%s: \t %s\n' Model "NVIDIA H20" "GPU UUID" "$(uuid "${gpu%:*}")" "Bus Location" "0000:0$slot:00.0" "Device Minor" "${gpu#*:}" \
      >"/proc/driver/nvidia/gpus/0000:0$slot:00.0/information"
    printf '%s\n' gpu "name NVIDIA H20" "uuid $(uuid "${gpu%:*}")" "serial ${gpu%:*}" "pci 00000000:0$slot:00.0" "watts 100" "busy 0" >>/etc/gpus
    mknod -m 666 "/dev/nvidia${gpu#*:}" c 195 "${gpu#*:}"
  done
  mknod -m 666 /dev/nvidiactl c 195 255
  for npu in {0..15}; do mknod -m 666 "/dev/davinci$npu" c 120 "$npu"; done
}

set_up() {
  printf '%s\n' '[Unit]' 'Before=slurmd.service daymark.service daymark-gate.service' '[Service]' Type=oneshot RemainAfterExit=yes \
    "ExecStart=$0 devices" '[Install]' WantedBy=multi-user.target >/etc/systemd/system/mock-devices.service
  printf '#!/bin/sh\ntouch /run/site-prolog-ran\n' | install /dev/stdin /etc/slurm/site-prolog
  cat >/etc/slurm/slurm.conf <<END
ClusterName=test
SlurmctldHost=node
SlurmUser=slurm
StateSaveLocation=/var/lib/slurm/slurmctld
SlurmdSpoolDir=/var/lib/slurm/slurmd
SlurmctldPidFile=/run/slurmctld/slurmctld.pid
SlurmdParameters=config_overrides
ProctrackType=proctrack/cgroup
TaskPlugin=task/cgroup
MpiDefault=none
MessageTimeout=60
BatchStartTimeout=120
ReturnToService=2
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
SchedulerParameters=batch_sched_delay=0
Prolog=/etc/slurm/site-prolog
GresTypes=gpu,npu
NodeName=node CPUs=8 RealMemory=500 Gres=gpu:a:1,gpu:b:1,gpu:c:1,npu:16
PartitionName=main Nodes=ALL Default=YES
END
  # The types let a job choose its device file. Slurm's indexes 0, 1 and 2 are the minor numbers 2, 0 and 1.
  printf '%s\n' 'Name=gpu Type=a File=/dev/nvidia2' 'Name=gpu Type=b File=/dev/nvidia0' 'Name=gpu Type=c File=/dev/nvidia1' \
    'Name=npu File=/dev/davinci[0-15]' >/etc/slurm/gres.conf
  echo ConstrainDevices=yes >/etc/slurm/cgroup.conf
  # The image does not wait for the network at boot, and slurmctld exits if the machine has no address yet.
  mkdir -p /etc/systemd/system/slurmctld.service.d
  printf '%s\n' '[Service]' Restart=on-failure RestartSec=5 >/etc/systemd/system/slurmctld.service.d/restart.conf
  systemctl daemon-reload
  useradd --create-home ada
  systemctl enable --now mock-devices
  # Without slurm.conf, slurmd has been looking for a controller since the boot, and ignores SIGTERM.
  systemctl kill --signal=KILL slurmd || true
  systemctl restart munge slurmctld slurmd
}

case $1 in
  set-up) set_up ;;
  plug) echo "${*:2}" >/etc/plugged ;;
  devices) devices ;;
esac
