# shellcheck shell=bash disable=SC2154
# Part of `install`: plans the changes to Slurm's configuration. An added line ends with $added, and a line that it replaces is kept
# behind $replaced, so that the original can be restored.
added='# added by Daymark'
replaced='#replaced by Daymark: '
written='-- Written by Daymark'
conf_files=()

# Sets `conf`, `conf_files` (with the included files), `plugstack`, and `is_configless`.
find_conf() {
  local file
  for file in /etc/slurm/slurm.conf "${slurm_prefix:-/usr/local}/etc/slurm.conf" /etc/slurm-llnl/slurm.conf /run/slurm/conf/slurm.conf; do
    [ -n "$conf" ] || [ ! -e "$file" ] || conf=$file
  done
  [ -f "$conf" ] || fail "The file ${conf:-slurm.conf} was not found. Name Slurm's slurm.conf with --conf."
  conf=$(realpath -s "$conf")
  # slurmd overwrites the copy that it fetches from the controller.
  is_configless=0
  [[ $(realpath "$conf") != */conf-cache/* ]] || is_configless=1
  add_conf_file "$conf"
  [ -n "$(value_of SlurmctldHost)$(value_of ControlMachine)" ] || fail "$conf is not a slurm.conf, because it has no SlurmctldHost."
  plugstack=$(value_of PlugStackConfig)
  plugstack=$(in_directory "${conf%/*}" "${plugstack:-plugstack.conf}")
}

in_directory() { if [[ $2 == /* ]]; then echo "$2"; else echo "$1/$2"; fi; } # DIRECTORY PATH

add_conf_file() { # FILE
  local name cluster
  [ ${#conf_files[@]} -lt 200 ] || fail "The Include lines of $conf form a loop."
  [ -f "$1" ] || fail "$1, which $conf includes, was not found."
  conf_files+=("$1")
  cluster=$(value_of ClusterName)
  while read -r name; do
    add_conf_file "$(in_directory "${conf%/*}" "${name//%c/${cluster,,}}")"
  done < <(sed -En 's/^\s*include\s+([^ \t#]+).*/\1/Ip' "$1")
}

original() { sed "/ $added\$/d; s/^$replaced//" "$@"; } # FILE… : the text without Daymark's changes

values_of() { # KEY : one line for each time that the site sets it
  original "${conf_files[@]}" | sed 's/#.*//' | { grep -Eio "(^|\s)$1\s*=\s*(\"[^\"]*\"|\S+)" || true; } | sed -E 's/^[^=]*=\s*//; s/"//g'
}
value_of() { values_of "$1" | tail -n 1; } # KEY

replace_setting() { # KEY
  original "${conf_files[@]}" | sed 's/#.*//' | grep -Ei "(^|\s)$1\s*=" | grep -q '=.*=' &&
    fail "In $conf, $1 shares its line with another setting. Put it on a line of its own."
  conf_edits+="s/^\s*$1\s*=/$replaced&/I;"
}

plan_slurm_conf() {
  local file
  conf_edits='' conf_additions=()
  plan_hook Prolog
  plan_hook Epilog
  if [ "$is_configless" = 1 ]; then
    say "This machine gets its configuration from the controller, so run this command there too."
    return
  fi
  plan_submit_check
  for file in "${conf_files[@]}"; do
    {
      original "$file" | sed "$conf_edits"
      if [ "$file" = "$conf" ] && [ ${#conf_additions[@]} -gt 0 ]; then
        [ -z "$(tail -c 1 "$file")" ] || echo
        printf "%s $added\n" "${conf_additions[@]}"
      fi
    } | plan_file "$file"
  done
}

# Slurm runs a small script in $settings, which remains harmless if the package is removed. Before 24.11, slurm.conf can have only one
# Prolog line, so that script also runs the site's own.
plan_hook() { # Prolog|Epilog
  local hook=$settings/${1,} own chained=''
  own=$(values_of "$1")
  if grep -q "daymark/slurm/${1,}\(\.sh\)\?$" <<<"$own"; then
    # The site manages this line itself.
    [ ! -e "$hook" ] || chained=$(sed -n 's/^own=//p' "$hook")
  else
    if [ -n "$own" ] && { [ "${release/./}" -lt 2411 ] || grep -qi "^$replaced\s*$1\s*=" "${conf_files[@]}"; }; then
      [[ $own == /* && $own != *$'\n'* ]] || fail "$conf must set $1 only once, and to an absolute path."
      replace_setting "$1"
      chained=${own@Q}
    fi
    conf_additions+=("$1=$hook")
  fi
  hook_script "${1,}" "$chained" | plan_file "$hook" 755
}

hook_script() { # prolog|epilog QUOTED_PATTERN
  printf '%s\n' '#!/bin/sh' "# Written by $scripts/install."
  local own_scripts
  # shellcheck disable=SC2016 # the hook expands them
  own_scripts='# As in Slurm, the scripts that match run in reverse order, and the first failure drains the node.
scripts() { set --; IFS=; for script in $own; do set -- "$script" "$@"; done; for script; do "$script" || return; done; }
scripts
trap "exit $?" EXIT'
  [ -z "$2" ] || printf '%s\n' "own=$2" "$own_scripts"
  # shellcheck disable=SC2016
  printf '%s\n' "daymark=${scripts@Q}/$1.sh" '[ ! -x "$daymark" ] || "$daymark"'
}

is_our_submit_script() { # FILE : the installed one, or a copy of the packaged one
  grep -qs -e "^$written" -e '^-- Slurm job_submit script: rejects a job at submission' "$1"
}

plan_submit_check() {
  local script=${conf%/*}/job_submit.lua plugins
  plugins=$(value_of JobSubmitPlugins)
  if [[ ,$plugins, == *[,/]lua,* ]]; then
    [ "$submit_check" = 0 ] || [ ! -e "$script" ] || grep -q 'daymark' "$script" ||
      warn "$script is your own, so jobs are not checked at submission until it calls $scripts/job_submit.lua. See the Slurm guide."
    return
  fi
  if [ "$submit_check" = 0 ]; then
    ! grep -qs "^$written" "$script" || plan_removal "$script"
    return
  fi
  [ ! -e "$script" ] || is_our_submit_script "$script" ||
    fail "Enabling Lua in JobSubmitPlugins would also enable $script. Move that file away, or use --no-submit-check."
  require_lua_plugin
  [ -e "$script" ] || submit_script | plan_file "$script"
  [ -z "$plugins" ] || replace_setting JobSubmitPlugins
  conf_additions+=("JobSubmitPlugins=${plugins:+$plugins,}lua")
}

# slurmctld does not start if this plugin is missing, and Slurm is built without it where Lua's headers are missing.
require_lua_plugin() {
  local controller directories directory
  controller=$(command -v slurmctld) || return 0
  directories=$(value_of PluginDir)
  [ -n "$directories" ] || directories=$(ldd "$controller" | sed -n 's|.* => \(.*\)/libslurmfull.*|\1|p')
  for directory in ${directories//:/ } "$slurm_prefix"/lib{,64}/slurm; do
    [ ! -e "$directory/job_submit_lua.so" ] || return 0
  done
  fail "This Slurm has no job_submit/lua plugin. Install it, or use --no-submit-check on every machine."
}

submit_script() {
  cat <<END
$written's Slurm install command, which keeps your changes to these settings.
daymark = { command = { "$prefix/bin/daymark" }, home = "/var/lib/daymark", strict = false }

-- Without the package, every job is accepted.
function slurm_job_submit() return slurm.SUCCESS end
function slurm_job_modify() return slurm.SUCCESS end
local check = loadfile("$scripts/job_submit.lua")
if check then check() end
return slurm.SUCCESS
END
}

stack_files() { # prints plugstack.conf and the files that it includes, except Daymark's
  local pattern
  [ -e "$plugstack" ] || return 0
  echo "$plugstack"
  original "$plugstack" | sed -En 's/^\s*include\s+([^ \t#]+).*/\1/p' | while read -r pattern; do
    compgen -G "$(in_directory "${plugstack%/*}" "$pattern")" | grep -vxF "$settings/plugstack.conf" || true
  done
}

# Slurm ignores an included file that is missing. The plugin's line is in such a file, so all machines can share one plugstack.conf.
# Daymark 0.1 and 0.2 were set up by hand with a `required` line. That line is removed, and its options are kept.
plan_plugin_line() {
  local by_hand='^\s*(required|optional)\s+\S*/spank_gate\.so' files file options
  mapfile -t files < <(stack_files)
  if [ "$plugin" = 1 ] && [ ! -e "$settings/plugstack.conf" ]; then
    options=$(sed -En "s%$by_hand%%p" /dev/null "${files[@]}" | head -n 1)
    printf '%s\n' "# The install command keeps options that you add to this line." \
      "optional $state/spank_gate.so command=$prefix/bin/daymark scripts=$scripts$options" | plan_file "$settings/plugstack.conf"
  fi
  [ "$is_configless" = 0 ] || return 0
  for file in "${files[@]:1}"; do sed -E "\%$by_hand%d" "$file" | plan_file "$file"; done
  {
    [ ! -e "$plugstack" ] || original "$plugstack" | sed -E "\%$by_hand%d; \$a\\"
    echo "include $settings/plugstack.conf $added"
  } | plan_file "$plugstack"
}

plan_original_conf() {
  local file script=${conf%/*}/job_submit.lua
  [ "$is_configless" = 0 ] || return 0
  for file in "${conf_files[@]}" "$plugstack"; do
    [ ! -e "$file" ] || original "$file" | plan_file "$file"
  done
  ! grep -qsF daymark/slurm/job_submit.lua "$script" || grep -qs "^$written" "$script" ||
    warn "Your $script still calls Daymark's check. Remove those lines before you remove the package."
  # If the site enabled Lua itself, slurmctld needs the script to start.
  [[ ,$(value_of JobSubmitPlugins), == *[,/]lua,* ]] || ! grep -qs "^$written" "$script" || plan_removal "$script"
}
