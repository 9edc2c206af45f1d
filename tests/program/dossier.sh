#!/usr/bin/env bash
# A list of questions answered from a folder, with each state of a line, forged files and forms of one's own. dossier.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DAYMARK_HOME=$work/none
. tests/program/checks.sh
echo 0 >"$work/clock"
at=2025-08-21T12:00:00Z
in_page() { check "the page says $2" grep -qF -- "$2" "$1"; }
state() { # CLAUSE PROOF STATE : a filter
  printf '[.clauses[] | select(.id == "%s").lines[] | select(.proof == "%s").state] == ["%s"]' "$1" "$2" "$3"
}

# The forms that are shipped, and wrong use.
json 0 '(.items | length) == 4 and all(.items[]; .source | startswith("https://"))' dossier --forms
json 2 .error dossier --from "$work"
json 2 .error dossier --form h20-buyers
refused dossier_form_unknown dossier --form h20 --from "$work"
refused file_not_opened dossier --form h20-buyers --from "$work/nowhere"
refused dossier_trust dossier --form h20-buyers --from "$work" --trust 12
refused dossier_place dossier --form h20-buyers --from "$work" --place Atlantis
json 2 .error dossier --form h20-buyers --from "$work" --with-evidence

# Nothing there, then evidence, a host's word, a person's.
nvidia=data/evidence/nvidia
mkdir "$work/proof"
json 0 '.lines.proved == 0 and .lines.untestable == 1' dossier --form h20-buyers --from "$work/proof"
cp $nvidia/h100-550.90.07/{report.hex,chain.pem,rim-driver.xml,rim-vbios.xml} "$work/proof"
daymark audit host --json | jq '.time = "2025-08-20T12:00:00Z"' >"$work/proof/audit.txt"
daymark dossier --form h20-buyers --blank "$work/proof/said.json" >/dev/null
json 0 "$(state why statement missing)" dossier --form h20-buyers --from "$work/proof" --as-of $at
jq '.by = "Ada <ada@example.org>" | .date = "2025-08-20" | .answers.why.text = "<script>alert(1)</script>"' "$work/proof/said.json" >"$work/filled"
mv "$work/filled" "$work/proof/said.json"
json 0 "$(state why statement declared) and $(state problems genuine missing) and $(state problems firmware missing) and $(state problems host declared) and
  $(state problems egress missing) and $(state problems back-door untestable)" dossier --form h20-buyers --from "$work/proof" --as-of $at
json 3 '.error.name == "file_exists"' dossier --form h20-buyers --blank "$work/proof/said.json"

# The page, its files, and the commands in it as a stranger types them.
out=$work/out
mkdir "$out"
printf '%s\n' 'GPU S/N;Model' '0165-0001;H20' >"$work/ours.csv"
make_page() {
  daymark dossier --form h20-buyers --from "$work/proof" --as-of $at --out "$out/dossier.html" --with-evidence \
    --serials "$work/ours.csv" --submitter "Site Ltd" --recipient 网信办 --max-age 30d "$@"
}
check "a page with evidence" make_page --lang zh-Hans
in_page "$out/dossier.html" '&lt;script&gt;alert(1)'
in_page "$out/dossier.html" "$(sha256sum "$work/proof/report.hex" | cut -d' ' -f1)"
in_page "$out/dossier.html" '1, named by the submitter: 1650001'
in_page "$out/dossier.html" '<body data-lang="zh-Hans">'
check "one script alone" test "$(grep -c '<script' "$out/dossier.html")" = 1
stranger() { (cd "$out/dossier.files" && DAYMARK_HOME=$work/none bash -c "$1"); }
check "the sums" stranger 'sha256sum -c SHA256SUMS'
jq_commands='[.clauses[].lines[].evidence[].check | select(. != null)] | unique[]'
daymark dossier --form h20-buyers --from "$work/proof" --as-of $at --json | jq -r "$jq_commands" >"$work/commands"
while read -r command; do check "$command" stranger "$command"; done <"$work/commands"
check "there are commands" test -s "$work/commands"
again=$(grep -o 'daymark audit dossier --form [^<]*again.html' "$out/dossier.html" | sed "s/&#39;/'/g")
check "the page again" stranger "$again"
check "it is the same" cmp "$out/dossier.html" "$out/again.html"
mkdir "$out/dossier.files.new"
check "a second run replaces the files" make_page
check "and keeps a directory with a similar name" rmdir "$out/dossier.files.new"
rm "$out/dossier.files/SHA256SUMS"
json 3 '.error.name == "dossier_foreign_folder"' dossier --form h20-buyers --from "$work/proof" --out "$out/dossier.html" --with-evidence

