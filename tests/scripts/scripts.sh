#!/usr/bin/env bash
# Tests what the scripts share: options, progress reports, counting, and installing without services. scripts.sh SOURCE_DIR
set -uo pipefail
cd "$1" || exit
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
. script/common.sh

for name in bootstrap build console demo fuzz install-compilers package test; do
  same "$name --help" 1 "$(cd / && "$1/script/$name" --help | grep -c "^Usage: script/$name")"
  "script/$name" --no-such-option 2>/dev/null
  same "$name with a wrong option" 2 $?
done
script/test --seed 2>"$work/err"
same "an option without its value" "2 1" "$? $(grep -c 'followed by a number' "$work/err")"

.ci/run --long tsan no-such-check 2>"$work/err"
same "an unknown long check" "2 1" "$? $(grep -c '"no-such-check"' "$work/err")"
while read -r name _; do
  check "CONTRIBUTING.md describes the long check $name" grep -q "^|.*\`$name\`" CONTRIBUTING.md
done < <(grep '^[a-z]' .ci/long-checks)

percent_of() { printf '%s\n' "$@" >"$work/log" && percent_done "$work/log"; } # LINE…
same Ninja 25 "$(percent_of '[1/40] Building' '[10/40] Building' 'a warning')"
same CTest 50 "$(percent_of ' 6/12 Test  #3: base ...   Passed' '      Start  7: net')"
same "a download" 30 "$(percent_of 'dlstatus:3:90.0000:Retrieving file 3 of 4')"
same "an installation" 66 "$(percent_of 'pmstatus:libfmt9:amd64:50.0000:Unpacking libfmt9')"
same "no status" "" "$(percent_of 'checking for gcc')"

slow_step() { echo '[3/4] Building' && until_true grep -q after "$work/progress" && return 7; }
DAYMARK_PROGRESS_SECONDS=1 with_progress Working "$work/log" slow_step 2>"$work/progress"
same "the step's exit status" 7 $?
same "a line of progress" "Working: 75% after" "$(grep -m 1 -o '^.* after' "$work/progress")"
same "a quick step is silent" "" "$(with_progress Working "$work/log" true 2>&1)"

memory_with() { # CGROUP_LINE FILE=LIMIT… : on a machine with 64,000 KiB
  local root limit
  root=$(mktemp -d -p "$work") && mkdir -p "$root/proc/self"
  echo "MemTotal:  64000 kB" >"$root/proc/meminfo"
  printf '%s\n' 3:cpu,cpuacct:/other "$1" >"$root/proc/self/cgroup"
  for limit in "${@:2}"; do install -D <(echo "${limit#*=}") "$root/sys/fs/cgroup/${limit%=*}"; done
  memory_kib MemTotal "$root"
}
same "memory without a limit" 64000 "$(memory_with 0::/user/login user/login/memory.max=max other/memory.max=1024)"
same "a container's limit" 8 "$(memory_with 0::/ memory.max=8192)"
same "an ancestor's lower limit" 4 "$(memory_with 0::/user/login user/login/memory.max=8192 user/memory.max=4096)"
same "a limit of cgroup v1" 8 "$(memory_with 4:memory:/docker/1f memory/memory.limit_in_bytes=8192)"
same "cgroup v1 without a limit" 64000 "$(memory_with 4:memory:/ memory/memory.limit_in_bytes=9223372036854771712)"

# A test that crashed is a failure even if it left good counts, and exit status 77 is a skip.
mkdir "$work/results"
printf '5 0 1\nno GPU\n' | tee "$work/results/good.count" >"$work/results/crashed.count"
cat >"$work/results/ctest.junit" <<END
<testsuite>
<testcase name="good" status="run"/><testcase name="plain" status="run"/>
<testcase name="crashed" status="fail"><failure message="SEGFAULT"/>
<system-out>$(seq 1 50 && echo "failed: the cause" && seq 51 100)</system-out></testcase>
<testcase name="absent" status="notrun"><skipped message="Unable to find executable"/></testcase>
<testcase name="skipping" status="notrun"><skipped message="SKIP_RETURN_CODE=77"/></testcase>
</testsuite>
END
python3 tests/count.py "$work/results" >"$work/counted"
same "a failure's exit status" 1 $?
same "the counts" "11 passed, 2 failed, 3 skipped" "$(tail -n 1 "$work/counted")"
same "a long output is shortened to its first failure and its end" "failed: the cause 100" "$(grep -E 'cause| (50|75|100)$' "$work/counted" | xargs)"

