# shellcheck shell=bash
# What the scripts share: their help, and progress reports for long steps. Source it from the top of the source directory.

# A script's help is the comment at its beginning.
print_help() { sed -n '2,/^[^#]/s/^# \?//p' "script/${0##*/}"; }

refuse_option() { # OPTION
  echo "script/${0##*/}: \"$1\" is not a valid option. See script/${0##*/} --help." >&2
  exit 2
}

has_conda_environment() { [ -f build/conda/pins ]; }

# Puts the programs of build/conda first in PATH, if script/bootstrap has made that environment.
use_conda_environment() {
  has_conda_environment || return 0
  export PATH=$PWD/build/conda/bin:$PATH CMAKE_PREFIX_PATH=$PWD/build/conda
  # Another environment that the user has activated may have set these.
  unset CC CXX CFLAGS CXXFLAGS CPPFLAGS LDFLAGS PKG_CONFIG_PATH
}

# Prints a field of /proc/meminfo in KiB, or the memory limit of this process's cgroup or one of its ancestors if that is lower.
# Containers and the login nodes of clusters have such limits. Tests pass a mock of the file system as ROOT.
memory_kib() { # FIELD [ROOT]
  local root=${2:-} lowest controllers path top file bytes
  lowest=$(awk -v field="$1:" '$1 == field { print $2 }' "$root/proc/meminfo")
  while IFS=: read -r _ controllers path; do
    case $controllers in
      "") top=$root/sys/fs/cgroup file=memory.max ;;
      memory) top=$root/sys/fs/cgroup/memory file=memory.limit_in_bytes ;;
      *) continue ;;
    esac
    for ((;;)); do
      bytes=$(cat "$top$path/$file" 2>/dev/null) || true
      [[ ! $bytes =~ ^[0-9]+$ ]] || lowest=$((bytes / 1024 < lowest ? bytes / 1024 : lowest))
      [[ $path == */* ]] || break
      path=${path%/*}
    done
  done < <(cat "$root/proc/self/cgroup" 2>/dev/null)
  echo "${lowest:-0}"
}

# How many compilers may run at once: one for each core, and at most one for each 1.25 GB of memory.
job_count() {
  local cores fitting
  cores=$(nproc)
  fitting=$(($(memory_kib MemTotal) / 1250000))
  echo "$((cores < fitting ? cores : fitting > 0 ? fitting : 1))"
}

# Runs apt-get with package lists of its own in DIRECTORY, for the binary and source packages of Debian 12's main component. It uses the
# system's mirrors, and changes nothing in the system. The first command for a directory must be `update`.
private_apt_get() { # DIRECTORY ARGUMENT…
  local options=(-qq -o "Dir::Etc::sourcelist=$1/sources.list" -o Dir::Etc::sourceparts=/dev/null -o "Dir::State::lists=$1/lists"
    -o Dir::State::status=/dev/null -o "Dir::Cache=$1" -o Debug::NoLocking=1)
  [ "$(id -u)" != 0 ] || options+=(-o APT::Sandbox::User=root)
  if [ "${*: -1}" = update ]; then
    mkdir -p "$1/lists/partial" || return
    # shellcheck disable=SC2016 # apt-get expands it
    apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) $(COMPONENT)' 'Created-By: Packages' |
      grep -E ' bookworm(-[a-z]+)? main$' | awk '!seen[$0]++' | sed 'p; s/^deb/deb-src/' >"$1/sources.list" || return
  fi
  apt-get "${options[@]}" "${@:2}"
}

clock_time() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); } # SECONDS

# Prints how far the step that writes LOG has come, in percent, or nothing if the log does not say.
# It understands the status lines of Ninja, CTest and apt-get, whose downloads count as the first third.
percent_done() { # LOG
  local line
  line=$(tail -c 20000 "$1" 2>/dev/null | grep -aoE '^\[[0-9]+/[0-9]+\]|^ *[0-9]+/[0-9]+ Test|^(dl|pm)status:.*:[0-9]+\.[0-9]+:' | tail -n 1) || true
  if [[ $line =~ ^dlstatus:.*:([0-9]+)\.[0-9]+:$ ]]; then
    echo $((BASH_REMATCH[1] / 3))
  elif [[ $line =~ ^pmstatus:.*:([0-9]+)\.[0-9]+:$ ]]; then
    echo $((33 + BASH_REMATCH[1] * 2 / 3))
  elif [[ $line =~ ([0-9]+)/([1-9][0-9]*) ]]; then
    echo $((100 * BASH_REMATCH[1] / BASH_REMATCH[2]))
  fi
}

# Reports until it is killed or its script ends: a bar at a terminal, otherwise a line every 30 seconds.
report_progress() { # LABEL LOG
  local start=$SECONDS next=${DAYMARK_PROGRESS_SECONDS:-30} percent='' latest elapsed bar
  while sleep 1 && kill -0 $$ 2>/dev/null; do
    elapsed=$((SECONDS - start))
    [ -t 2 ] || [ $elapsed -ge "$next" ] || continue
    latest=$(percent_done "$2")
    percent=${latest:-$percent}
    if [ -t 2 ]; then
      printf -v bar '%*s' $((${percent:-0} / 5)) ''
      printf '\r\e[K%s [%-20s] %s%s' "$1" "${bar// /#}" "${percent:+$percent% }" "$(clock_time $elapsed)" >&2
    else
      echo "$1: ${percent:+$percent% after }$(clock_time $elapsed)" >&2
      next=$((elapsed + ${DAYMARK_PROGRESS_SECONDS:-30}))
    fi
  done
}

# Runs COMMAND with its output in LOG, reports its progress on standard error, and returns its exit status.
# The command stays in the foreground, so that Ctrl-C reaches it.
with_progress() { # LABEL LOG COMMAND…
  local start=$SECONDS status=0 reporter
  : >"$2"
  report_progress "$1" "$2" >/dev/null &
  reporter=$!
  "${@:3}" >"$2" 2>&1 || status=$?
  kill $reporter 2>/dev/null || true
  wait $reporter 2>/dev/null || true
  [ ! -t 2 ] || printf '\r\e[K' >&2
  [ $status != 0 ] || [ $((SECONDS - start)) -lt 5 ] || echo "$1: done in $(clock_time $((SECONDS - start)))" >&2
  return $status
}
