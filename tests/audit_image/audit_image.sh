#!/usr/bin/env bash
# Builds the audit image, runs its guide, and boots it on simulated servers: audit_image.sh SOURCE_DIR PROGRAM_DIR
# The console and a screenshot of each boot stay in build/vm/audit-image. DAYMARK_RECORD=1 replaces the files in tests/vectors/audit-image.
set -uo pipefail
cd "$1" || exit
. tests/kubernetes/common.sh
[ "${DAYMARK_LONG:-0}" = 1 ] || skip "runs only with script/test --long"
[ "$(uname -m)" = x86_64 ] || skip "needs an x86-64 machine"
source=$PWD here=$PWD/tests/audit_image programs=$2 cache=${DAYMARK_VM_CACHE:-$PWD/build/vm}/audit-image
export PATH=$source/packaging/audit-image:$PATH PYTHONPATH=$source/packaging/audit-image
# Only this build may download. Its umask, time zone and directory differ from those of the guide's build.
if [ $$ != 1 ]; then
  mkdir -p "$cache"
  (umask 077 && TZ=Asia/Singapore daymark-audit-image build --out "$cache/first.iso" --packages "$cache/packages") || exit
fi
isolate "$@"
auditor=192.0.2.10 listed=SRV-0001 unlisted=SRV-0002