# script/bootstrap in a copy of the scripts, with mocks of the package managers that record what they are asked to install.
mkdir -p "$work/system/bin" && cp -r script "$work/system/"
for tool in bash cat comm dirname env fold grep ln mkdir rm sed sh sleep sort tail tee tr uname; do
  ln -s "$(type -P $tool)" "$work/system/bin/"
done
mock() { printf '#!/bin/sh\n%s\n' "$2" >"$work/system/bin/$1" && chmod +x "$work/system/bin/$1"; } # NAME CODE
bootstrap() { # GROUP…
  : >"$work/system/asked"
  env -i --default-signal=INT PATH="$work/system/bin" "$work/system/script/bootstrap" "$@" 2>"$work/err"
}
asked_for() { grep -oE -- "$1" "$work/system/asked" | xargs; } # PATTERN
bootstrap build
same "without a package manager" "3 1" "$? $(grep -c 'no apt.*install micromamba' "$work/err")"
env -i PATH="$work/system/bin" "$work/system/script/build" 2>"$work/err"
same "a build before the packages are installed" "3 1" "$? $(grep -c 'Run script/bootstrap' "$work/err")"
mkdir "$work/system/build/s2geometry"
mock id 'echo 0'
mock dpkg-query true
# shellcheck disable=SC2016 # the mock expands it
mock apt-cache 'case $2 in clang-23 | libboost1.83-dev | libs2-dev | libabsl-dev) echo "Candidate: 1" ;; *) echo "Candidate: (none)" ;; esac'
mock apt-get 'case $* in "install -y"*) echo "apt $*" >>asked ;; esac'
with_versions() { mock g++ "echo $1" && mock cmake "echo cmake version $2" && mock node "echo v$3"; } # GCC CMAKE NODE
for versions in "15.2.0 4.4.0 26.0.0" "16 4.3.9 26.0.0"; do
  # shellcheck disable=SC2086 # three words
  with_versions $versions && bootstrap build
  same "an old GCC or CMake: $versions" "3 1 " "$? $(grep -c 'GCC 16 or CMake 4.4.*install-compilers' "$work/err") $(asked_for '.*')"
done
with_versions 16 4.10.0 24.11.0 && bootstrap console
same "an old Node.js" "3 1 " "$? $(grep -c 'Node.js 26' "$work/err") $(asked_for '.*')"
mock conda 'mkdir -p build/conda/bin && echo "conda $*" >>asked'
bootstrap build
same "the first packages that apt offers" "apt clang-23 libboost1.83-dev libs2-dev" "$(asked_for '^\w+|(clang|libboost|libs2|libabsl)\S*')"
mock apt-get 'echo "E: Unable to locate package mold"; exit 100'
bootstrap build services
same "a group that only apt has" "3 1" "$? $(grep -c 'package mold.*"services"' "$work/err")"
bootstrap build
same "conda-forge if apt lacks a package" "conda create clangxx=" "$(asked_for '^conda \w+|clangxx=|gtest=')"
bootstrap test
same "another group keeps the pins" "conda install clangxx= gtest=" "$(asked_for '^conda \w+|clangxx=|gtest=')"
bootstrap build
same "nothing is installed twice" "0 " "$? $(asked_for '.*')"
# shellcheck disable=SC2016 # the mock expands it
mock conda 'kill -INT $PPID; exit 1'
bootstrap tools
same "an interrupted installation" "130 1" "$? $(grep -c 'interrupted.*again' "$work/err")"

# What debhelper's postinst does for a unit, against Debian's own helper in an empty root directory.
links_after_postinst() { # DIRECTORIES_FOR_PATH
  local root
  root=$(mktemp -d -p "$work") && mkdir -p "$root/lib/systemd/system"
  printf '[Install]\nWantedBy=multi-user.target\n' >"$root/lib/systemd/system/example.service"
  postinst() { PATH=$1:$PATH DPKG_ROOT=$root DPKG_MAINTSCRIPT_PACKAGE=example sh -c 'if deb-systemd-helper --quiet was-enabled example.service
    then deb-systemd-helper enable example.service; else deb-systemd-helper update-state example.service; fi' >/dev/null 2>&1; }
  postinst "$1"
  postinst /usr/bin # a later upgrade
  find "$root/etc" -type l 2>/dev/null | wc -l
}
command -v deb-systemd-helper >/dev/null || { finish "scripts: installing without services is tested on Debian only"; exit; }
same "Debian enables a service" 1 "$(links_after_postinst /usr/bin)"
same "script/bootstrap does not" 0 "$(links_after_postinst "$PWD/script/no-services")"
finish
