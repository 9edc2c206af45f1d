#!/usr/bin/env bash
# Checks the contents of the Debian package: package.sh DEB. script/package runs it.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
dpkg-deb --raw-extract "$1" "$work/package"
. "$(dirname "$0")/../program/checks.sh"
cd "$work/package"
set +e
has() { test -s "$(find usr DEBIAN -path "$1" -print -quit)"; } # PATTERN
lacks() { ! has "$1"; }                                         # PATTERN

for file in usr/bin/{daymark,daymark-twin} usr/lib/daymark/spank_gate.so 'usr/lib*/daymark/libnccl-tuner-daymark.so' \
  usr/lib/systemd/system/daymark{,-gate,-gate-pin,-pods,-ranks}.service usr/share/man/man1/daymark{,-up,-stocktake}.1 \
  usr/share/bash-completion/completions/daymark usr/share/containers/oci/hooks.d/daymark.json \
  usr/share/daymark/{console.html,monitoring/alerts.yml,monitoring/grafana.json,systemd/slice.conf,kubernetes/kustomization.yaml} \
  usr/share/daymark/{slurm/prolog.sh,slurm/epilog.sh,slurm/job_submit.lua,telemetry/h100_nanogpt_baseline.csv} DEBIAN/{postinst,prerm}; do
  check "it lacks $file" has "$file"
done
for file in 'usr/include/*' '*.a' '*_test' '*libnvidia-ml*'; do
  check "it contains $file" lacks "$file"
done
check "it does not depend on the libraries that it links" grep -E '^Depends:.*libsodium23.*' DEBIAN/control
check "its program does not run" usr/bin/daymark catalog show cm384
finish
