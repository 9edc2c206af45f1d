#!/usr/bin/env bash
# Checks the contents and metadata of the tarball, the .deb and the .rpm: package.sh DIRECTORY ARCHITECTURE
# script/package runs it from the top of the source directory.
# shellcheck disable=SC2119 # finish needs no argument
set -euo pipefail
source_dir=$PWD
. tests/program/checks.sh
. tests/install/release_files.sh
find_release_files "$1" "$2"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir tar rpm
tar -x -f "$tarball" -C tar --strip-components=1
dpkg-deb --raw-extract "$deb" deb
rpm2archive -n - <"$rpm" | tar -x -C rpm
set +e
has() { test -s "$(find tar -path "tar/$1" -print -quit)"; } # PATTERN
lacks() { ! has "$1"; }                                      # PATTERN
query() { rpm --dbpath "$work/rpmdb" --query --package "$@" "$rpm"; }

for file in bin/{daymark,daymark-twin} lib/daymark/{spank_gate.so,libnccl-tuner-daymark.so} libexec/daymark/{setup,gpu-access} \
  lib/systemd/system/daymark{,-gate,-gate-pin,-pods,-ranks,-groups}.service \
  lib/systemd/system-generators/daymark-generator share/man/man1/daymark{,-up,-audit}.1 \
  share/bash-completion/completions/daymark share/containers/oci/hooks.d/daymark.json \
  share/daymark/{console.html,monitoring/alerts.yml,monitoring/grafana.json,systemd/slice.conf,kubernetes/kustomization.yaml} \
  share/daymark/{slurm/prolog.sh,slurm/epilog.sh,slurm/job_submit.lua,slurm/spank_gate.cc,telemetry/h100_nanogpt_baseline.csv} \
  share/daymark/slurm/{install,install_{conf,files,plugin}.sh,{job,node}_gres.sh,{job_gres,host_list}.awk} \
  share/daymark/ansible/{slurm.yml,roles/daymark/tasks/main.yml} \
  share/doc/daymark/html/{index.html,search.html,sections.js,guides/usage-statement.html,pictures/parts.svg} \
  share/licenses/daymark/{LICENSE,THIRD-PARTY.txt,sbom.cdx.json}; do
  check "the tarball lacks $file" has "$file"
done
for file in 'include/*' '*.a' '*_test' '*libnvidia-ml*' '*libamd_smi*' '*libdcmi*'; do
  check "the tarball contains $file" lacks "$file"
done
check "the .deb and the .rpm differ" diff -r --exclude=DEBIAN --exclude="$2-linux-gnu" deb rpm
check "the tarball and the .rpm differ" diff -r --exclude=system --exclude=hooks.d --exclude=daymark.default tar rpm/usr
check "the .deb lacks the NCCL plugin at its released path" test -s "deb/usr/lib/$2-linux-gnu/daymark/libnccl-tuner-daymark.so"
while read -r program; do
  check "a unit of the packages runs $program" test -x "deb$program"
done < <(grep -rhoP '^Exec\w+=[-+]*\K/usr/\S+' deb/usr/lib/systemd/system | sort -u)
while read -r program; do
  check "a unit of the tarball runs $program" test -x "tar/${program#/usr/local/}"
done < <(grep -rhoP '^Exec\w+=[-+]*\K/usr/\S+' tar/lib/systemd/system | sort -u)

check "the .deb is no upgrade of the last release" dpkg --compare-versions "$(dpkg-deb --field "$deb" Version)" gt 0.1.0
same "the .deb's dependencies" "libc6 (>= 2.28), passwd" "$(dpkg-deb --field "$deb" Depends)"
same "the .rpm's requirements" "/bin/sh,/usr/sbin/useradd,glibc >= 2.28" \
  "$(query --requires | grep -v '^rpmlib(' | LC_ALL=C sort -u | paste -sd ,)"
same "the .rpm's architecture" "$2" "$(query --queryformat '%{ARCH}')"
same "the .deb's configuration files" /etc/default/daymark "$(cat deb/DEBIAN/conffiles)"
same "the .rpm's configuration files" /etc/default/daymark "$(query --configfiles)"
same "the modes of the options file" "600 600" "$(stat -c %a {deb,rpm}/etc/default/daymark | paste -sd ' ')"
same "the owners of all files" root:root "$(query --queryformat '[%{FILEUSERNAME}:%{FILEGROUPNAME}\n]' | sort -u)"

check "a checksum is wrong" env -C "${tarball%/*}" sha256sum --check --strict SHA256SUMS
for file in "$tarball" "$deb" "$rpm" "$sbom"; do
  check "${file##*/} has no checksum" grep -F "  ${file##*/}" "${tarball%/*}/SHA256SUMS"
done
check "the SBOM in the packages is another one" cmp "$sbom" tar/share/licenses/daymark/sbom.cdx.json
check "the SBOM's references do not match its components" jq -e \
  '([.components[]."bom-ref"] | sort) == ([.dependencies[].dependsOn[]] | unique)' "$sbom"
for name in $(jq -r '.dependencies | keys[]' "$source_dir/console/package.json") libsodium openssl; do
  # shellcheck disable=SC2016 # jq expands it
  check "the SBOM lacks the console's $name" jq -e --arg name "$name" 'any(.components[]; .name == $name and .version and .purl)' "$sbom"
  check "the licence of $name is missing" grep "^==== $name " tar/share/licenses/daymark/THIRD-PARTY.txt
done

check "the image builder does not run" tar/bin/daymark-audit-image build --help

# The program must read the data beside it, not that of the source directory.
if [ "$2" = "$(uname -m)" ]; then
  ln -s "$work/tar/bin/daymark" link
  check "the tarball's program does not run" ./link catalog show cm384
  : >tar/share/daymark/catalog/systems.csv
  check "the tarball's program ignores its own data" sh -c '! ./link catalog show cm384'
fi
finish
