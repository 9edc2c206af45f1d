#!/usr/bin/env bash
# Runs in each virtual machine of node.sh, and makes it a Slurm node with three mock GPUs and 16 mock NPUs. `node` is the controller.
#
#   machine.sh set-up                configures and starts Slurm, and runs `devices` at every boot
#   machine.sh plug LETTER:MINOR…    describes the GPUs, in the order of their PCI addresses, from the next boot on
#   machine.sh devices               creates the mock devices, with mock_gpus.sh installed as mock-gpus
set -euo pipefail

devices() {
  local npu
  WATTS=100 BUSY=0 xargs mock-gpus /run/mock </etc/plugged
  cp /run/mock/nvml /etc/gpus
  mount --bind /run/mock/driver /proc/driver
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
PrologFlags=Contain
GresTypes=gpu,npu
NodeName=node,node2 CPUs=8 RealMemory=500 Gres=gpu:a:1,gpu:b:1,gpu:c:1,npu:16
PartitionName=main Nodes=node Default=YES
PartitionName=both Nodes=ALL
END
  # The types let a job choose its device file. Slurm's indexes 0, 1 and 2 are the minor numbers 2, 0 and 1.
  printf '%s\n' 'Name=gpu Type=a File=/dev/nvidia2' 'Name=gpu Type=b File=/dev/nvidia0' 'Name=gpu Type=c File=/dev/nvidia1' \
    'Name=npu File=/dev/davinci[0-15]' >/etc/slurm/gres.conf
  echo "$HOSTNAME" >/etc/hostname
  echo 192.0.2.3 node2 >>/etc/hosts
  local services=(munge slurmd)
  if [ "$HOSTNAME" = node ]; then
    services+=(slurmctld)
    echo ConstrainDevices=yes >/etc/slurm/cgroup.conf
  fi
  # The image does not wait for the network at boot, and slurmctld exits if the machine has no address yet.
  mkdir -p /etc/systemd/system/slurmctld.service.d
  printf '%s\n' '[Service]' Restart=on-failure RestartSec=5 >/etc/systemd/system/slurmctld.service.d/restart.conf
  systemctl daemon-reload
  useradd --create-home ada
  systemctl enable --now mock-devices
  # Without slurm.conf, slurmd has been looking for a controller since the boot, and ignores SIGTERM.
  systemctl kill --signal=KILL slurmd || true
  systemctl restart "${services[@]}"
}

case $1 in
  set-up) set_up ;;
  plug) echo "${*:2}" >/etc/plugged ;;
  devices) devices ;;
esac
