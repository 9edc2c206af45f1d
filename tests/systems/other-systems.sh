#!/usr/bin/env bash
# Runs script/demo on the tracked files, with their uncommitted changes, in clean Debian 13 root file systems. It needs root.
#
# Usage: tests/systems/other-systems.sh [--route debian13|conda] [--test] [--keep DIRECTORY]
#
#   --route  Try only one route. debian13 runs as root and uses script/install-compilers and apt. conda runs as an ordinary user on a
#            system without a compiler. Both use a copy of this machine's micromamba.
#   --test   Also run script/test.
#   --keep   Keep the roots in DIRECTORY, and reuse those that are there, with their builds. tests/systems/enter.sh enters one.
set -euo pipefail
usage() { sed -n '2,/^[^#]/s/^# \?//p' "$0"; }
routes=(debian13 conda)
with_tests=0
roots=
while [ $# -gt 0 ]; do
  case "$1 ${2:-}" in
    "--route debian13" | "--route conda") routes=("$2"); shift ;;
    "--keep "?*) roots=$(realpath -m -- "$2"); shift ;;
    "--test "*) with_tests=1 ;;
    "-h "* | "--help "*) usage; exit ;;
    *) usage >&2; exit 2 ;;
  esac
  shift
done
cd "$(dirname "$0")/../.."
fail() { echo "other-systems: $1" >&2; exit 1; }
[ "$(id -u)" = 0 ] || fail "This check needs root."
command -v micromamba >/dev/null || fail "This check needs micromamba in PATH."
script/bootstrap systems
if [ -z "$roots" ]; then
  roots=$(mktemp -d -p "${TMPDIR:-/var/tmp}")
  trap 'rm -rf --one-file-system "$roots"' EXIT
fi

inside() { tests/systems/enter.sh "$root" "$user" "$@"; } # COMMAND…

make_root() {
  local mirror option options=()
  # shellcheck disable=SC2016 # apt-get expands it
  mirror=$(apt-get indextargets --no-release-info --format '$(RELEASE) $(REPO_URI)' 'Created-By: Packages' |
    awk '$1 ~ /^(bookworm|trixie)$/ && !found++ { print $2 }')
  # mmdebstrap does not read this machine's apt settings, which a mirror of snapshots needs.
  while read -r option; do options+=(--aptopt="$option"); done < <(apt-config dump Acquire::Check-Valid-Until Acquire::Check-Date)
  rm -rf --one-file-system "$root.part"
  mkdir -p "$roots"
  unshare --mount mmdebstrap --quiet --mode=root --variant=minbase --include=ca-certificates --dpkgopt=force-unsafe-io \
    --keyring=/usr/share/keyrings/debian-archive-keyring.gpg --aptopt='APT::Sandbox::User "root"' "${options[@]}" \
    trixie "$root.part" ${mirror:+"deb $mirror trixie main"}
  # A proxy or a mirror may need this machine's certificate authorities.
  cp /etc/ssl/certs/ca-certificates.crt "$root.part/etc/ssl/certs/"
  printf '%s\n' "127.0.0.1 localhost $(uname -n)" "::1 localhost" >"$root.part/etc/hosts"
  git init -q -b main "$root.part/srv/daymark"
  [ "$user" = root ] || tests/systems/enter.sh "$root.part" root useradd --create-home "$user"
  mv "$root.part" "$root"
}

# Unchanged files keep their modification times, so a root that is reused builds only what changed.
copy_source() {
  local git=(git -C "$root/srv/daymark")
  chown -R root: "$root/srv/daymark"
  "${git[@]}" fetch -q "$PWD" HEAD
  "${git[@]}" update-index -q --refresh
  "${git[@]}" reset -q --hard FETCH_HEAD
  git diff HEAD --binary | "${git[@]}" apply --index --allow-empty
  tests/systems/enter.sh "$root" root chown -R "$user:" .
}

prepare_conda() {
  local output status=0
  ! inside bash -c 'command -v cc c++ gcc clang cmake sudo' || fail "The root for conda has a compiler or sudo."
  [ ! -e "$root/usr/local/bin/micromamba" ] || return 0
  output=$(inside script/demo 2>&1) || status=$?
  [[ $status = 3 && $output == *"install micromamba, mamba or conda"* ]] || fail "Without micromamba, script/demo printed: $output"
  cp "$(command -v micromamba)" "$root/usr/local/bin/"
}

prepare_debian13() {
  cp "$(command -v micromamba)" "$root/usr/local/bin/"
  [ -e "$root/usr/local/bin/g++" ] || inside tests/systems/install-compilers.sh
}

try_route() { # ROUTE
  local root=$roots/$1 user=root
  [ "$1" != conda ] || user=builder
  [ -d "$root" ] || make_root
  copy_source
  "prepare_$1"
  inside tests/scripts/demo.sh
  inside env -i build/dev/cmd/daymark/daymark --version
  [ $with_tests = 0 ] || inside script/test
}

failed=0
set +e # A failure ends only the subshell of its route.
for route in "${routes[@]}"; do
  echo "== $route"
  (set -e; try_route "$route")
  failed=$((failed + ($? != 0)))
done
echo "other-systems: $((${#routes[@]} - failed)) passed, $failed failed"
[ $failed = 0 ]