boot() { # NAME SERVER IMAGE [OPTION…] : keeps any answer as recordings/NAME.answer
  local answer
  echo "Boot $1, after $SECONDS s"
  console=$cache/$1.log
  "$here/server.py" "${@:2}" >"$console" 2>&1 || fail "$1: $(tail "$console")"
  mv "$2/screen.png" "$cache/$1.png"
  for answer in received/*.answer; do [ ! -e "$answer" ] || mv "$answer" "recordings/$1.answer"; done
}
shows() { if grep -qE -- "$1" "$console"; then pass; else fail "$console lacks '$1': $(tail -n 6 "$console")"; fi; } # PATTERN
configure() { succeeds daymark-audit-image configure "$1" --out "$2" --collector "http://$auditor:$3" "${@:4}"; } # IMAGE COPY PORT [OPTION…]

collect() { # CHALLENGE PORT
  cp "$1".{challenge,list} recordings
  daymark stocktake collect "$1.challenge" --listen "$auditor:$2" --allow-public --out received >"$cache/collector-$1.log" 2>&1 &
  eventually "the collector of $1 listens" curl -fsS -o /dev/null "http://$auditor:$2/challenge"
}

new_challenge() { # NAME MEASUREMENTS BEACON_PORT : for the list NAME.csv
  succeeds daymark stocktake new --list "$1.csv" --image "$2" --site Singapore=1.29,103.85,9000 \
    --beacon "beacon.pub=1.29,103.85,$auditor:$3" --window 2h --out "$1.challenge"
}

guide() {
  AUDIT_IMAGE_WORK=$work AUDIT_IMAGE_RECORD=${DAYMARK_RECORD:-0} AUDIT_IMAGE_PACKAGES=$cache/packages DAYMARK_GUIDE_SECONDS=700 \
    python3 -B "$source/tests/guides/run.py" "$source/docs/guides/audit-image.md" --program-directory "$programs" --verbose | tee "$cache/guide.log" || exit
  check "two builds are identical" cmp audit.iso "$cache/first.iso"
  check "their descriptions are identical" cmp audit.json "$cache/first.json"
  check "the image has at most 300 MB" test "$(stat -c %s audit.iso)" -le 300000000
  endorsement_key=$(sed -n 's/^Endorsement key: //p' inspection.log)
  mkdir recordings && cp beacon.pub recordings && cp answers/*.answer recordings/approved.answer
}

# The extra disks change PCR 1, so this list has no firmware measurements.
delayed_boot_from_cd() {
  cut -d , -f 1-5 servers.csv >delayed.csv
  new_challenge delayed audit.json 4461
  collect delayed 4471
  python3 "$here/delay.py" $auditor 4461 4460 20 &
  configure audit.iso static.iso 4471 --address 10.0.2.77/24 --gateway 10.0.2.2 --interface 52-54-00-12-34-56
  mke2fs -q -t ext4 disk.img 16M >/dev/null && cp disk.img usb.img && cp disk.img nvme.img
  boot delayed $listed static.iso --cd -- -drive if=none,id=a,format=raw,file=usb.img -device usb-storage,drive=a \
    -drive if=none,id=b,format=raw,file=nvme.img -device nvme,drive=b,serial=1
  shows 'on /dev/sr0'
  shows 'has the address 10.0.2.77/24'
  shows '^Done:'
  check "a USB disk is unchanged" cmp disk.img usb.img
  check "an NVMe disk is unchanged" cmp disk.img nvme.img
}

boots_with_driver() {
  local gpu
  install -D -t driver/modules variants/ne2k-pci.ko
  install -D "$programs/../../fakes/libnvidia-ml.so.1" driver/lib/libnvidia-ml.so.570.86.15
  mkdir driver/firmware
  echo 'Serial,Host,Model,Site,Endorsement key' >driver.csv
  for gpu in {0..7}; do
    printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-$gpu" "serial 165200700000$gpu" "pci 00000000:00:1$gpu.0" >>driver/firmware/gpus
    echo "165200700000$gpu,$listed,H20,Singapore,$endorsement_key" >>driver.csv
  done
  printf '%s\n' 'export DAYMARK_FAKE_NVML=/lib/firmware/gpus' 'busybox rmmod ne2k_pci && /sbin/modprobe ne2k_pci' >driver/start
  succeeds daymark-audit-image build --out driver.iso --packages audit.packages --driver driver
  new_challenge driver driver.json 4460
  collect driver 4472
  configure driver.iso driver.iso 4472
  boot driver $listed driver.iso
  shows 'Loaded the driver module ne2k_pci'
  shows "could not insert 'ne2k_pci': Operation not permitted" # Lockdown refuses the same module afterwards.
  shows '^Done:'
  configure driver.iso driver.iso 4470
  boot other-image $listed driver.iso
  shows 'delivered but not accepted'
}

altered_boots() {
  local approved
  approved=$(jq -r .command_line audit.json)
  boot other-command-line $listed site.iso -- -kernel variants/uki.efi -append "$approved mitigations=off"
  shows 'delivered but not accepted'
  boot imitated-pcr11 $listed site.iso -- -kernel variants/kernel -initrd variants/imitating-initrd -append "$approved rdinit=/imitate"
  shows 'delivered but not accepted'
  boot option-rom $listed site.iso -- -device pci-testdev,romfile=efi-e1000.rom
  shows '^Done:'
  boot changed-block $listed variants/changed-block.iso
  shows 'The image is damaged or was changed'
  check "a changed image sends no answer" test ! -e recordings/changed-block.answer
}

boots_with_other_tpm() {
  boot unlisted-tpm $unlisted site.iso
  shows 'delivered but not accepted'
  python3 "$here/key_proxy.py" $auditor 4473 4470 recordings/approved.answer 2>"$cache/proxy.log" &
  configure audit.iso proxied.iso 4473
  boot outside-key $unlisted proxied.iso --attempts 3
  same "the TPM and then the collector refuse the activation" 2 "$(grep -c 'The answer was not delivered' "$console")"
  shows 'HTTP 400'
  shows 'delivered but not accepted'
}

boots_with_missing_hardware() {
  boot no-tpm $listed site.iso --no-tpm --no-iommu
  shows 'This machine has no TPM'
  shows 'The IOMMU is off'
  shows 'No answer was sent'
  boot no-network $listed site.iso --no-network
  shows "Endorsement key: $endorsement_key"
  shows 'There is no network, because no supported Ethernet adapter'
  # QEMU's DHCP server ignores tagged frames.
  configure audit.iso vlan.iso 4470 --vlan 100
  boot no-dhcp $listed vlan.iso --no-network -- -netdev user,id=net -device e1000e,netdev=net,romfile= -object filter-dump,id=dump,netdev=net,file=vlan.pcap
  shows 'There is no network on eth0.100 .*no DHCP server replied'
  check "the requests have the VLAN tag" grep -q 525400123456810000640800 <(xxd -p vlan.pcap | tr -d '\n')
}

cd "$work" || exit
guide
ip address add $auditor/32 dev lo
daymark beacon serve --key beacon.key --location 1.29,103.85 --listen $auditor:4460 --allow-public >"$cache/beacon.log" 2>&1 &
collect spring 4470
succeeds python3 -B "$here/variants.py" site.iso variants
delayed_boot_from_cd
boots_with_driver
altered_boots
boots_with_other_tpm
boots_with_missing_hardware
check "each answer gets its verdict" env -u DAYMARK_RESULTS "$here/audit_image_verdicts.sh" "$source" "$programs" "$work/recordings"
[ "${DAYMARK_RECORD:-0}" != 1 ] || install -m 644 recordings/* "$source/tests/vectors/audit-image"
finish
