# shellcheck shell=bash disable=SC2154 # the variables are those of witnesses.sh
# The rules of tlog-witness, asked by the peer's log of Daymark's witness and of the peer's own: the
# second shows that the witness which judges Daymark's log can refuse. Sourced.

peer_keygen log.other.example/2026 other
peer_keygen log.other.example/2026 impostor
peer_keygen unknown.example unknown
sizes=(1 2 255 256 257 700 800)
never=$((1 << 30))
mkdir -p "$work/files"
for size in "${sizes[@]}"; do
  peer grow "$work/files/other" "$work/other.json" "$size" $never
  cp "$work/files/other/checkpoint" "$work/head.$size"
done
for size in 700 800; do
  peer grow "$work/files/fork" "$work/other.json" $size 300
  cp "$work/files/fork/checkpoint" "$work/fork.$size"
done
spawn files "$work/peer" files $((port + 11)) "$work/files"
files=$(at 11)
wait_for curl -sf "$files/other/checkpoint"

from() { peer request "$files/other" "$1" <"$work/head.$2"; } # OLD NEW
signed_by() { sed '/^$/,$d' "$work/head.800" | sed "$2" | peer sign "$work/$1.json"; } # NAME SED_SCRIPT
is_cosigned() { cat "$1" "$work/body" | peer open "${@:2}"; } # CHECKPOINT_FILE VKEY…

cosigns_growth() { # URL VKEY
  local old=0 size
  conflicts 0 "$1" < <(from 1 2)
  answers 422 "$1" < <(from 1 2 | sed '1s/1/0/')
  for size in 1 2 255 256 257 700 700; do
    answers 200 "$1" < <(from $old $size)
    succeeds is_cosigned "$work/head.$size" "$2"
    old=$size
  done
  fails "invalid signature" is_cosigned "$work/head.257" "$2"
}
refuses_the_rest() { # URL
  conflicts 700 "$1" < <(from 0 800)
  conflicts 700 "$1" < <(from 257 800)
  conflicts 700 "$1" < <(from 256 257)
  answers 400 "$1" < <(from 700 257)
  answers 422 "$1" < <(from 700 800 | sed 2d)
  answers 422 "$1" < <(from 700 800 | sed 2p)
  answers 422 "$1" < <(from 700 800 | sed '2{h;d};3G')
  answers 422 "$1" < <(peer request "$files/fork" 700 <"$work/fork.700")
  answers 422 "$1" < <(peer request "$files/fork" 700 <"$work/fork.800")
  answers 404 "$1" < <(signed_by unknown '1s/.*/unknown.example/' | peer request "$files/other" 700)
  answers 403 "$1" < <(signed_by impostor '' | peer request "$files/other" 700)
  answers 403 "$1" < <(from 700 800 | sed 's/^800$/801/')
}
ignores_what_it_does_not_know() { # URL VKEY : an extension line, and the signatures of strangers
  signed_by other "\$a an extension" >"$work/extended"
  answers 200 "$1" < <(peer request "$files/other" 700 <"$work/extended" && cat tests/witnesses/examples/response)
  succeeds is_cosigned "$work/extended" "$2"
  fails "invalid signature" is_cosigned "$work/head.800" "$2"
}

peer_keygen judge.example judge
start_theirs judge 12 "$(log_key other)"
cosigns_growth "$(at 12)/prefix" "$(witness_key judge)"
refuses_the_rest "$(at 12)/prefix"
ignores_what_it_does_not_know "$(at 12)/prefix" "$(witness_key judge)"
stop judge

monitored=$(at 13)/$(origin_hash log.other.example/2026)/checkpoint
both=("$(log_key other)" "$(witness_key north)")
start_ours ours 13 --log "$(log_key other)"
succeeds is_absent "$monitored"
cosigns_growth "$(at 13)" "$(witness_key north)"
succeeds serves "$monitored" "$work/head.700" "${both[@]}"
succeeds is_absent "$(at 13)/$(origin_hash unknown.example)/checkpoint"
# What it refuses it refuses from its disk, and a refusal changes nothing for monitors.
stop ours
start_ours ours 13 --log "$(log_key other)"
refuses_the_rest "$(at 13)"
succeeds serves "$monitored" "$work/head.700" "${both[@]}"
ignores_what_it_does_not_know "$(at 13)" "$(witness_key north)"
succeeds serves "$monitored" "$work/extended" "${both[@]}"
succeeds test "$(grep -c "^— " "$work/body")" = 2 # the strangers' lines are not passed on
stop ours