# A chip's history under a charter that somebody trusts, or nobody; a place; a changed byte.
mkdir "$work/chip"
cp examples/bundles/chip-2.bundle "$work/chip/history"
charter=$(cat examples/bundles/fingerprint.txt)
chip=(--from "$work/chip" --as-of 2026-03-20T00:00:00Z)
json 0 "$(state shutdown licence declared) and $(state shutdown commands declared)" dossier --form cac-h20 "${chip[@]}"
chip+=(--trust "$charter")
json 0 "$(state shutdown licence proved) and $(state shutdown commands declared) and (.disclosure | length) == 2" dossier --form cac-h20 "${chip[@]}"
json 0 "$(state shutdown outside-control proved) and (.outside_control | length) == 1" dossier --form cac-h20 "${chip[@]}"
json 0 "$(state shutdown licence missing)" dossier --form cac-h20 "${chip[@]}" --max-age 1d
json 0 "$(state location place declared)" dossier --form chip-security-act "${chip[@]}" --place 1.35,103.82,5000
json 1 "$(state location place contradicted)" dossier --form chip-security-act "${chip[@]}" --place DE
flip_byte "$work/chip/history" 5000
json 1 "$(state shutdown commands missing)" dossier --form cac-h20 "${chip[@]}"

# A charter file is only reported, and the summary of the driver comes from a host audit.
mkdir -p "$work/owner" "$work/root/sys/module/nvidia"
cp fuzz/seeds/charter/world "$work/owner/charter"
echo 595.45.04 >"$work/root/sys/module/nvidia/version"
daymark audit host --root "$work/root" --nvml libdaymark-none.so --json >"$work/owner/audit.json"
json 0 "$(state shutdown outside-control declared)" dossier --form cac-h20 --from "$work/owner" --out "$work/owner.html"
in_page "$work/owner.html" 'Who besides the owner can stop, limit or locate these GPUs?'
in_page "$work/owner.html" 'has 1352 controls, and passes 740'
in_page "$work/owner.html" 'since 590.48.01: 64 added, 22 removed'
refused ascend_root_form dossier --form cac-h20 --from "$work/owner" --ascend-root "$work/ours.csv"

# A stocktake by hosts' word alone, without its list, and with a serial that nobody has.
export LD_LIBRARY_PATH DAYMARK_FAKE_NVML=$work/gpus
LD_LIBRARY_PATH=$(dirname "$(dirname "$2")")/fakes
mkdir "$work/hall"
printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-1" "serial 1650522000001" >"$work/gpus"
printf '%s\n' Serial 1650522000001 >"$work/ship.csv"
take_stock() { # how the hosts answer the papers
  daymark stocktake new --replace --list "$work/ship.csv" --out "$work/hall/a.challenge" &&
    daymark stocktake answer "$work/hall/a.challenge" --out "$work/hall/node.answer"
}
check "a stocktake" take_stock
json 0 "$(state record stocktake declared)" dossier --form chip-security-act --from "$work/hall"
mv "$work/hall/a.list" "$work/list"
json 0 "$(state record stocktake missing)" dossier --form chip-security-act --from "$work/hall"
echo 1650522000002 >>"$work/ship.csv"
rm "$work/hall/node.answer"
check "another stocktake" take_stock
json 0 "$(state record stocktake missing) and .serials == [\"1650522000001\", \"1650522000002\"]" dossier --form chip-security-act --from "$work/hall"

