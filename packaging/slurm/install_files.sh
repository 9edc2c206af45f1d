# shellcheck shell=bash disable=SC2154
# Part of `install`: collects the changes to files in $work, and then applies all of them or none. The plan is kept on disk, because
# the functions that add to it run at the end of pipelines.

plan_file() { # PATH [MODE] : standard input is the new content. Without MODE, an existing file keeps its mode.
  local target draft
  target=$(realpath -m "$1")
  draft=$(mktemp "$work/draft.XXXXXX")
  cat >"$draft"
  if cmp -s "$draft" "$target"; then return; fi
  if [ -e "$target" ]; then cp --attributes-only --preserve=mode,ownership "$target" "$draft"; else chmod 644 "$draft"; fi
  [ -z "${2:-}" ] || chmod "$2" "$draft"
  printf '%s\t%s\n' "$draft" "$target" >>"$work/plan"
}

plan_removal() { # PATH…
  local target
  for target; do [ ! -e "$target" ] || printf '%s\t%s\n' none "$target" >>"$work/plan"; done
}

has_changed() { # PATH…
  [ -e "$work/plan" ] && [ $# -gt 0 ] && grep -qxFf <(realpath -m "$@") <(cut -f 2 "$work/plan")
}

# Slurm may read a file at any moment, so it is replaced by renaming.
replace_file() { # SOURCE TARGET
  if ! { cp --preserve=mode,ownership "$1" "$2.daymark-new" && mv -fT "$2.daymark-new" "$2"; }; then
    rm -f "$2.daymark-new"
    return 1
  fi
}

make_directory() { # PATH : and records the directories that it creates
  [ ! -d "${1:-/}" ] || return 0
  make_directory "${1%/*}" && mkdir "$1" && printf '%s\t%s\n' directory "$1" >>"$work/undo"
}

apply_change() { # DRAFT TARGET
  local backup=none
  if [ -e "$2" ]; then backup=$(mktemp "$work/backup.XXXXXX") && cp -p "$2" "$backup" || return; fi
  make_directory "${2%/*}" || return
  if [ "$1" = none ]; then rm "$2"; else replace_file "$1" "$2"; fi || return
  printf '%s\t%s\n' "$backup" "$2" >>"$work/undo"
}

apply_plan() {
  local draft target written=Wrote removed=Removed
  [ -e "$work/plan" ] || { echo "Nothing to change."; return; }
  if [ "$dry_run" = 1 ]; then
    written="Would write" removed="Would remove"
  else
    while IFS=$'\t' read -r draft target; do
      apply_change "$draft" "$target" || fail "Could not change $target."
    done <"$work/plan"
    rm "$work/undo"
  fi
  while IFS=$'\t' read -r draft target; do
    if [ "$draft" = none ]; then echo "$removed $target"; else echo "$written $target"; fi
  done <"$work/plan"
}

# Undoes the changes of an apply_plan that did not finish.
roll_back() {
  local backup target
  [ -e "$work/undo" ] || return 0
  tac "$work/undo" | while IFS=$'\t' read -r backup target; do
    case $backup in
      directory) rmdir "$target" ;;
      none) rm -f "$target" ;;
      *) replace_file "$backup" "$target" ;;
    esac || say "Could not restore $target."
  done
}
