#!/usr/bin/env bash
# A compute challenge: made, answered on the CPU and with OpenCL, checked, and added to a stocktake.
#   compute.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
echo 0 >"$work/clock"
compute() { # STATUS FILTER ARGUMENT…
  json "$1" "$2" stocktake compute "${@:3}"
}

compute 0 '.trial and .chips == 2' new --trial --chips 2 --out "$work/a"
compute 0 '.trial' new --trial --chips 2 --out "$work/b"
compute 0 '.bytes > 100000' answer "$work/a" --out "$work/a.answer"
compute 0 '.holds and .reason.name == "compute_holds" and .chips_shown == 0' check "$work/a" "$work/a.answer"
compute 1 '.holds == false and .reason.name == "compute_other_task"' check "$work/b" "$work/a.answer"
# Bytes in the middle of an opened row. Where each begins differs from answer to answer: one of two places is within.
for at in 90000 90100; do
  cp "$work/a.answer" "$work/changed"
  printf '\x55\xAA' | dd of="$work/changed" bs=1 seek=$at conv=notrunc 2>/dev/null
  daymark stocktake compute check "$work/a" "$work/changed" >/dev/null 2>&1
  [ $? = 3 ] || break
done
compute 1 '.holds == false and (.reason.name | startswith("compute_"))' check "$work/a" "$work/changed"
head -c 100000 "$work/a.answer" >"$work/cut"
compute 3 '.error.name | startswith("cbor_")' check "$work/a" "$work/cut"

# A trial that names a real model has a deadline. With a very slow host, its answer can show a GPU.
compute 0 '.trial' new --trial --out "$work/one"
LC_ALL=C sed 's/\x65trial/\x67h20-sxm/' "$work/one" >"$work/h20"
compute 1 '.can_meet_deadline == false and .answer == null' answer --devices 0 "$work/h20" --measure
compute 0 '.can_meet_deadline == false and .bytes > 0' answer "$work/h20" --devices 0
printf 'Serial,Model\n1650001,H20\n' >"$work/gpus.csv"
json 0 true stocktake new --list "$work/gpus.csv" --window 20m --out "$work/s.challenge"
check=(check "$work/h20" "$work/h20.answer" --outside 0.00001 --stocktake "$work/s.challenge" --host node7)
compute 0 '.chips_shown == 1 and .timings_measured == false' "${check[@]}" --took 10s --out "$work/timely"
compute 1 '.holds and .chips_shown == 0' "${check[@]}" --took 10m --out "$work/late"
json 1 '.compute[0] | .host == "node7" and .chips_shown == 1' stocktake judge "$work/s.challenge" "$work/timely"
json 1 '.compute[0].chips_shown == 0' stocktake judge "$work/s.challenge" "$work/late"
compute 0 .holds "${check[@]/node7/node8}" --took 10s --out "$work/reused"
mkdir "$work/evidence" && cp "$work"/{s.challenge,s.list,timely,reused} "$work/evidence"
json 0 'any(.notes[]; contains("at least 1 of 1 GPUs"))' dossier --form cac-h20 --from "$work/evidence" --as-of "$(date -ud '+1 hour' +%FT%TZ)"
compute 1 '.holds == false and .result == null' check "$work/b" "${check[@]:2}" --took 10s --out "$work/none"
echo 3600000 >"$work/clock"
compute 2 '.error.text | test("window")' "${check[@]}" --took 10s --out "$work/none"

# The more memory a challenge fills, the more GPUs it shows.
compute 0 '.chips_shown == 3 and .deadline_seconds > .seconds_expected and .device_bytes < 97000 * 1048576' \
  new --model h20-sxm --chips 4 --free-memory 97000 --out "$work/four"
compute 0 '.chips_shown == 2 and .seconds_least_of_one_less < .seconds_expected' \
  new --model h20-sxm --chips 4 --free-memory 50000 --out "$work/smaller"
mkdir "$work/no-drivers"
OCL_ICD_VENDORS=$work/no-drivers compute 3 '.error.name == "compute_size"' answer "$work/four"
POCL_MEMORY_LIMIT=1 compute 3 '.error.name == "compute_memory"' answer "$work/four" --devices 0,0,0,0
compute 3 '.error.name == "compute_figures"' new --model mi308x --out "$work/none"
compute 3 '.error.name == "file_exists"' new --trial --out "$work/a"
compute 3 '.error.name == "compute_form"' answer "$work/clock"
for wrong in "--model h1000" "--model h20-sxm --for 2h" "--model h20-sxm --chips 0" "--model h20-sxm --free-memory "{96,99000} ""; do
  # shellcheck disable=SC2086
  compute 2 '.error.name == "usage_wrong"' new $wrong --out "$work/none"
done
finish