# A host names its site differently from the list. The submitter explains that, and has no fleet.
mkdir "$work/moved"
printf '%s\n' serial,location 1650522000001,Singapore >"$work/sites.csv"
daymark stocktake new --list "$work/sites.csv" --out "$work/moved/a.challenge" >/dev/null
daymark stocktake answer "$work/moved/a.challenge" --hall Jurong --out "$work/moved/node.answer" >/dev/null
moved=(dossier --form chip-security-act --from "$work/moved")
json 1 "$(state record stocktake differs)" "${moved[@]}" --todo "$work/todo.html"
daymark "${moved[@]}" --blank "$work/template.json" >/dev/null
in_page "$work/todo.html" "Difference $(jq -r '.explanations | keys[0]' "$work/template.json") needs an explanation"
jq --arg day "$(date -u +%F)" '.by = "Office" | .date = $day | .explanations[].text = "Jurong is in Singapore." |
  .not_applicable.custody.text = "No fleet."' "$work/template.json" >"$work/moved/said.json"
json 0 "$(state record stocktake explained) and $(state record custody not_applicable) and
  .differences[0].explanations[0].text == \"Jurong is in Singapore.\"" "${moved[@]}" --out "$work/moved.html"
in_page "$work/moved.html" 'Jurong is in Singapore.'
cp fuzz/seeds/charter/world "$work/moved/charter"
json 1 "$(state record custody missing) and .not_applicable[0].refuted_by == \"charter\"" "${moved[@]}"
refused dossier_todo_sent "${moved[@]}" --out "$work/moved.html" --todo "$work/moved.files/todo.html"
refused locate_zone_empty "${moved[@]}" --location MY --not-country MY
refused locate_zone_empty "${moved[@]}" --location 3.5,102,20 --not-country MY
json 1 '.place == "1.35,103.82,50; not in MY"' "${moved[@]}" --location 1.35,103.82,50 --not-country MY
json 3 '.error | tostring | contains("可用的国家组为 D:1")' "${moved[@]}" --not-country D:9 --lang zh-Hans
for wrong in '.not_applicable = {custardy: "x"}' '.explanations = []'; do
  jq "$wrong" "$work/template.json" >"$work/moved/said.json"
  check "the error for $wrong is in Chinese" grep -qE '可用的核验项为|须为对象' <(daymark "${moved[@]}" --lang zh-Hans)
done

# A forged report among good ones.
mkdir "$work/proof/forged"
cp $nvidia/bad-signature/{report.hex,chain.pem} "$work/proof/forged"
json 1 "$(state problems genuine missing) and .clauses[2].lines[1].evidence[0].file == \"forged/report.hex\"" \
  dossier --form h20-buyers --from "$work/proof" --as-of $at
rm -r "$work/proof/forged"

# A form of one's own, whole and with a mistake.
cat >"$work/mine.json" <<'JSON'
{"format": "daymark form v1", "name": "mine", "date": "2026-12-01", "title": "Mine <b>",
 "sources": [{"title": "Letter", "address": "https://example.org/", "date": "2026-12-01"}],
 "clauses": [{"id": "c1", "text": "Genuine?", "proof": ["genuine"]}]}
JSON
json 0 "$(state c1 genuine missing)" dossier --form "$work/mine.json" --from "$work/proof" --as-of $at --out "$work/mine.html"
in_page "$work/mine.html" 'Mine &lt;b&gt;'
sed -i 's/"genuine"\]/"genuin"]/' "$work/mine.json"
json 3 '.error.name == "dossier_form"' dossier --form "$work/mine.json" --from "$work/proof"
daymark dossier --form "$work/mine.json" --from "$work/proof" 2>"$work/err"
check "the mistake is named" grep -q 'clause 1 (c1): "proof" names the unknown check "genuin"' "$work/err"
finish
