#!/usr/bin/env bash
# The list of commands, their hidden aliases and the suggestions. commands.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DAYMARK_HOME=$work/none
. tests/program/checks.sh
table=cmd/daymark/commands.def
listed() { daymark "$@" --help | sed -nE '/^(Options|Positionals):/,/^$/d; s/^  ([a-z][a-z-]*)  .*/\1/p'; } # GROUP…
options() { daymark "$@" --help | grep -E '^  -'; }                                                       # COMMAND…
suggests() { json 2 ".error.text | contains(\"Did you mean \`daymark $1\`\")" "${@:2}"; }                  # MEANT TYPED…

daymark --help >"$work/help"
check "the help lists at most 20 commands" test "$(listed | wc -l)" -le 20 -a "$(listed | wc -l)" -ge 15
check "the help fits 40 lines" test "$(wc -l <"$work/help")" -le 40
check "the help fits 100 columns" test "$(wc -L <"$work/help")" -le 100
same "help" "$(<"$work/help")" "$(daymark help)"
same "help COMMAND" "$(daymark gpu suspend --help)" "$(daymark help gpu suspend)"
same "version" "$(daymark --version)" "$(daymark version)"
json 0 ".version == \"$(daymark --version)\"" version

suggests "gpu" gpus
suggests "gpu list" gpu lsit
suggests "gpu suspend" suspend gpu0
suggests "inbox sign" inbox sing
suggests "fleet admit" admitt
suggests "fleet token" up tokn
suggests "status" help statsu
json 2 '.error.text | contains("not expected: --mnth 2027-01. Did you mean `--month`?")' usage statement --mnth 2027-01
json 2 '.error.text | contains("Did you mean `--inventory`?")' audit new --inventroy=a.csv --out a
json 2 '.error.text | contains("Did you mean `--lang`?")' gpu list --lnag en
json 2 '.error.text | contains("not expected: --charter b.")' verify bundle a --charter b
json 2 '.error.text | contains("not expected: --nothing-like-it. See")' gpu list --nothing-like-it

while IFS='|' read -r present released; do
  read -ra old <<<"$released"
  read -ra new <<<"$present"
  daymark "${old[@]}" --help >"$work/help"
  check "$released has its own help" grep -E "^Usage: daymark $released( |\$)" "$work/help"
  check "$released names $present" grep -F "earlier name of \`daymark $present\`" "$work/help"
  same "the options of $released" "$(options "${new[@]}")" "$(options "${old[@]}")"
done < <(sed -nE 's/^DAYMARK_(GROUP\(|\w*COMMAND\(\w+, )"([^"]+)", "([^"]+)".*/\2|\3/p' $table)
same "aliases are hidden" "" "$(listed up)$(listed verify | grep -x pods)$(listed | grep -xE 'chip|pod|stocktake|twin')"
check "a released group lists its commands" grep -x take-in <(listed chip)

# A present name must not be listed beside a released one, and no row of options may be stale.
daymark man --out "$work/man" >/dev/null
while read -r released present; do
  check "some command has --$present, the name of --$released" grep -rqE "^\.B \\\\-\\\\-${present//-/\\\\-}( |\$)" "$work/man"
done < <(sed -nE 's/^DAYMARK_RELEASED_OPTION\("([^"]+)", "([^"]+)".*/\1 \2/p' $table)
same "no option says chip or pod" "" "$(grep -rhE '^\.B \\-.*\\-(chips?|pods?)\b' "$work/man")"

# The commands of the Chinese guides have Chinese help, and no translation is stale.
translated=("" up down status locate fleet "fleet "{token,admit,uninstall} gpu "gpu list" simulate "simulate clock"{," advance"}
  usage "usage "{statement,export,collect} verify "verify usage" charter "charter "{keygen,export}
  audit "audit "{new,answer,compare,firmware,dossier} service "service beacon")
helps() { # LANGUAGE
  local command words
  for command in "${translated[@]}"; do
    read -ra words <<<"$command"
    daymark --lang "$1" "${words[@]}" --help || echo "no help for $command"
  done
}
# Prints the lines without a Chinese character, except for examples and for options whose description is on the next line.
untranslated() {
  LC_ALL=C awk 'option != "" && !/^   / { print option }
    { option = "" }
    !/^  / { is_example = /^(示例|範例)/ }
    /^$/ || /[\344-\351]/ || is_example { next }
    /^  [^ ]/ { option = $0; next }
    { print }
    END { if (option != "") print option }'
}
for language in zh-Hans zh-Hant; do same "help without $language" "" "$(helps $language | untranslated)"; done
same "LANG selects the help" "$(daymark --lang zh-Hant up --help)" "$(LANG=zh_TW.UTF-8 daymark up --help)"
english=$'\n'$(helps en)$'\n'
stale=$(sed -nE 's/^DAYMARK_HELP\("(([^"\\]|\\.)*)".*/\1/p' cmd/daymark/help/phrases.def | sed 's/\\"/"/g' | while read -r text; do
  [[ $english == *[$' \n']"$text"$'\n'* || ($text == *: && $english == *$'\n'"$text "*) ]] || echo "$text"
done)
same "translations that match no help" "" "$stale"

# --listen and the released pair of options give the same address.
daymark charter keygen witness --out "$work" >/dev/null
log=$(daymark charter keygen log --out "$work" --json | jq -r '.. | strings | select(test("^log\\+"))' | head -n 1)
witness=(service witness --key "$work/witness.key" --data-dir "$work/witness" --log "$log")
same "--listen HOST:PORT" "$(daymark "${witness[@]}" --address 0.0.0.0 --port 0 2>&1)" "$(daymark "${witness[@]}" --listen 0.0.0.0:0 2>&1)"
check "a public address needs --allow-public" grep -e --allow-public <(daymark "${witness[@]}" --listen 0.0.0.0:0 2>&1)
for address in 127.0.0.1 127.0.0.1:70000 :80 ::1:80; do json 2 '.error.text | contains("--listen")' "${witness[@]}" --listen $address; done
finish
